package io.kubegraft.plan.node;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.OwnName;
import io.kubegraft.plan.step.Identity;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Whether a newcomer's kubelet, started as its donor's is, would register as it shall: with our
/// taint and its labels, and under its node's name.
public final class KubeletStart {
  private KubeletStart() {}

  /// What keeps it from that.
  ///
  /// @param hostname the one that it has by then
  public static Optional<LeftOut> trouble(
      HostSpec host,
      HostFacts facts,
      String hostname,
      HostSpec donor,
      NodeModel model,
      Identity to) {
    KubeletEnv env =
        new KubeletEnv(model.kubelet().env(), model.kubelet().unit())
            .withKubeadms(model.kubelet().kubeadmFlags());
    if (env.carrier().isEmpty()) {
      return Optional.of(
          new LeftOut(
              host.name(),
              Code.HOST_KUBELET,
              "the kubelet of its donor "
                  + donor.name()
                  + " has no variable in "
                  + env.path()
                  + " to which kubegraft can add labels and taints; without its taint, pods"
                  + " would start on the new node before it is checked",
              Next.on(donor.name(), "systemctl cat kubelet.service; cat " + env.path())
                  .then(Next.kubegraft("plan --donor HOST").as("another donor"))));
    }
    for (String theirs : env.nodeIps()) {
      if (to.addresses().stream().noneMatch(own -> isIpv6(own) == isIpv6(theirs))) {
        return Optional.of(withoutFamily(host, facts, donor, env, theirs));
      }
    }
    if (env.nodeName().isPresent()) {
      return Optional.empty();
    }
    String own = hostname.strip().toLowerCase(Locale.ROOT);
    return own.equals(host.nodeName())
        ? Optional.empty()
        : Optional.of(
            new LeftOut(
                host.name(),
                Code.HOST_KUBELET,
                "its node would have the host's name, `"
                    + own
                    + "`, instead of `"
                    + host.nodeName()
                    + "`: kubelets of this cluster have no --hostname-override ("
                    + env.path()
                    + " on "
                    + donor.name()
                    + ")",
                Next.on(host.name(), OwnName.renaming(host.nodeName()))));
  }

  private static LeftOut withoutFamily(
      HostSpec host, HostFacts facts, HostSpec donor, KubeletEnv env, String theirs) {
    boolean six = isIpv6(theirs);
    List<String> own =
        facts.addresses().stream()
            .filter(address -> isIpv6(address) == six && !address.startsWith("fe80"))
            .sorted()
            .toList();
    String family = six ? "IPv6" : "IPv4";
    String told =
        "the kubelet of its donor %s has fixed addresses (--node-ip=%s)"
            .formatted(donor.name(), String.join(",", env.nodeIps()));
    Next inventory =
        Next.edit(
            host.origin().toString(), "add " + (six ? "ip6" : "ip") + "=ADDRESS to " + host.name());
    return own.isEmpty()
        ? new LeftOut(
            host.name(),
            Code.ADDRESS_UNKNOWN,
            "it has no " + family + " address, but nodes of this cluster need one: " + told,
            Next.words("add an " + family + " address to " + host.name()).then(inventory))
        : new LeftOut(
            host.name(),
            Code.ADDRESS_UNKNOWN,
            "%s, but it is not clear which %s address this host must use (it has %s)"
                .formatted(told, family, String.join(", ", own)),
            inventory);
  }

  private static boolean isIpv6(String address) {
    return address.contains(":");
  }
}
