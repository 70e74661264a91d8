package io.kubegraft.graft.node;

import io.kubegraft.cluster.host.DnsClient;
import io.kubegraft.cluster.host.Reach;
import io.kubegraft.graft.step.Diagnosis;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.Reachability;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.Action.Finish;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Brings what Kubespray does to a host last. A resolver that doesn't answer would hold up every
/// look-up on the host, so its files are written when the cluster's DNS answers from there, and the
/// step is done when the host resolves the name of a Service. The old /etc/resolv.conf is kept
/// beside the new one, as Ansible keeps it.
public final class FinishHost implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration DNS_LIMIT = Duration.ofMinutes(5);
  private static final Duration LOOK_UP_LIMIT = Duration.ofSeconds(45);
  private static final String RESOLV_CONF = ResolvConf.PATH;
  private static final String ADMIN = "/etc/kubernetes/admin.conf";
  private static final String KUBECONFIG = "/root/.kube/config";
  private static final String KEEP_OLD =
      """
      keep_old() { if [ -f "$1" ]; then cp -p "$1" "$1.$$.$(date '+%Y-%m-%d@%H:%M:%S')~"; fi; }
      """;

  private final Host donor;
  private final Host newcomer;
  private final Finish action;
  private final Supplier<Optional<PodTrouble.Blocked>> blocked;
  private final EarlyTrial trial;
  private final HostDns dns;
  private final Brought brought;
  private final Duration lookUpLimit;
  private String donorsResolver = "";

  /// @param blocked what keeps pods away from the node, on whom the cluster's DNS depends there
  public FinishHost(
      Host donor,
      Host newcomer,
      Finish action,
      Supplier<Optional<PodTrouble.Blocked>> blocked,
      EarlyTrial trial) {
    this(donor, newcomer, action, blocked, trial, LOOK_UP_LIMIT);
  }

  /// For tests, which don't wait for long.
  FinishHost(
      Host donor,
      Host newcomer,
      Finish action,
      Supplier<Optional<PodTrouble.Blocked>> blocked,
      EarlyTrial trial,
      Duration lookUpLimit) {
    this.trial = trial;
    this.lookUpLimit = lookUpLimit;
    this.dns = new HostDns(donor, newcomer, action);
    this.brought = new Brought(newcomer);
    this.blocked = blocked;
    this.donor = donor;
    this.newcomer = newcomer;
    this.action = action;
  }

  @Override
  public boolean check() {
    donorsResolver = action.resolver() ? HostDns.text(donor, RESOLV_CONF).orElse("") : "";
    if (action.resolver()
        && ResolvConf.servers(donorsResolver).isEmpty()
        && donor.read(DnsClient.DHCLIENT.file()).isPresent()) {
      donorsResolver = DnsSettings.asResolvConf(dns.donors(DnsClient.DHCLIENT));
    }
    return resolverIsRight()
        && kubeconfigIsRight()
        && dns.missing().isEmpty()
        && !brought.needsReload()
        && dns.unresolved().isEmpty();
  }

  @Override
  public String act(Progress progress) {
    List<String> written = new ArrayList<>();
    if (!kubeconfigIsRight()) {
      newcomer.must(
          "# write /root/.kube/config\n"
              + KEEP_OLD
              + """
              set -eu
              [ -d /root/.kube ] || install -d -m 700 /root/.kube
              keep_old %1$s
              (umask 077; cat %2$s > %1$s.new)
              mv -f %1$s.new %1$s
              """
                  .formatted(KUBECONFIG, ADMIN),
          LIMIT);
      written.add(KUBECONFIG);
    }
    // Before /etc/resolv.conf changes: the host's own servers are read from it.
    Map<String, String> settings = dns.missing();
    if (!resolverIsRight()) {
      String text = wantedResolver().orElseThrow(this::noBlock);
      String first = ResolvConf.servers(donorsResolver).getFirst();
      awaitDns(first, progress);
      // Whoever made it a link since the plan was made writes it from now on.
      newcomer.must(
          "# save the old /etc/resolv.conf\n"
              + KEEP_OLD
              + "if [ -L %1$s ]; then echo '%1$s is a link now' >&2; exit 1; fi\nkeep_old %1$s\n"
                  .formatted(RESOLV_CONF),
          LIMIT);
      brought.remember(List.of(RESOLV_CONF));
      newcomer.write(RESOLV_CONF, text.getBytes(StandardCharsets.UTF_8), FileMode.root("644"));
      newcomer.must(
          "if command -v restorecon >/dev/null 2>&1; then restorecon -F " + RESOLV_CONF + "; fi\n",
          LIMIT);
      written.add(RESOLV_CONF);
    }
    if (!settings.isEmpty()) {
      // A server that does not answer the donor either is no fault of this host.
      dns.firstServer()
          .filter(server -> reach(donor, endpoint(server)).equals(Optional.of(Reach.OPEN)))
          .ifPresent(server -> awaitDns(server, progress));
      dns.write(settings);
      written.addAll(settings.keySet());
    }
    brought.reload();
    return written.isEmpty() ? "DNS settings checked" : String.join(" and ", written) + " written";
  }

  private static String endpoint(String server) {
    return (server.contains(":") ? "[" + server + "]" : server) + ":53";
  }

  private static Optional<Reach> reach(Host from, String endpoint) {
    return Optional.ofNullable(Reachability.tried(from, List.of(endpoint)).get(endpoint));
  }

  private void awaitDns(String server, Progress progress) {
    progress.at("waiting for cluster DNS, " + server);
    String endpoint = endpoint(server);
    AtomicReference<Next> next =
        new AtomicReference<>(
            Next.kubectl("-n kube-system get pods -o wide -l k8s-app=kube-dns").thenApply());
    try {
      new Waiting(DNS_LIMIT, Duration.ofSeconds(1), progress)
          .eager()
          .diagnosing(Diagnosis.of(newcomer, Scope.NODE).require(Diagnosis.KUBELET))
          .until(() -> orTrial(dnsIsAway(endpoint, next), progress), Code.NODE_FILE, Next.none());
    } catch (StepException e) {
      if (e.code() != Code.NODE_FILE) {
        throw e;
      }
      throw new StepException(Code.NODE_FILE, String.valueOf(e.getMessage()), next.get(), e);
    }
  }

  private Optional<String> orTrial(Optional<String> failure, Progress progress) {
    failure.ifPresent(_ -> trial.dnsFailed(progress));
    return failure;
  }

  /// @param next told how to see more of what is in the way
  private Optional<String> dnsIsAway(String endpoint, AtomicReference<Next> next) {
    Optional<Reach> tried = reach(newcomer, endpoint);
    if (tried.equals(Optional.of(Reach.OPEN))) {
      return Optional.empty();
    }
    Optional<PodTrouble.Blocked> pods = blocked.get();
    pods.ifPresent(trouble -> next.set(trouble.next().thenApply()));
    return Optional.of(
        newcomer.name()
            + ": cluster DNS (the first server in "
            + (action.resolver() ? RESOLV_CONF : action.dnsClients().getFirst().file())
            + " of "
            + donor.name()
            + ") does not respond: "
            + tried
                .map(reach -> Reachability.closed(endpoint, newcomer.name(), reach))
                .orElse("the host has no tool to test it (bash, curl, nc)")
            + pods.map(trouble -> "; " + trouble.why()).orElse(""));
  }

  @Override
  public void verify(Progress progress) {
    if (!resolverIsRight()) {
      throw new StepException(
          Code.NODE_FILE,
          newcomer.name() + ": /etc/resolv.conf does not have the content that was just written",
          Next.on(newcomer.name(), "ls -l /etc/resolv.conf")
              .as("find the process that changes it")
              .thenApply());
    }
    if (!kubeconfigIsRight()) {
      throw new StepException(
          Code.NODE_FILE,
          newcomer.name() + ": " + KUBECONFIG + " is not a copy of " + ADMIN,
          Next.on(newcomer.name(), "ls -l /root/.kube").thenApply());
    }
    dns.missing().keySet().stream()
        .findFirst()
        .ifPresent(path -> {
          throw new StepException(
              Code.NODE_FILE,
              newcomer.name() + ": " + path + " does not have the content that was just written",
              Next.on(newcomer.name(), "ls -l " + path).thenApply());
        });
    new Waiting(lookUpLimit, Duration.ofSeconds(1), progress)
        .eager()
        .diagnosing(Diagnosis.of(newcomer, Scope.NODE))
        .until(
            () ->
                orTrial(dns.unresolved(), progress)
                    .map(name ->
                        "%s has the DNS settings of %s, but can't resolve %s, and %2$s can"
                            .formatted(newcomer.name(), donor.name(), name)),
            Code.NODE_FILE,
            Next.on(newcomer.name(), "grep -v '^#' /etc/resolv.conf /etc/nsswitch.conf")
                .as("compare with " + donor.name() + "; DNS needs port 53/udp, too")
                .thenApply());
  }

  private boolean resolverIsRight() {
    return !action.resolver()
        || (!donorsResolver.isEmpty()
            && wantedResolver().equals(HostDns.text(newcomer, RESOLV_CONF)));
  }

  private Optional<String> wantedResolver() {
    return ResolvConf.forNewcomer(donorsResolver, HostDns.text(newcomer, RESOLV_CONF).orElse(""));
  }

  private StepException noBlock() {
    return new StepException(
        Code.NODE_FILE,
        donor.name() + ": /etc/resolv.conf no longer has Kubespray's lines with a nameserver",
        Next.plan());
  }

  private boolean kubeconfigIsRight() {
    return !action.kubeconfig()
        || newcomer
            .run(
                "[ -f %2$s ] && [ \"$(sha256sum <%1$s)\" = \"$(sha256sum <%2$s)\" ]"
                    .formatted(ADMIN, KUBECONFIG),
                LIMIT)
            .ok();
  }
}
