package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.DnsClient;
import io.kubegraft.cluster.host.HostFacts.Resolver;
import io.kubegraft.cluster.node.Site;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action.Finish;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Hint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// A new host resolves Services as its donor does, or the plan says that it won't.
class NodeDnsTest {
  /// Who writes a host's /etc/resolv.conf.
  enum Kind {
    NOBODY("", Set.of()),
    RESOLVED("../run/systemd/resolve/resolv.conf", Set.of(DnsClient.RESOLVED)),
    MANAGER("NetworkManager", Set.of(DnsClient.NETWORK_MANAGER)),
    DHCLIENT("dhclient", Set.of(DnsClient.DHCLIENT));

    private final String keeper;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<DnsClient> clients;

    Kind(String keeper, Set<DnsClient> clients) {
      this.keeper = keeper;
      this.clients = clients;
    }

    Resolver resolver(boolean ofKubespray) {
      return new Resolver(ofKubespray && this == NOBODY, keeper, clients, Map.of());
    }
  }

  private static final Resolver STUB =
      new Resolver(
          false,
          "../run/systemd/resolve/stub-resolv.conf",
          Set.of(DnsClient.RESOLVED),
          Map.of("/etc/resolv.conf", List.of("127.0.0.53")));

  @ParameterizedTest
  @EnumSource
  void aHostLikeItsDonorGetsTheSettingsProvenByALookUpAndNoNote(Kind kind) {
    Plan plan = plan(kind.resolver(true), kind.clients, kind.resolver(false));

    Finish finish = finish(plan).orElseThrow();
    assertThat(finish.dnsClients()).containsExactlyElementsOf(kind.clients);
    assertThat(finish.lookUp()).contains("kubernetes.default.svc.cluster.local");
    assertThat(notes(plan)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "NOBODY,RESOLVED", "NOBODY,MANAGER", "NOBODY,DHCLIENT",
    "RESOLVED,NOBODY", "RESOLVED,MANAGER", "RESOLVED,DHCLIENT",
    "MANAGER,NOBODY", "MANAGER,RESOLVED", "MANAGER,DHCLIENT",
    "DHCLIENT,RESOLVED", "DHCLIENT,MANAGER"
  })
  void aHostUnlikeItsDonorKeepsItsServersAndThePlanSaysSo(Kind donor, Kind newcomer) {
    Plan plan = plan(donor.resolver(true), donor.clients, newcomer.resolver(false));

    assertThat(finish(plan)).isEmpty();
    assertThat(notes(plan)).anyMatch(note -> note.contains("keeps its current DNS servers"));
    assertThat(notes(plan).stream().anyMatch(note -> note.contains("unmanaged-devices")))
        .isEqualTo(newcomer == Kind.MANAGER);
  }

  @Test
  void aResolvedThatRunsAndIsNotAskedGetsItsFileAndANoteAndNoLookUp() {
    Plan plan =
        plan(STUB, STUB.clients(), new Resolver(false, "", Set.of(DnsClient.RESOLVED), Map.of()));

    assertThat(finish(plan).orElseThrow().lookUp()).isEmpty();
    assertThat(notes(plan)).singleElement().asString().contains("kubespray.conf");
  }

  @Test
  void aHostWhosePodsWouldGetOnlyLoopbackServersIsLeftOutUnlessTheDonorsGetThemToo() {
    assertThat(plan(Kind.NOBODY.resolver(true), Set.of(), STUB).leftOut())
        .singleElement()
        .satisfies(out -> assertThat(out.what()).contains("127.0.0.53", "forward to itself"));
    assertThat(plan(STUB, Set.of(), STUB).leftOut()).isEmpty();
  }

  @Test
  void theCommandThatIsAdvisedForSuchAHostLetsItIn(@TempDir Path root) {
    RootedHost host = new RootedHost("k8s-node6", root);
    host.file("/etc/resolv.conf", "nameserver 127.0.0.53\n");
    host.file("/run/systemd/resolve/resolv.conf", "nameserver 10.0.0.2\n");
    Supplier<Plan> plan =
        () ->
            plan(
                Kind.NOBODY.resolver(true),
                Set.of(),
                new HostProbe().look(host, HostProbe.Ask.standard()).kept().resolver());
    Hint.OnHost advice = (Hint.OnHost) plan.get().leftOut().getFirst().next().hints().getFirst();

    host.must(advice.command(), Duration.ofSeconds(10));

    assertThat(plan.get().leftOut()).isEmpty();
  }

  private static Plan plan(Resolver donor, Set<DnsClient> settings, Resolver newcomer) {
    Clusters cluster =
        new Clusters()
            .seen("k8s-node4", 14, it -> it.resolver = donor)
            .seen("k8s-node6", 16, it -> it.resolver = newcomer);
    cluster.models.computeIfPresent(
        "k8s-node4",
        (_, model) -> model.at(new Site(Set.of(), Set.of(), Set.of(), settings, Map.of())));
    return Planner.plan(
        Specs.example("2-add-worker.ini"), cluster.state(), cluster.models(), Scope.everything());
  }

  private static Optional<Finish> finish(Plan plan) {
    assertThat(plan.leftOut()).isEmpty();
    return plan.steps().stream()
        .map(Step::action)
        .filter(Finish.class::isInstance)
        .map(Finish.class::cast)
        .findFirst();
  }

  private static List<String> notes(Plan plan) {
    return plan.notes().stream()
        .map(Note::text)
        .filter(note -> note.startsWith("k8s-node6"))
        .toList();
  }
}
