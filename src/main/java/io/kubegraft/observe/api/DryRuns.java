package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kubegraft.cluster.Prerequisites.RefusedWrite;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.Calls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/// Tries what a run must write with `dryRun=All`: webhooks, policies and quotas are asked, and
/// nothing is stored.
public final class DryRuns {
  /// Longer than the 30 s that a webhook may take.
  private static final int LIMIT_MILLIS = 35_000;

  private static final String SYSTEM = "kube-system";
  private static final String WEBHOOK_DOWN = "failed calling webhook";
  private static final Pattern DENIED =
      Pattern.compile("denied the request|denied request|is forbidden");

  private final KubeApi api;
  private final KubernetesClient client;

  public DryRuns(KubeApi api) {
    this.api = api;
    this.client = api.trying(0, LIMIT_MILLIS);
  }

  /// @param exact whether a run sends the same; else a policy may judge the real one otherwise, and
  ///   only a webhook that is down counts
  private record Write(String what, boolean exact, Runnable attempt) {}

  /// @param node the name of a node that is to join, if any is
  /// @param servers whether control planes or members of etcd are to join
  public List<RefusedWrite> refused(Optional<String> node, boolean servers) {
    List<Write> writes = new ArrayList<>();
    writes.add(new Write("the lock (Lease kube-system/" + KubeApi.LOCK + ")", true, this::lock));
    node.ifPresent(name -> {
      writes.add(new Write("a bootstrap token (Secret in kube-system)", true, this::token));
      // kube-controller-manager signs it for each token.
      writes.add(change("kube-public", "cluster-info"));
      writes.add(new Write("a new Node", false, () -> node(name)));
    });
    if (servers) {
      writes.add(change(SYSTEM, "kubeadm-config"));
    }
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Optional<RefusedWrite>>> answers =
          writes.stream().map(write -> threads.submit(() -> tried(write))).toList();
      return answers.stream().map(Calls::get).flatMap(Optional::stream).toList();
    }
  }

  /// Other failures say nothing of the real write: a webhook with side effects refuses every dry
  /// run, and a run waits for a server that is busy.
  private static Optional<RefusedWrite> tried(Write write) {
    try {
      write.attempt().run();
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return Optional.of(ApiWords.of(e))
          .filter(
              why -> why.contains(WEBHOOK_DOWN) || (write.exact() && DENIED.matcher(why).find()))
          .map(why -> new RefusedWrite(write.what(), why));
    }
  }

  /// One that is there needs no room in a quota; it may be this run's own.
  private void lock() {
    if (client.leases().inNamespace(SYSTEM).withName(KubeApi.LOCK).get() == null) {
      client
          .leases()
          .inNamespace(SYSTEM)
          .resource(new LeaseBuilder().withNewMetadata().withName(KubeApi.LOCK).and().build())
          .dryRun()
          .create();
    }
  }

  private void token() {
    String random = UUID.randomUUID().toString().replace("-", "");
    Secret token =
        api.tokens()
            .secret(
                random.substring(0, 6), random.substring(16), Duration.ZERO, "kubegraft: dry run");
    client.secrets().inNamespace(SYSTEM).resource(token).dryRun().create();
  }

  private void node(String name) {
    client
        .nodes()
        .resource(new NodeBuilder().withNewMetadata().withName(name).and().build())
        .dryRun()
        .create();
  }

  private Write change(String namespace, String configMap) {
    PatchContext dry =
        new PatchContext.Builder()
            .withPatchType(PatchType.JSON_MERGE)
            .withDryRun(List.of("All"))
            .build();
    return new Write(
        "a change of ConfigMap " + namespace + "/" + configMap,
        false,
        () -> client.configMaps().inNamespace(namespace).withName(configMap).patch(dry, "{}"));
  }
}
