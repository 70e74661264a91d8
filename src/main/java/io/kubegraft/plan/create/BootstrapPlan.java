package io.kubegraft.plan.create;

import io.kubegraft.cluster.host.DnsClient;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.inventory.Setting;
import io.kubegraft.layout.Addons;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.layout.ContainerdTemplates;
import io.kubegraft.layout.DnsTemplates;
import io.kubegraft.layout.EtcdTemplates;
import io.kubegraft.layout.KubeadmTemplate;
import io.kubegraft.layout.LayoutFile;
import io.kubegraft.layout.NodeTemplates;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.node.Installation;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.Bundle;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.release.Artifact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Brings up etcd and the first control plane, while the other nodes get their runtime and images.
///
/// All members start together, so no API server restarts to learn of them. No member starts before
/// the first control plane has both CAs: by these a resumed run, or `reset`, recognizes its data.
public final class BootstrapPlan {
  private final CreateFindings found;
  private final Blueprint blueprint;
  private final CreateArtifacts artifacts;
  private final HostChecks checks;
  private final Optional<RebuildSteps> rebuild;
  private final StepList steps = new StepList();
  private final Installation installation = new Installation(steps);
  private final Map<String, Step> configured = new HashMap<>();
  private final Map<String, Step> installed = new HashMap<>();
  private final Map<String, Step> images = new HashMap<>();

  private BootstrapPlan(CreateFindings found, CreateArtifacts artifacts) {
    this.found = found;
    this.blueprint = found.blueprint();
    this.artifacts = artifacts;
    this.checks = new HostChecks(found);
    this.rebuild = blueprint.backup().map(backup -> new RebuildSteps(found, backup, steps));
  }

  /// For hosts that [CreateAdmission] accepts.
  public static Plan plan(CreateInput input, CreateFindings found, CreateArtifacts artifacts) {
    BootstrapPlan plan = new BootstrapPlan(found, artifacts);
    CreateNotes notes = new CreateNotes(input.blueprint().spec(), found, artifacts);
    plan.addSteps(notes.summary());
    return new Plan(
        plan.steps.all(),
        List.of(),
        List.of(),
        Stream.of(
                notes.all(), plan.rebuild.map(RebuildSteps::notes).orElse(List.of()), input.notes())
            .flatMap(List::stream)
            .toList(),
        found.blueprint().spec().withJumps(plan.steps.hosts()),
        plan.rebuild.map(RebuildSteps::impacts).orElse(List.of()));
  }

  private void addSteps(String summary) {
    List<HostSpec> founders = blueprint.founders();
    List<Step> claims =
        founders.stream()
            .map(host ->
                steps
                    .in(Phase.PREPARE)
                    .add(
                        host.name(),
                        new CreateAction.Claim(
                            blueprint.identity(),
                            found.on(host).state(),
                            host.name().equals(blueprint.first())
                                ? OldServers.of(found)
                                : List.of()),
                        "a resumed run recognizes its own hosts by this",
                        found.isResumed(host) ? List.of() : List.of(prepare(host, List.of()))))
            .toList();
    found
        .newHosts()
        .forEach(host ->
            install(host, founders.contains(host) ? claims : List.of(prepare(host, claims))));

    List<Step> ready =
        new ArrayList<>(List.of(etcd(keys()), StepList.of(images, blueprint.first())));
    rebuild.ifPresent(it -> ready.addAll(it.stopNewerPods(ready.getFirst())));
    boolean hasWebhooks = rebuild.filter(RebuildSteps::hasWebhooks).isPresent();
    Step init =
        onFirst(
            Phase.CONTROL_PLANES,
            new CreateAction.Init(
                blueprint.firstHost().nodeName(),
                blueprint.firstHost().labels(),
                blueprint.endpoint(),
                hasWebhooks),
            "it is the first host of kube_control_plane",
            ready);
    Step api = endpoint(init);
    List<Step> last =
        new ArrayList<>(rebuild.map(it -> it.reconnect(api)).orElseGet(() -> addons(api)));
    if (rebuild.isPresent() || !blueprint.settings().network().equals("none")) {
      last.add(
          onFirst(
              Phase.FINISH,
              new CreateAction.AwaitNode(blueprint.firstHost().nodeName()),
              "the other nodes copy its configuration",
              last));
    }
    if (hasWebhooks) {
      last.add(awaitEndpoint(Phase.FINISH, rebuild.orElseThrow().enableWebhooks(last)));
    }
    onFirst(
        Phase.FINISH,
        new CreateAction.HandOver(summary),
        "from here on, the cluster grows as with kubegraft apply",
        last);
  }

  private Step onFirst(Phase phase, Action action, String why, List<Step> after) {
    return steps.in(phase).add(blueprint.first(), action, why, after);
  }

  private Step prepare(HostSpec host, List<Step> after) {
    return steps
        .in(Phase.PREPARE)
        .add(host.name(), checks.prepare(host), "the host must still be blank and fit", after);
  }

  private void install(HostSpec host, List<Step> after) {
    StepList.Section section = steps.in(Phase.PREPARE);
    Bundle bundle =
        Objects.requireNonNull(artifacts.bundles().get(found.on(host).facts().architecture()));
    Set<Bundle.Use> uses = CreateArtifacts.uses(host);
    Step files =
        section.add(
            host.name(),
            files(host),
            "in Kubespray's layout, with the inventory's settings",
            after);
    configured.put(host.name(), files);
    List<Step> before = after;
    if (uses.remove(Bundle.Use.RUNTIME)) {
      Step binaries = installation.binaries(host, bundle, Set.of(Bundle.Use.RUNTIME), after);
      Step runtime =
          section.add(
              host.name(),
              new Action.StartRuntime("containerd.service"),
              "it imports the images",
              List.of(files, binaries));
      images.put(host.name(), installation.images(host, bundle, uses, runtime));
      before = List.of(binaries);
    }
    // The other nodes copy the kubelet and the rest, already unpacked, when they join.
    uses.removeIf(use -> use != Bundle.Use.ETCD && !host.name().equals(blueprint.first()));
    if (!uses.isEmpty()) {
      installed.put(host.name(), installation.binaries(host, bundle, uses, before));
    }
  }

  private CreateAction files(HostSpec host) {
    Map<String, List<LayoutFile>> files = new LinkedHashMap<>();
    if (host.isNode()) {
      files.put("containerd", new ContainerdTemplates(blueprint).files());
    }
    if (host.name().equals(blueprint.first())) {
      // Pods can't use systemd-resolved's stub on the host's loopback address.
      String resolved = "/run/systemd/resolve/resolv.conf";
      files.put(
          "the kubelet, kubeadm",
          new NodeTemplates(
                  blueprint,
                  found.first().facts().kept().files().getOrDefault(resolved, false)
                      ? resolved
                      : "/etc/resolv.conf")
              .files());
    }
    if (host.isNode()
        && found.on(host).facts().kept().resolver().clients().contains(DnsClient.NETWORK_MANAGER)) {
      files.put("NetworkManager", List.of(NodeTemplates.UNMANAGED_DEVICES));
    }
    if (host.is(Role.ETCD)) {
      files.put("etcd", new EtcdTemplates(blueprint).files(host));
    }
    return new CreateAction.WriteFiles(
        String.join(", ", files.keySet()), files.values().stream().flatMap(List::stream).toList());
  }

  private Step keys() {
    Step files = StepList.of(configured, blueprint.first());
    return onFirst(
        Phase.PREPARE,
        new CreateAction.ClusterKeys(
            blueprint.firstHost().ip().orElseThrow() + ":" + Blueprint.API_PORT,
            new KubeadmTemplate(blueprint).encryptionHead()),
        "keys are generated on the host, never on this machine",
        List.of(
            rebuild.map(it -> it.clusterKeys(files)).orElse(files),
            StepList.of(installed, blueprint.first())));
  }

  private Step etcd(Step keys) {
    StepList.Section section = steps.in(Phase.ETCD);
    List<HostSpec> members = blueprint.members();
    String signer = members.getFirst().name();
    Step signerFiles = StepList.of(configured, signer);
    Step ca =
        rebuild
            .map(it -> it.etcdCa(signerFiles))
            .orElseGet(() ->
                section.add(
                    signer,
                    new CreateAction.EtcdCa(),
                    "it is the first host of the group etcd",
                    List.of(signerFiles)));
    List<Step> ready = new ArrayList<>(List.of(keys));
    for (HostSpec host : blueprint.founders()) {
      ready.add(
          section.add(
              host.name(),
              certificates(signer, host),
              "etcd accepts only certificates of its CA",
              List.of(ca, StepList.of(configured, host.name()))));
      ready.add(StepList.of(installed, host.name()));
    }
    List<Step> signed = List.copyOf(ready);
    members.forEach(host ->
        rebuild
            .flatMap(it -> it.data(host, StepList.of(configured, host.name()), signed))
            .ifPresent(ready::add));
    List<Step> last = ready;
    for (HostSpec host : members) {
      last =
          List.of(
              section.add(
                  host.name(),
                  new CreateAction.StartMember(Blueprint.memberName(host)),
                  "all members form the cluster together",
                  last));
    }
    return section.add(
        signer,
        rebuild
            .map(RebuildSteps::settle)
            .orElse(new BackupAction.Settle(members.size(), 1, List.of())),
        "the API server needs a quorum",
        last);
  }

  private EtcdAction certificates(String signer, HostSpec host) {
    List<String> names = new EtcdTemplates(blueprint).certificateNames();
    return new EtcdAction.Certificates(
        signer,
        LayoutFile.ETCD_CERTIFICATES,
        Stream.concat(
                Stream.of("member-", "admin-").filter(_ -> host.is(Role.ETCD)),
                Stream.of("node-").filter(_ -> host.is(Role.CONTROL_PLANE)))
            .map(prefix -> prefix + host.name())
            .toList(),
        names.stream().filter(name -> !Addresses.isAddress(name)).toList(),
        names.stream().filter(Addresses::isAddress).toList(),
        host.is(Role.ETCD),
        Map.of());
  }

  private Step endpoint(Step init) {
    Step virtualIp =
        new KubeadmTemplate(blueprint)
            .kubeVip()
            .map(file ->
                onFirst(
                    Phase.CONTROL_PLANES,
                    new CreateAction.WriteFiles("kube-vip", List.of(file)),
                    "it needs the permissions that kubeadm init grants",
                    List.of(init)))
            .orElse(init);
    return awaitEndpoint(Phase.CONTROL_PLANES, virtualIp);
  }

  private Step awaitEndpoint(Phase phase, Step after) {
    return blueprint
        .balancer()
        .map(endpoint ->
            onFirst(
                phase,
                new CreateAction.AwaitEndpoint(endpoint, blueprint.balancerAddress()),
                "the other nodes join through it",
                List.of(after)))
        .orElse(after);
  }

  private List<Step> addons(Step api) {
    Addons addons = new Addons(blueprint);
    Function<Artifact.Manifest, String> text =
        manifest -> addons.adapted(Objects.requireNonNull(artifacts.manifests().get(manifest)));
    List<Action> network = new ArrayList<>();
    addons
        .networkManifest()
        .map(text)
        .ifPresent(it -> network.add(new CreateAction.Manifest(addons.networkTitle(), it)));
    artifacts
        .custom()
        .forEach(
            it -> network.add(new CreateAction.Manifest("a manifest of custom_cni_manifests", it)));
    addons
        .networkChart()
        .ifPresent(it ->
            network.add(
                new CreateAction.Chart(
                    addons.networkTitle(),
                    it.name(),
                    it.namespace(),
                    UpgradeAction.folder(blueprint.kubernetes().toString())
                        + "/"
                        + it.chart().fileName(),
                    it.values())));

    Step last =
        blueprint.hasKubeProxy()
            ? onFirst(
                Phase.ADDONS,
                new CreateAction.KubeProxy(blueprint.nodesEndpoint()),
                "it implements Services with " + blueprint.settings().text(Setting.KUBE_PROXY_MODE),
                List.of(api))
            : api;
    for (Action action : network) {
      last =
          onFirst(
              Phase.ADDONS,
              action,
              "it gives pods addresses from " + blueprint.settings().text(Setting.KUBE_PODS_SUBNET),
              List.of(last));
    }
    Step dns =
        onFirst(
            Phase.ADDONS,
            new CreateAction.Manifest(
                blueprint.settings().isOn(Setting.ENABLE_NODELOCALDNS)
                    ? "CoreDNS and nodelocaldns"
                    : "CoreDNS",
                new DnsTemplates(blueprint).manifest()),
            "it serves %s at %s"
                .formatted(
                    blueprint.settings().text(Setting.DNS_DOMAIN), blueprint.serviceAddress(3)),
            List.of(last));
    return List.of(
        addons
            .metricsManifest()
            .map(text)
            .map(it ->
                onFirst(
                    Phase.ADDONS,
                    new CreateAction.Manifest("metrics-server", it),
                    "metrics_server_enabled is set",
                    List.of(dns)))
            .orElse(dns));
  }
}
