package io.kubegraft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.etcd.EtcdSurvey;
import io.kubegraft.cluster.rolling.ApiPods;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.operation.certificates.Renew;
import io.kubegraft.operation.certificates.Rotate;
import io.kubegraft.operation.endpoint.SetEndpoint;
import io.kubegraft.operation.grow.Grow;
import io.kubegraft.operation.remove.Remove;
import io.kubegraft.operation.replace.GrowAndRejoin;
import io.kubegraft.operation.replace.Replace;
import io.kubegraft.operation.upgrade.UpgradeCluster;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.UpgradeWorld;
import io.kubegraft.plan.certificates.Extension;
import io.kubegraft.plan.certificates.Keyring;
import io.kubegraft.plan.certificates.Renewal;
import io.kubegraft.plan.certificates.RenewalRequest;
import io.kubegraft.plan.certificates.Revival;
import io.kubegraft.plan.certificates.RotationRequest;
import io.kubegraft.plan.certificates.Surveys;
import io.kubegraft.plan.grow.GrowthFindings;
import io.kubegraft.plan.grow.NodeDiagnosis;
import io.kubegraft.plan.recovery.Recovery;
import io.kubegraft.plan.replace.Rejoin;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.upgrade.UpgradeRequest;
import io.kubegraft.plan.upgrade.WantedVersion;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Companions;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Stops;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Something that an operator wants of a {@link ModelCluster}. Each operation has a method here
/// that makes such a wish from a seed.
///
/// @param leaving hosts that may be stopped and removed
/// @param planner gives the plan for the cluster as it is; empty while no API server answers
/// @param reached asserts that the wish has come true
record Task(
    ModelCluster cluster,
    Set<String> leaving,
    Supplier<Optional<Planned>> planner,
    Runnable reached) {
  static final Eviction EVICTION = new Eviction(false, false, 300);
  private static final UpgradeWorld FOLDER =
      new UpgradeWorld("v1.26.1")
          .has(
              IntStream.rangeClosed(26, 37)
                  .mapToObj(minor -> "v1." + minor + ".3")
                  .toArray(String[]::new))
          .withOldCompanions();

  /// @param state empty for a recovery
  record Planned(Plan plan, Optional<ClusterState> state) {}

  /// As a session does: through the first control plane that answers, those that leave last.
  static <F> Task of(
      ModelCluster cluster,
      ClusterOperation<F> operation,
      Function<Looks, F> survey,
      Runnable reached) {
    ClusterSpec spec = cluster.spec();
    return new Task(
        cluster,
        operation.leaving(),
        () ->
            cluster.machines(cluster::serves).stream()
                .map(host -> host.name)
                .min(Comparator.comparing(operation.leaving()::contains))
                .map(coordinator -> survey.apply(new Looks(cluster, spec, coordinator)))
                .map(found ->
                    new Planned(operation.plan(spec, found), Optional.of(operation.state(found)))),
        () -> {
          reached.run();
          Laws.allAgrees(cluster);
        });
  }

  static Task grow(Random random) {
    ModelCluster cluster = ModelCluster.of(random, random.nextInt(3) == 0);
    for (int i = random.nextInt(3); i >= 0; i--) {
      // Names come before those of the cluster, or after them.
      Machine host =
          cluster.add(
              (random.nextBoolean() ? "a-" : "x-") + i,
              random.nextBoolean() ? Role.CONTROL_PLANE : Role.WORKER);
      if (!cluster.stacked && random.nextBoolean()) {
        host.roles.add(Role.ETCD);
      }
    }
    Scope scope =
        new Scope(Optional.empty(), Optional.empty(), new Scope.Accepted(true, false, Set.of()));
    return of(
        cluster,
        new Grow(scope),
        looks -> looks.growth(scope),
        () -> cluster.machines.values().forEach(host -> hasItsRoles(cluster, host)));
  }

  /// Live workers become control planes, sometimes while another worker is added.
  static Task promote(Random random) {
    ModelCluster cluster = ModelCluster.of(random, random.nextInt(3) == 0);
    List<Machine> workers = cluster.machines(host -> host.roles.contains(Role.WORKER));
    for (Machine host : workers.subList(0, 1 + random.nextInt(workers.size()))) {
      host.roles.add(Role.CONTROL_PLANE);
      if (random.nextBoolean()) {
        host.roles.remove(Role.WORKER);
      }
      if (!cluster.stacked && random.nextBoolean()) {
        host.roles.add(Role.ETCD);
      }
    }
    if (random.nextInt(3) == 0) {
      cluster.add("x-new", Role.WORKER);
    }
    int registrations = cluster.registrations;
    Scope scope =
        new Scope(Optional.empty(), Optional.empty(), new Scope.Accepted(true, false, Set.of()));
    return of(
        cluster,
        new Grow(scope),
        looks -> looks.growth(scope),
        () -> {
          cluster.machines.values().forEach(host -> hasItsRoles(cluster, host));
          assertThat(workers)
              .as("they keep their Nodes")
              .allMatch(host -> host.registeredAs <= registrations);
        });
  }

  static Task demote(Random random) {
    ModelCluster cluster = ModelCluster.of(random, random.nextInt(3) == 0);
    List<Machine> all = new ArrayList<>(cluster.machines(Machine::isControlPlane));
    Collections.shuffle(all, random);
    List<Machine> demoted = all.subList(0, 1 + random.nextInt(all.size()));
    RemovalRequest request =
        request(
            cluster,
            demoted.stream().map(host -> host.name).toList(),
            RemovalRequest.Part.CONTROL_PLANE,
            false);
    return of(
        cluster,
        new Remove(request),
        looks -> looks.removal(request),
        () -> {
          for (Machine host : demoted) {
            host.roles.remove(Role.CONTROL_PLANE);
            host.roles.add(Role.WORKER);
            hasItsRoles(cluster, host);
            assertThat(host.upstreams.isEmpty())
                .as("it has no local proxy")
                .isEqualTo(cluster.stacked);
            assertThat(host.etcdData).isEqualTo(cluster.memberOn(host).isPresent());
          }
        });
  }

  static void hasItsRoles(ModelCluster cluster, Machine host) {
    boolean controlPlane = host.roles.contains(Role.CONTROL_PLANE);
    assertThat(List.of(host.registered, host.isControlPlane(), cluster.memberOn(host).isPresent()))
        .as("%s is a node, a control plane, a member", host.name)
        .containsExactly(
            controlPlane || host.roles.contains(Role.WORKER),
            controlPlane,
            cluster.stacked ? controlPlane : host.roles.contains(Role.ETCD));
  }

  static Task remove(Random random) {
    ModelCluster cluster = ModelCluster.of(random, random.nextInt(3) == 0);
    List<String> names = new ArrayList<>(cluster.machines.keySet());
    Collections.shuffle(names, random);
    RemovalRequest request =
        request(
            cluster,
            names.subList(0, 1 + random.nextInt(2)),
            random.nextInt(6) == 0 ? RemovalRequest.Part.ETCD : RemovalRequest.Part.ALL,
            random.nextInt(3) == 0);
    return of(
        cluster,
        new Remove(request),
        looks -> looks.removal(request),
        () -> request.names().forEach(name -> hasLeft(cluster, cluster.machine(name), request)));
  }

  private static RemovalRequest request(
      ModelCluster cluster, List<String> names, RemovalRequest.Part part, boolean dead) {
    boolean offline = dead && part == RemovalRequest.Part.ALL;
    names.forEach(name -> cluster.machine(name).on = !offline);
    return new RemovalRequest(
        names, part, EVICTION, RemovalRequest.Accepted.NOTHING.with(true, true), offline);
  }

  private static void hasLeft(ModelCluster cluster, Machine host, RemovalRequest request) {
    boolean whole = request.part() == RemovalRequest.Part.ALL;
    assertThat(cluster.memberOn(host).isPresent() || (whole && host.registered))
        .as("%s is in the cluster", host.name)
        .isFalse();
    assertThat(host.on && (host.etcdData || (whole && host.joined)))
        .as("%s has the cluster's data or keys", host.name)
        .isFalse();
  }

  static Task replace(Random random) {
    ModelCluster cluster = ModelCluster.of(random, random.nextInt(3) == 0);
    Machine old =
        List.copyOf(cluster.machines.values()).get(random.nextInt(cluster.machines.size()));
    Machine newcomer =
        cluster.add(random.nextBoolean() ? "a-new" : "x-new", old.roles.toArray(Role[]::new));
    RemovalRequest request =
        request(cluster, List.of(old.name), RemovalRequest.Part.ALL, random.nextInt(3) == 0);
    Replace replace = new Replace(request, newcomer.name, Scope.Accepted.NOTHING);
    ClusterSpec spec = cluster.spec();
    return of(
        cluster,
        replace,
        looks ->
            replace.survey(
                spec,
                looks.removal(request),
                asked -> looks.growth(asked.spec(), asked.state(), asked.scope())),
        () -> {
          hasLeft(cluster, old, request);
          hasItsRoles(cluster, newcomer);
        });
  }

  /// One or two hosts have a new OS, and their Nodes and members still exist.
  static Task rejoin(Random random) {
    ModelCluster cluster = ModelCluster.of(random, random.nextInt(3) == 0);
    List<Machine> nodes = new ArrayList<>(cluster.machines(host -> host.registered));
    Collections.shuffle(nodes, random);
    List<Machine> blank = nodes.subList(0, 1 + random.nextInt(2));
    for (Machine host : blank) {
      host.cleanNode();
      host.cleanMember();
      host.etcdCertificates = false;
    }
    Scope scope =
        new Scope(Optional.empty(), Optional.empty(), new Scope.Accepted(true, false, Set.of()));
    ClusterSpec spec = cluster.spec();
    Task task =
        of(
            cluster,
            new GrowAndRejoin(new Grow(scope)),
            looks -> {
              List<NodeDiagnosis> diagnoses =
                  blank.stream()
                      .filter(host -> host.on && host.registered && !host.joined && !host.manifests)
                      .map(host ->
                          new NodeDiagnosis(
                              host.name, "blank", Next.apply(), NodeDiagnosis.Kind.REINSTALLED))
                      .toList();
              GrowthFindings now = looks.growth(scope);
              Rejoin rejoin = Rejoin.of(spec, diagnoses);
              return new GrowAndRejoin.Found(
                  new GrowthFindings(
                      now.state(), now.models(), now.references(), now.certificates(), diagnoses),
                  Optional.of(rejoin)
                      .filter(_ -> !diagnoses.isEmpty())
                      .map(it -> looks.removal(it.removal()))
                      .map(removal ->
                          new GrowAndRejoin.OfRejoin(
                              removal, looks.growth(spec, rejoin.without(removal), scope))),
                  List.of());
            },
            () -> cluster.machines.values().forEach(host -> hasItsRoles(cluster, host)));
    return new Task(
        cluster,
        blank.stream().map(host -> host.name).collect(Collectors.toSet()),
        task.planner(),
        task.reached());
  }

  /// Of a plain `kubeadm init`.
  static Task endpoint(Random random) {
    ModelCluster cluster = ModelCluster.of(random, true);
    String first = "https://" + cluster.machine("cp-0").address() + ":6443";
    cluster.endpoint = Optional.empty();
    cluster.clusterInfo = cluster.kubeProxyServer = first;
    for (Machine host : cluster.machines.values()) {
      host.kubeconfigs.replaceAll((_, _) -> first);
      host.sans.remove("api.example.org");
    }
    String url = "https://api.example.org:6443";
    return of(
        cluster,
        new SetEndpoint("api.example.org:6443", random.nextBoolean()),
        Looks::endpoint,
        () -> {
          assertThat(
                  List.of(
                      "https://" + cluster.endpoint.orElse(""),
                      cluster.clusterInfo,
                      cluster.kubeProxyServer))
              .containsOnly(url);
          assertThat(cluster.machines(Machine::isControlPlane))
              .allMatch(host -> host.sans.contains("api.example.org"));
          assertThat(cluster.machines(host -> !host.isControlPlane()))
              .allMatch(host -> host.kubeconfigs.containsValue(url));
        });
  }

  static Task upgrade(Random random) {
    ModelCluster cluster = ModelCluster.of(random, false);
    int from = 26 + random.nextInt(10);
    int last = Math.clamp(from + random.nextInt(5), 27, 37);
    // The folder has the third patch release of each: from the fifth that is a way back.
    cluster.version = cluster.kubeProxy = "v1." + from + (random.nextBoolean() ? ".1" : ".5");
    boolean oldCompanions = from < 35 && random.nextInt(3) > 0;
    for (Machine host : cluster.machines.values()) {
      host.kubelet = host.server = cluster.version;
      host.containerd = oldCompanions ? "1.7.23" : host.containerd;
      host.etcd = oldCompanions ? "3.5.16" : host.etcd;
      host.servesV2 = oldCompanions;
    }
    String to = "v1." + last + ".3";
    boolean checked = random.nextBoolean();
    cluster.checks = checked;
    UpgradeRequest wanted =
        new UpgradeRequest(
            WantedVersion.parse(to).orElseThrow(),
            "releases",
            Companions.USUAL,
            Optional.empty(),
            1 + random.nextInt(2),
            Optional.of("./check").filter(_ -> checked),
            random.nextBoolean(),
            EVICTION,
            true,
            Set.of(),
            Set.of(),
            false);
    return of(
        cluster,
        new UpgradeCluster(wanted, Optional.empty(), Stops.NONE),
        looks -> looks.upgrade(FOLDER),
        () -> {
          assertThat(List.of(cluster.version, cluster.kubeProxy)).containsOnly(to);
          assertThat(cluster.machines(host -> host.registered))
              .allMatch(host ->
                  host.kubelet.equals(to)
                      && (last < 36 || host.containerd.equals("2.3.8"))
                      && (!host.manifests || host.server.equals(to)));
          assertThat(cluster.members)
              .allMatch(member -> last < 35 || member.host.etcd.startsWith("3.6."));
        });
  }

  /// In time, or when those of some hosts or of all have expired.
  static Task certs(Random random) {
    ModelCluster cluster = ModelCluster.of(random, random.nextInt(3) == 0);
    Surveys certificates = cluster.certificates;
    int expiredOfThree = random.nextInt(4);
    for (Machine host : cluster.machines.values()) {
      certificates.add(host.name, host.registered, host.manifests, host.etcdData);
      if (host.manifests) {
        certificates.on(host.name).of(CertificateUse.APISERVER_LOOPBACK);
      }
      if (random.nextInt(3) < expiredOfThree) {
        certificates.on(host.name).expire();
      }
    }
    boolean extend = random.nextInt(3) == 0;
    cluster.clusterInfoCaEnds =
        Surveys.NOW + (random.nextBoolean() ? -1 : 20) * HostCertificate.DAY;
    certificates.hosts.values().stream()
        .filter(_ -> extend)
        .forEach(host -> host.of(CertificateUse.CA).ends = cluster.clusterInfoCaEnds);
    Supplier<CertificateSurvey> survey =
        () -> {
          certificates.off.clear();
          cluster.machines(host -> !host.on).forEach(host -> certificates.off.add(host.name));
          return certificates.survey();
        };
    // A revival leaves what has not expired to the next run.
    RenewalRequest wanted =
        new RenewalRequest(
            Optional.of(HostCertificate.DAY).filter(_ -> expiredOfThree > 0 && !extend),
            Optional.empty(),
            List.of(),
            Optional.of(new RenewalRequest.LongerCas(3650, EVICTION)).filter(_ -> extend),
            Optional.empty());
    Task inTime =
        of(
            cluster,
            new Renew(wanted),
            looks ->
                new Renewal.Found(
                    looks.state(),
                    survey.get(),
                    Set.of("cp-0"),
                    Optional.of(
                        new Extension.Published(
                            new HostTrust.Place("", "", Map.of("ca", cluster.clusterInfoCaEnds)),
                            ApiPods.NONE)),
                    Map.of()),
            () -> {
              assertThat(cluster.machines(host -> host.manifests)).allMatch(cluster::serves);
              assertThat(
                      survey.get().hosts().values().stream().flatMap(host -> host.all().stream()))
                  .allMatch(it ->
                      it.replaces().isEmpty()
                          && !it.isDueWithin(
                              (expiredOfThree > 0 || extend ? 1 : 300) * HostCertificate.DAY,
                              Surveys.NOW));
              assertThat(certificates.hosts.values())
                  .allMatch(host ->
                      host.marks.isEmpty()
                          && host.of(CertificateUse.CA).ends
                              >= Surveys.NOW + 3000 * HostCertificate.DAY
                          && (!extend
                              || host.of(CertificateUse.CA).ends == cluster.clusterInfoCaEnds));
            });
    return new Task(
        cluster,
        Set.of(),
        () ->
            survey.get().needsRevival()
                ? Optional.of(
                    new Planned(
                        Revival.plan(cluster.spec(), survey.get(), wanted), Optional.empty()))
                : inTime.planner().get(),
        inTime.reached());
  }

  /// The operator may think again at any time before the last round, and finishes when that may be.
  static Task rotate(Random random) {
    ModelCluster cluster = ModelCluster.of(random, random.nextInt(3) == 0);
    Keyring keyring =
        new Keyring(
            List.of(Rotated.values()).get(random.nextInt(5)),
            random.nextBoolean() ? "key" : "key1");
    cluster.keyring = keyring;
    cluster
        .machines
        .values()
        .forEach(host -> keyring.add(host.name, host.registered, host.manifests, host.etcdData));
    int[] turns = {random.nextInt(3)};
    boolean[] back = {false};
    boolean[] ending = {false};
    Supplier<Optional<Planned>> planner =
        () -> {
          Optional<Rotation> begun = keyring.rotations.stream().findFirst();
          if (begun.filter(Rotation::canTurn).isPresent() && turns[0] > 0 && random.nextBoolean()) {
            turns[0]--;
            back[0] = !back[0];
          }
          boolean finish =
              begun
                  .map(it -> it.back() == back[0] && !it.reached().isBefore(Rotation.Stage.READY))
                  .orElse(ending[0]);
          ending[0] |= finish;
          keyring.off.clear();
          cluster.machines(host -> !host.on).forEach(host -> keyring.off.add(host.name));
          RotationRequest wanted =
              new RotationRequest(
                  keyring.what, back[0] && !finish, finish, Set.of(), EVICTION, false);
          return of(cluster, new Rotate(wanted), looks -> keyring.found(looks.state()), () -> {})
              .planner()
              .get();
        };
    return new Task(cluster, Set.of(), planner, () -> keyring.assertOnly(back[0] ? "old" : "new"));
  }

  static Task recover(Random random) {
    ModelCluster cluster = ModelCluster.of(random, random.nextInt(3) == 0);
    List<ModelCluster.Member> members = new ArrayList<>(cluster.members);
    Collections.shuffle(members, random);
    members.subList(0, (members.size() + 1) / 2).forEach(member -> member.host.on = false);
    ClusterSpec spec = cluster.spec();
    Supplier<Optional<Planned>> planner =
        () -> {
          EtcdSurvey survey = Looks.remains(cluster);
          Plan plan = Recovery.of(spec, survey).plan(survey);
          // Its way to say that nothing is left to do.
          boolean done =
              plan.refusals().stream().anyMatch(it -> it.what().contains("nothing to recover"));
          return Optional.of(
              new Planned(
                  done ? new Plan(List.of(), List.of(), List.of(), List.of(), plan.opens()) : plan,
                  Optional.empty()));
        };
    return new Task(
        cluster,
        Set.of(),
        planner,
        () -> {
          assertThat(cluster.members)
              .singleElement()
              .matches(member -> member.isUp() && member.host.etcdData);
          assertThat(cluster.machines(host -> host.on && host.manifests && !cluster.stacked))
              .allMatch(cluster::serves);
        });
  }
}
