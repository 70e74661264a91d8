package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdModel;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.Tools;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.PackageManager;
import io.kubegraft.plan.role.DonorModels;
import io.kubegraft.plan.role.Donors;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.LeftOutException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a host becomes as a member of etcd, and what keeps it from that.
public final class MemberAdmission {
  private final ClusterSpec spec;
  private final ClusterState state;
  private final Models models;
  private final Map<String, String> memberNames;

  public MemberAdmission(ClusterSpec spec, ClusterState state, Models models) {
    this.spec = spec;
    this.state = state;
    this.models = models;
    this.memberNames = MemberNames.of(spec, state);
  }

  public Graft.AsMember asMember(HostSpec host, HostFacts facts) {
    List<HostSpec> donors =
        EtcdHosts.ofVoters(spec, state).stream()
            .filter(donor -> models.etcd().containsKey(donor.name()))
            .filter(donor ->
                state
                    .facts(donor.name())
                    .map(HostFacts::architecture)
                    .equals(Optional.of(facts.architecture())))
            .toList();
    HostSpec donor =
        Stream.concat(Donors.nearest(donors, this::osName, facts).stream(), donors.stream())
            .findFirst()
            .orElseThrow(() ->
                new LeftOutException(
                    new LeftOut(
                        host.name(),
                        Code.DONOR,
                        "there is no etcd donor: a donor must be an etcd member on an inventory host with"
                            + " architecture "
                            + facts.architecture()
                            + membersThatDontTell(),
                        Next.edit(
                                "the inventory",
                                "list a live etcd host of that architecture in the group etcd")
                            .thenPlan())));
    EtcdModel model = new DonorModels(state, models).read(models.etcd(), host, donor);
    EtcdMember like = EtcdHosts.memberAt(donor, state).orElseThrow();
    Optional<EtcdMember> there = EtcdHosts.memberAt(host, state);
    EtcdAddress addresses = new EtcdAddress(host, facts, donor, state);
    Function<List<String>, String> at =
        urls -> HostPort.urlAt(addresses.like(HostPort.hostOfUrl(first(urls))), first(urls));
    return new Graft.AsMember(
        memberNames.getOrDefault(host.name(), host.name()),
        there.map(member -> first(member.peerUrls())).orElse(at.apply(like.peerUrls())),
        at.apply(EtcdHosts.clientUrl(like).map(List::of).orElse(like.clientUrls())),
        donor,
        model,
        there
            .map(member ->
                member.learner() ? Graft.Standing.LEARNER : Graft.Standing.UNSTARTED_VOTER)
            .orElse(Graft.Standing.ABSENT));
  }

  private String osName(HostSpec host) {
    return state.facts(host.name()).map(HostFacts::osName).orElseThrow();
  }

  private static String first(Collection<String> urls) {
    return urls.stream().min(Comparator.naturalOrder()).orElse("");
  }

  private String membersThatDontTell() {
    String silent =
        EtcdHosts.ofVoters(spec, state).stream()
            .map(HostSpec::name)
            .filter(name -> !models.etcd().containsKey(name))
            .map(name -> name + ": " + models.trouble(name))
            .collect(Collectors.joining("; "));
    return silent.isEmpty() ? "" : " (" + silent + ")";
  }

  /// Where it needs certificates, and nobody can sign them.
  public Optional<LeftOut> noSigner(HostSpec host) {
    if (EtcdCertificatePlan.signer(spec, state, models).isPresent()) {
      return Optional.empty();
    }
    Optional<HostSpec> keeper =
        EtcdCertificatePlan.withKey(spec, state, models).stream().findFirst();
    return Optional.of(
        keeper
            .map(it -> keeperWithoutOpenssl(host, it))
            .orElseGet(() ->
                new LeftOut(
                    host.name(),
                    Code.ETCD_CA_KEY,
                    "it needs etcd certificates, but no etcd host in the inventory has the key that signs"
                        + " them (ca-key.pem)"
                        + membersThatDontTell(),
                    Next.on(
                            EtcdHosts.ofVoters(spec, state).stream()
                                .map(HostSpec::name)
                                .sorted()
                                .findFirst()
                                .orElse(state.api().coordinator()),
                            "ls -l /etc/ssl/etcd/ssl/ca-key.pem")
                        .as(
                            "and on every other member's host; copy the key back to one of"
                                + " them"))));
  }

  private LeftOut keeperWithoutOpenssl(HostSpec host, HostSpec keeper) {
    return new LeftOut(
        host.name(),
        Code.ETCD_CA_KEY,
        "it needs etcd certificates, but "
            + keeper.name()
            + ", which has the key that signs them, has no openssl"
            + membersThatDontTell(),
        state
            .facts(keeper.name())
            .flatMap(PackageManager::on)
            .map(manager -> Next.on(keeper.name(), manager.install(Tools.FOR_CERTIFICATES)))
            .orElse(Next.words("install openssl on " + keeper.name())));
  }
}
