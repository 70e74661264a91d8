package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.Rollout;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The steps for a pod network that keeps its data in etcd.
public final class NetworkStoreWork {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration PER_NODE = Duration.ofMinutes(2);

  private NetworkStoreWork() {}

  /// The links are hard, as Kubespray's are: pods mount only their own directory.
  public static Work certificate(Host host, EtcdAction.NetworkCertificate action) {
    return Work.of(_ -> {
      host.must(
          Script.of("link the etcd client certificate", "graft/etcd/network-certificate.sh")
              .with("pair", action.pair())
              .arguments(action.directories()),
          LIMIT);
      return "linked";
    });
  }

  public static Work files(Host host, EtcdAction.NetworkFiles action) {
    return Work.of(_ -> {
      List<String> changed = new ArrayList<>();
      for (String path : EtcdAction.NetworkFiles.PATHS) {
        host.readText(path)
            .ifPresent(text -> {
              String wanted = EndpointLists.with(path, text, action.urls());
              if (!wanted.equals(text)) {
                new ManagedFile(host, path, Code.NODE_FILE).replace(wanted);
                changed.add(path);
              }
            });
      }
      return changed.isEmpty() ? "up to date" : "changed " + String.join(", ", changed);
    });
  }

  public static Work endpoints(KubeApi api, EtcdAction.NetworkEndpoints action) {
    return Work.of(progress -> {
      String joined = String.join(",", action.urls());
      api.configMaps()
          .changeEach(
              action.namespace(),
              action.configMap(),
              (key, text) -> EndpointLists.with(key, text, action.urls()));
      Rollout rollout = api.rolloutOf(action.namespace(), action.daemonSet());
      rollout.begin(joined);
      rollout.restartController(action.controller(), joined, Map.of("ETCD_ENDPOINTS", joined));
      new Waiting(PER_NODE.multipliedBy(1L + rollout.pods()), Duration.ofSeconds(1), progress)
          .until(
              () -> rollout.missing(joined),
              Code.NODE_NOT_READY,
              Next.kubectl(
                      "-n %s rollout status daemonset %s"
                          .formatted(action.namespace(), action.daemonSet()))
                  .thenApply());
      return action.daemonSet() + " restarted on every node";
    });
  }
}
