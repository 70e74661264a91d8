package io.kubegraft.story;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Chooses the chain that `./test --cluster` runs. Both would take too long.
///
/// 1. The chain with more changed files of its own since it last passed.
/// 2. Otherwise the Kubespray chain, if the other would have to compile a second Kubernetes.
/// 3. Otherwise the chain that passed longer ago, so changes in shared code alternate.
///
/// @param results the tracked ones, and this machine's
record ChainSelection(Checkout checkout, List<StoryResults> results, boolean kubeadmIsBuilt) {
  enum Chain {
    KUBESPRAY(
        "KubesprayChainIT",
        "KubesprayChainIT|makers/kubespray|lab/files/host|lab/lib/artifacts|/create/|/layout/|/fetch/"
            + "|graft/etcd/Learner|EtcdFiles|EtcdCertificates|/web/|/report/|/diagram/|Surge"),
    KUBEADM(
        "KubeadmChainIT",
        "KubeadmChainIT|makers/kubeadm|lab/files/kubeadm|lab/lib/packages|Stacked|/endpoint/"
            + "|/certificates/|/reboot/|/backup/|/defrag/|/stage/|Restore");

    /// The code of its layout, and of the commands that the other chain does not call.
    final String ownPaths;

    final String story;

    Chain(String story, String ownPaths) {
      this.story = story;
      this.ownPaths = ownPaths;
    }
  }

  record Choice(Chain chain, String reason) {
    /// The kubeadm chain adds no worker, and every run must.
    String stories() {
      return chain == Chain.KUBEADM ? "AddWorkerIT," + chain.story : chain.story;
    }
  }

  /// Prints `STORIES REASON`. The arguments are this machine's results file, and whether the lab
  /// has built the kubeadm chain's Kubernetes.
  public static void main(String[] args) {
    Checkout checkout = Checkout.CURRENT;
    List<StoryResults> results =
        List.of(new StoryResults(checkout), new StoryResults(checkout, Path.of(args[0])));
    Choice choice = new ChainSelection(checkout, results, Boolean.parseBoolean(args[1])).choose();
    System.out.println(choice.stories() + " " + choice.reason());
  }

  Choice choose() {
    List<String> kubespray = ownChanges(Chain.KUBESPRAY);
    List<String> kubeadm = ownChanges(Chain.KUBEADM);
    if (kubespray.size() > kubeadm.size()) {
      return new Choice(Chain.KUBESPRAY, kubespray.getFirst() + " changed after its last pass");
    }
    if (kubeadm.size() > kubespray.size()) {
      return new Choice(Chain.KUBEADM, kubeadm.getFirst() + " changed after its last pass");
    }
    if (!kubeadmIsBuilt) {
      return new Choice(
          Chain.KUBESPRAY, "no change selects a chain, and this one has less to compile");
    }
    Chain older =
        passedAt(Chain.KUBEADM).isBefore(passedAt(Chain.KUBESPRAY))
            ? Chain.KUBEADM
            : Chain.KUBESPRAY;
    return new Choice(older, "no change selects a chain, and this one has waited longer");
  }

  /// Empty if the history does not show them, as in a shallow clone.
  private List<String> ownChanges(Chain chain) {
    return lastPass(chain)
        .flatMap(pass -> checkout.changesSince(pass.commit()))
        .orElse(List.of())
        .stream()
        .filter(path -> !path.startsWith("src/test/") || path.startsWith(StoryClass.SOURCES))
        .filter(Pattern.compile(chain.ownPaths).asPredicate())
        .toList();
  }

  private Instant passedAt(Chain chain) {
    return lastPass(chain).map(StoryResults.Result::finished).orElse(Instant.MIN);
  }

  private Optional<StoryResults.Result> lastPass(Chain chain) {
    return results.stream()
        .flatMap(file -> Stream.ofNullable(file.latest().get(chain.story)))
        .filter(result -> result.passed() && checkout.changesSince(result.commit()).isPresent())
        .max(Comparator.comparing(StoryResults.Result::finished));
  }
}
