package io.kubegraft.graft.node;

import io.kubegraft.graft.join.BootstrapToken;
import io.kubegraft.graft.join.DonorFiles;
import io.kubegraft.graft.join.JoinConfig;
import io.kubegraft.graft.join.JoinFile;
import io.kubegraft.graft.join.KubeadmOutput;
import io.kubegraft.graft.join.NodeArrival;
import io.kubegraft.graft.join.Registration;
import io.kubegraft.graft.step.Diagnosis;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.step.Action.Join;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// `kubeadm join` of a worker.
///
/// 1. A bootstrap token is made that lives ten minutes.
/// 2. The JoinConfiguration lies on the newcomer in /run (memory), readable by root alone, while
///    kubeadm runs; beside it a kubeconfig with the cluster's CA, the token, and the server with
///    which kubeadm stays. No other control plane has to answer.
/// 3. Whatever happens, token and files are deleted. Killed before that, the token dies by itself,
///    or goes with the next apply, whichever is sooner; the files go with the next apply.
/// 4. What stays is /etc/kubernetes/kubeadm-client.conf as Kubespray leaves it, without the token.
public final class JoinNode implements Work {
  /// kubeadm itself waits five minutes for the kubelet's certificate; it is ended before our own
  /// deadline, so that its words and the kubelet's log are there to be shown.
  private static final Duration JOIN_LIMIT = Duration.ofMinutes(6);

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final System.Logger LOG = System.getLogger(JoinNode.class.getName());

  private final KubeApi api;
  private final DonorFiles donors;
  private final Host donor;
  private final Host newcomer;
  private final Join action;
  private final Registration registration;
  private final NodeArrival arrival;

  public JoinNode(KubeApi api, DonorFiles donors, Host donor, Host newcomer, Join action) {
    this(api, donors, donor, newcomer, action, new NodeArrival(api, newcomer, action.nodeName()));
  }

  JoinNode(
      KubeApi api, DonorFiles donors, Host donor, Host newcomer, Join action, NodeArrival arrival) {
    this.donors = donors;
    this.arrival = arrival;
    this.api = api;
    this.donor = donor;
    this.newcomer = newcomer;
    this.action = action;
    this.registration = new Registration(action.labels(), action.taints());
  }

  /// Joined is who is a node of the cluster and has the kubeconfig of one.
  @Override
  public boolean check() {
    return api.nodes().named(action.nodeName()).isPresent() && hasKubeconfig();
  }

  private boolean hasKubeconfig() {
    return newcomer.run("[ -s /etc/kubernetes/kubelet.conf ]", LIMIT).ok();
  }

  @Override
  public String act(Progress progress) {
    JoinConfig config =
        JoinConfig.like(
                donors.of(donor).joinConfig(), action.nodeName(), action.endpoint(), action.caPin())
            .in(api.settings().configApiVersion());
    // Before the join: a run that is killed while kubeadm goes on would leave a node without it,
    // which could be nobody's donor.
    newcomer.write(
        "/etc/kubernetes/kubeadm-client.conf",
        config.withoutToken().getBytes(StandardCharsets.UTF_8),
        FileMode.root("640"));
    progress.at("creating a bootstrap token");
    try (BootstrapToken token = BootstrapToken.create(api, action.nodeName())) {
      try (JoinFile _ = JoinFile.write(newcomer, config, token)) {
        progress.at("kubeadm join");
        join(token, progress);
      }
    }
    arrival.await(progress);
    api.nodes().label(action.nodeName(), registration.apiLabels());
    return "joined";
  }

  /// What an earlier try left (a running kubelet, its kubeconfigs, the CA) would make kubeadm
  /// refuse.
  private void join(BootstrapToken token, Progress progress) {
    Diagnosis diagnosis = Diagnosis.of(newcomer, Scope.STATIC_PODS).require(Diagnosis.KUBELET);
    Output output =
        diagnosis.runKubeadm(
            Script.of("kubeadm join", "graft/node/join.sh")
                .with("config", JoinFile.PATH)
                .with("ignored", String.join(",", action.ignored()))
                .with("heading", KubeadmOutput.LOGS)
                .with("seconds", Duration.ofSeconds(330)),
            JOIN_LIMIT,
            () -> "kubeadm join",
            progress);
    String said = token.maskedIn(output.stdout());
    LOG.log(System.Logger.Level.INFO, "{0}: kubeadm join\n{1}", newcomer.name(), said);
    if (!output.ok()) {
      throw new StepException(
          Code.JOIN,
          "%s: kubeadm join failed (exit status %s)%s\n%s\n%s"
              .formatted(
                  newcomer.name(),
                  output.exit(),
                  token.maskedIn(diagnosis.explanation()),
                  KubeadmOutput.reasonFirst(said),
                  halfDone()),
          Next.words("fix what it reports").thenApply());
    }
  }

  private String halfDone() {
    return api.nodes()
        .named(action.nodeName())
        .map(_ ->
            "The Node object %s exists already, tainted %s."
                .formatted(action.nodeName(), Grafting.TAINT))
        .orElse("There is no Node object " + action.nodeName() + " yet; its files are in place.");
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw new StepException(
          Code.JOIN,
          newcomer.name()
              + ": Node "
              + action.nodeName()
              + ", or /etc/kubernetes/kubelet.conf on the host, was deleted after the"
              + " join",
          Next.kubectl("get node " + action.nodeName()).thenApply());
    }
  }
}
