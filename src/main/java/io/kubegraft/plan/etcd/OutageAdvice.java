package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.Outage;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What an outage means, and what brings the cluster back.
///
/// @param code of what is lost
/// @param headline what is lost
/// @param facts a line each
/// @param next what brings it back
public record OutageAdvice(Code code, String headline, List<String> facts, Next next) {
  public OutageAdvice {
    facts = List.copyOf(facts);
  }

  public static OutageAdvice of(ClusterSpec spec, Outage outage) {
    return new Reading(spec, outage).advice();
  }

  /// The API server is only a symptom while a member can't read its data.
  ///
  /// @param members by host, for those that are up: why its data is corrupt, if it is
  public OutageAdvice withCorruption(Map<String, Optional<String>> members) {
    List<String> damaged =
        members.entrySet().stream()
            .flatMap(it ->
                it.getValue().stream()
                    .map(why -> "etcd on " + it.getKey() + " can't start: " + why))
            .toList();
    if (damaged.isEmpty()) {
      return this;
    }
    boolean all = damaged.size() == members.size();
    return new OutageAdvice(
        code,
        headline,
        Stream.concat(damaged.stream(), facts.stream()).toList(),
        all && code != Code.ETCD_QUORUM_LOST
            ? Next.kubegraft("recover")
                .as("shows what can be recovered, and keeps the damaged data")
            : next);
  }

  /// Expired certificates look like any other outage, and like a lost quorum.
  public OutageAdvice with(CertificateSurvey certificates) {
    List<String> expired = certificates.expired(use -> use.isVital() || use == CertificateUse.CA);
    return expired.isEmpty()
        ? this
        : new OutageAdvice(
            Code.CERTIFICATES_EXPIRED,
            "the cluster can't be read, and its certificates have expired",
            Stream.concat(expired.stream(), facts.stream()).toList(),
            Next.kubegraft("certs")
                .as("lists them all")
                .then(Next.kubegraft("certs renew").as("renews them and recovers the cluster")));
  }

  /// Members that are started by hand in the middle of a restore may have different data.
  ///
  /// @param restoring the backup for which control planes are stopped
  public OutageAdvice during(Optional<String> restoring) {
    return restoring
        .map(OutageAdvice::unfinishedRestore)
        .map(it -> new OutageAdvice(it.code(), it.what(), facts, it.next()))
        .orElse(this);
  }

  public static Refusal unfinishedRestore(String file) {
    return new Refusal(
        Code.RESTORE,
        "a restore stopped the control planes, and did not finish",
        Next.kubegraft("restore " + Shell.word(file)).as("resumes it, unless it is still running"));
  }

  public List<String> all() {
    return Stream.concat(Stream.of(headline), facts.stream()).toList();
  }

  private static final class Reading {
    private final ClusterSpec spec;
    private final Outage outage;
    private final Optional<EtcdFaultTolerance> standing;
    private final List<EtcdMember> gone;
    private final List<String> off;

    Reading(ClusterSpec spec, Outage outage) {
      this.spec = spec;
      this.outage = outage;
      this.standing = EtcdFaultTolerance.of(outage.etcd());
      this.gone = outage.etcd().voters().stream().filter(member -> !member.answers()).toList();
      this.off =
          outage.hosts().entrySet().stream()
              .filter(entry -> entry.getValue().login() instanceof Health.Unhealthy)
              .map(Map.Entry::getKey)
              .toList();
    }

    OutageAdvice advice() {
      return new OutageAdvice(code(), headline(), facts(), next());
    }

    private boolean quorumLost() {
      return standing.isPresent() && !standing.get().hasQuorum();
    }

    private Code code() {
      if (off.size() == outage.hosts().size()) {
        return Code.CLUSTER_UNREACHABLE;
      }
      return quorumLost() ? Code.ETCD_QUORUM_LOST : Code.CLUSTER_UNREADABLE;
    }

    private String headline() {
      if (off.size() == outage.hosts().size()) {
        return toLogIn().isNone()
            ? "the cluster can't be reached: no control plane in the inventory responds"
            : "the cluster can't be reached: kubegraft can't log in to any control plane";
      }
      if (quorumLost()) {
        return "etcd has lost quorum, so the API can't be read: " + standing.get().lack();
      }
      return "the cluster can't be read: no control plane in the inventory responds";
    }

    private List<String> facts() {
      List<String> facts = new ArrayList<>();
      outage.hosts().forEach((name, seen) -> facts.add(name + ": " + host(seen)));
      if (standing.isEmpty()) {
        facts.add("etcd: " + outage.etcd().health().inWords());
      } else {
        if (!quorumLost()) {
          facts.add("etcd: " + standing.get().inWords());
        }
        for (EtcdMember member : outage.etcd().members()) {
          facts.add(member(member));
        }
      }
      if (quorumLost() || (off.size() == outage.hosts().size() && toLogIn().isNone())) {
        facts.add(
            "Running pods are not affected. Until this is fixed, nothing can be changed, and"
                + " failed pods are not rescheduled");
      }
      return facts;
    }

    private static String host(Outage.Seen seen) {
      return switch (seen.login()) {
        case Health.Healthy() -> "up" + seen.api().map(Reading::apiServer).orElse("");
        case Health.Unhealthy(String why, _) -> why;
        case Health.Unknown(String why) -> why;
      };
    }

    private static String apiServer(Health api) {
      return api instanceof Health.Unknown(String why)
          ? ", its API server is not known to be ready: " + why
          : ", its API server is " + api.inWords();
    }

    private String member(EtcdMember member) {
      String name = member.name().isEmpty() ? "member " + member.id() : member.name();
      String where = EtcdHosts.hostOf(member, spec).map(host -> " on " + host).orElse("");
      return "etcd "
          + name
          + where
          + ": "
          + (member.answers() ? "up" : "down")
          + (member.learner() ? ", a learner" : "")
          + (member.health().isHealthy() ? "" : ", " + why(member.health()))
          + (where.isEmpty() ? "; no host of the inventory has its address" : "");
    }

    private static String why(Health health) {
      return switch (health) {
        case Health.Healthy() -> "healthy";
        case Health.Unhealthy(String why, _) -> why;
        case Health.Unknown(String why) -> why;
      };
    }

    private Next toLogIn() {
      return toLogIn(outage.hosts().keySet());
    }

    private Next toLogIn(Collection<String> hosts) {
      return Next.all(
          outage.hosts().entrySet().stream()
              .filter(entry -> hosts.contains(entry.getKey()))
              .map(entry -> entry.getValue().toLogIn()));
    }

    /// What brings these hosts back: a host that refuses the login is not off.
    private Next back(List<String> hosts, String then) {
      List<String> silent = hosts.stream().filter(host -> toLogIn(List.of(host)).isNone()).toList();
      return (silent.isEmpty()
              ? Next.none()
              : Next.words("power on " + String.join(", ", silent) + then))
          .then(toLogIn(hosts));
    }

    private Next next() {
      Next then = Next.kubegraft("status").as("check again afterwards");
      if (standing.isEmpty()
          && off.isEmpty()
          && outage.hosts().containsValue(Outage.Seen.BLANK)
          && outage.hosts().values().stream()
              .allMatch(seen -> seen.api().isEmpty() || seen.equals(Outage.Seen.BLANK))) {
        return Next.kubegraft("create --plan")
            .as("for a new cluster; add --from-backup FILE to rebuild a lost one");
      }
      if (outage.etcd().isFull() && !quorumLost()) {
        return SickMembers.DEFRAG;
      }
      if (quorumLost()) {
        List<String> hosts =
            gone.stream()
                .flatMap(member -> EtcdHosts.hostOf(member, spec).stream())
                .sorted()
                .toList();
        List<String> without = hosts.stream().filter(off::contains).toList();
        int missing = standing.orElseThrow().quorum() - standing.orElseThrow().up();
        String lead =
            ": etcd needs "
                + missing
                + (missing == 1 ? " more member" : " more members")
                + " for quorum";
        return back(without, lead)
            .then(
                Next.all(
                    hosts.stream()
                        .filter(host -> !off.contains(host))
                        .map(host ->
                            Next.on(host, "systemctl start etcd; journalctl -u etcd -n 50"))))
            .then(then)
            .then(
                Next.kubegraft("recover")
                    .as("only if the lost members can't come back: recovers from what survives"));
      }
      if (off.size() == outage.hosts().size()) {
        return back(off, ", or fix the network").then(then);
      }
      String first =
          outage.hosts().entrySet().stream()
              .filter(entry -> entry.getValue().api().isPresent())
              .filter(entry -> entry.getValue().login().isHealthy())
              .map(Map.Entry::getKey)
              .findFirst()
              .orElse(outage.hosts().firstEntry().getKey());
      return (off.contains(first)
              ? back(off, "")
              : Next.on(first, "crictl ps -a --name kube-apiserver; journalctl -u kubelet -n 50"))
          .then(then);
    }
  }
}
