package io.kubegraft.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.Lack;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.observe.host.SiteHost;
import io.kubegraft.observe.host.UnableHost;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.PlanFingerprint;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.grow.HostsToRead;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.node.Siblings;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.RemoteException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// From files on hosts to the plan's note. k8s-node4 and k8s-node5 are workers, k8s-node6 is new.
final class SiblingSurveyTest {
  private final Clusters cluster = new Clusters().read().seen("k8s-node6", 16);
  private final Map<String, Host> hosts = new ConcurrentHashMap<>();
  private final Fleet fleet = new Hosts();

  @TempDir private Path folder = Path.of("");

  @Test
  void whatBothSiblingsHaveAndTheNewcomerLacksIsOneNote() {
    siblings(host ->
        host.file("/usr/local/share/ca-certificates/site.crt", "ca")
            .file("/etc/agent.conf", "name: " + host.name())
            .file("/etc/agent.key", "-----BEGIN PRIVATE KEY-----" + host.hashCode())
            .file("/etc/sysctl.d/50-site.conf", "vm.swappiness=1\n")
            .file("/etc/hosts", "10.0.0.50 registry\n")
            .owned("nfs-common", "/usr/sbin/mount.nfs")
            .enabled("agent.timer"));

    assertThat(notes(plan(4, 5, 6)))
        .singleElement()
        .asString()
        .startsWith(
            "k8s-node6 does not get what k8s-node4 and k8s-node5 both have: files: /etc/agent.conf"
                + " (has its host's name or address), /etc/agent.key (has a private key),"
                + " /etc/sysctl.d/50-site.conf, /usr/local/share/ca-certificates/site.crt; kernel"
                + " settings: vm.swappiness=1; enabled units: agent.timer; mount helpers: mount.nfs"
                + " (package nfs-common); lines of /etc/hosts: 10.0.0.50 registry. ")
        .contains("kubegraft_extra_files", "kubegraft_extra_packages");
  }

  @Test
  void siblingsThatDisagreeClaimNothing() {
    host(4).file("/etc/only-here", "").file("/etc/each-its-own", "a");
    host(5).file("/etc/each-its-own", "b");
    siblings(host -> host.file("/etc/sysctl.conf", "vm.swappiness=" + host.name().charAt(8)));

    assertThat(notes(plan(4, 5, 6))).isEmpty();
  }

  @Test
  void whatTheNewcomerHasInAnotherWayOrGetsIsNotNamed() {
    siblings(host ->
        host.file("/etc/of-a-package-there", "")
            .file("/etc/nginx/nginx.conf", "the plan copies it")
            .owned("procps", "/etc/sysctl.conf")
            .file("/etc/sysctl.conf", "\nvm.swappiness=1\nnet.ipv4.ip_forward=1\n")
            .owned("apparmor", "/usr/lib/systemd/system/apparmor.service")
            .enabled("apparmor.service"));
    host(6).owned("other", "/etc/of-a-package-there").file("/proc/sys/vm/swappiness", "1\n");

    assertThat(notes(plan(4, 5, 6))).isEmpty();
  }

  @Test
  void aSingleSiblingIsEnough() {
    host(4).file("/etc/site.conf", "");

    assertThat(notes(plan(4, 6)))
        .anyMatch(note -> note.contains("what k8s-node4 has: files: /etc/site.conf. "));
  }

  @Test
  void aSiblingThatIsOffStopsNothingAndChangesNoStep() {
    siblings(host -> host.file("/etc/site.conf", ""));
    Plan before = plan(4, 5, 6);
    CompletableFuture<Output> never = new CompletableFuture<>();
    hosts.put("k8s-node5", new Off(never));

    Plan plan = plan(4, 5, 6);

    never.cancel(true);
    assertThat(notes(plan))
        .singleElement()
        .asString()
        .contains("what k8s-node4 has (k8s-node5 did not respond): files: /etc/site.conf");
    assertThat(PlanFingerprint.of(plan)).isEqualTo(PlanFingerprint.of(before));
  }

  @Test
  void aNewcomerThatDoesNotTellIsNotCalledComplete() {
    siblings(host -> host.file("/etc/site.conf", ""));
    hosts.put("k8s-node6", new Broken());

    assertThat(notes(plan(4, 5, 6))).singleElement().asString().contains("could not be compared");
  }

  @Test
  void manyNewcomersAndManyFilesAreOneShortNoteAndOneMoreHost() {
    cluster.node("k8s-node9", 19, Map.of(), List.of()).seen("k8s-node7", 17).seen("k8s-node8", 18);
    siblings(host ->
        IntStream.range(0, 40)
            .forEach(n -> host.file("/etc/agent/" + n, "").file("/etc/f" + n, "")));
    host(7).file("/etc/f0", "");

    Plan plan = plan(4, 5, 6, 7, 8, 9);

    assertThat(notes(plan))
        .singleElement()
        .asString()
        .contains("k8s-node6, k8s-node7, k8s-node8 do not get some of", "40 in /etc/agent")
        .contains("and 31 more")
        .hasSizeLessThan(450);
    assertThat(hosts).doesNotContainKey("k8s-node9");
    assertThat(plan.opens()).contains("k8s-node5").doesNotContain("k8s-node9");
  }

  @Test
  void nodesInServiceThatWereAddedTogetherLackWhatTheOthersHave() {
    IntStream.of(6, 7).forEach(n -> cluster.node("k8s-node" + n, 10 + n, Map.of(), List.of()));
    siblings(host -> host.file("/etc/site.conf", "").file("/etc/other-content", "a"));
    host(6).file("/etc/other-content", "b").file("/etc/only-here", "");
    host(7).file("/etc/other-content", "c");

    Map<String, Optional<List<Lack>>> lacks =
        SiblingSurvey.inService(fleet, spec(4, 5, 6, 7).hosts(), cluster.state(), 2);

    assertThat(lacks)
        .doesNotContainKey("k8s-node1")
        .containsEntry("k8s-node4", Optional.of(List.of()));
    assertThat(lacks.get("k8s-node7")).isEqualTo(lacks.get("k8s-node6"));
    assertThat(lacks.getOrDefault("k8s-node6", Optional.empty()).orElseThrow())
        .extracting(it -> it.item().name() + " " + it.have() + "/" + it.of())
        .containsExactly("/etc/site.conf 2/4");
  }

  private SiteHost host(int number) {
    return (SiteHost) fleet.host("k8s-node" + number);
  }

  private void siblings(Consumer<SiteHost> site) {
    site.accept(host(4));
    site.accept(host(5));
  }

  private static ClusterSpec spec(int... workers) {
    return Specs.workers(
        IntStream.of(workers)
            .mapToObj(n -> "k8s-node%d ip=10.200.70.1%d".formatted(n, n))
            .toArray(String[]::new));
  }

  private Plan plan(int... workers) {
    ClusterSpec spec = spec(workers);
    Scope scope = Scope.everything();
    Set<String> open = new TreeSet<>(HostsToRead.then(spec, cluster.state(), scope).hosts());
    SiblingSurvey survey =
        new SiblingSurvey(
            fleet, Siblings.ofNewcomers(spec, cluster.state(), scope, open), cluster.state());
    Plan plan =
        Planner.plan(spec, cluster.state(), cluster.models().compared(survey.finish(2)), scope);
    assertThat(plan.newcomers()).contains("k8s-node6");
    return plan;
  }

  private static List<String> notes(Plan plan) {
    return plan.notes().stream().map(Note::text).toList();
  }

  private record Off(CompletableFuture<Output> answer) implements UnableHost {
    @Override
    public String name() {
      return "k8s-node5";
    }

    @Override
    public Output run(String script, Duration deadline) {
      return answer.join();
    }
  }

  private record Broken() implements UnableHost {
    @Override
    public String name() {
      return "k8s-node6";
    }

    @Override
    public Output run(String script, Duration deadline) {
      throw new RemoteException(name(), RemoteException.Kind.UNREACHABLE, "gone", Next.none());
    }
  }

  private final class Hosts implements Fleet {
    @Override
    public Host host(String name) {
      return hosts.computeIfAbsent(name, _ -> new SiteHost(name, folder, "sh"));
    }

    @Override
    public Set<String> opened() {
      return hosts.keySet();
    }

    @Override
    public boolean silent(String name, Duration limit) {
      return host(name) instanceof Off;
    }

    @Override
    public <T> Map<String, Outcome<T>> each(List<String> names, int forks, Function<Host, T> work) {
      Map<String, Outcome<T>> outcomes = new LinkedHashMap<>();
      for (String name : names) {
        try {
          outcomes.put(name, new Outcome.Done<>(work.apply(host(name))));
        } catch (RemoteException e) {
          outcomes.put(name, new Outcome.Failed<>(e));
        }
      }
      return outcomes;
    }

    @Override
    public void close() {}
  }
}
