package io.kubegraft.plan.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.rolling.Dependents.Setting;
import io.kubegraft.cluster.rolling.Dependents.Workload;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The host at 10.0.0.1 and fd00::1 leaves; cp1.west.example.org stays. `~` ends a line.
class MentionsTest {
  private static List<String> found(String name, String key, String text) {
    RemovedHost leaver =
        new RemovedHost(
            name,
            name,
            Optional.empty(),
            Optional.empty(),
            Set.copyOf(List.of(name, "10.0.0.1", Addresses.canonical("fd00::1"), "127.0.0.1")),
            Set.of());
    Clusters cluster = new Clusters().node("cp1.west.example.org", 77, Map.of(), List.of());
    return new Mentions(List.of(leaver), cluster.state())
            .in(
                new Setting(
                    new Workload("DaemonSet", "a", "b"),
                    Optional.of("map"),
                    key,
                    text.replace('~', '\n')))
            .stream()
            .map(Mentions.Mention::inWords)
            .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          cp1 | KUBERNETES_SERVICE_HOST | 10.0.0.1 | 10.0.0.1
          cp1 | etcd_endpoints | https://10.0.0.11:2379,https://10.0.0.1:2379 | 10.0.0.1:2379
          cp1 | API | CP1 | cp1
          cp1 | a | https://cp1.example.org:6443/healthz | cp1.example.org:6443
          cp1 | a | http://10.0.0.1/8 | 10.0.0.1
          cp1 | a | https://[FD00:0::1]:6443 | [fd00:0::1]:6443
          cp1 | a | fd00::1 | fd00::1
          cp1 | a | exec agent ${API:-10.0.0.1} | 10.0.0.1
          cp1 | a | nc cp1:$PORT | cp1
          cp1 | a | {"bindAddress":"0.0.0.0","server":"10.0.0.1"} | 10.0.0.1
          cp1 | a | no_proxy: x~servers:~- 10.0.0.1 | 10.0.0.1
          cp1 | a | listen 6443;~server 10.0.0.1:6443; | 10.0.0.1:6443
          cp1 | a | [OUTPUT]~  Host cp1 | cp1
          cp1 | a | export NO_PROXY=localhost~exec agent 10.0.0.1 | 10.0.0.1
          cp1 | LISTENER_HOST | 10.0.0.1 | 10.0.0.1
          cp1 | a | nodes: [cp1:9200] | cp1:9200
          cp1 | hostAliases | 10.0.0.1 api.internal | 10.0.0.1
          master | --api-server | master | master
          master | a | tcp://master:514 | master:514
          cp2.example.org | a | https://cp2:6443 | cp2:6443
          """)
  void whatLeadsToTheHostIsFound(String name, String key, String text, String word) {
    assertThat(found(name, key, text)).containsExactly(word);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          cp1 | HOST | 10.0.0.11 110.0.0.1 10.0.0.1.5 fd00::11 fd00::1:2 cp10 cp1-b my-cp1
          cp1 | HOST | https://127.0.0.1:6443
          cp1 | HOST | https://cp1.west.example.org:6443
          cp1 | HOST | http://cp1.default.svc:80
          cp1 | a | 10.0.0.1/24 10.0.0.1-10.0.0.9
          cp1 | a | /var/log/cp1/file
          cp1 | NO_PROXY | localhost,10.0.0.1,cp1
          cp1 | a | export no_proxy=localhost,10.0.0.1
          cp1 | a | x: y # was 10.0.0.1
          cp1 | config.conf | hostnameOverride: cp1~metricsBindAddress: 10.0.0.1:10249
          10.0.0.1 | config.conf | kind: KubeProxyConfiguration~hostnameOverride: 10.0.0.1
          cp1 | Corefile | hosts {~ 10.0.0.1 cp1 cp1.cluster.local~}
          cp1 | a | {"node": "cp1", "paths": ["/data"]}
          cp1 | a | nodes:~- cp0~- cp1
          cp1 | a | cp1: 10.0.0.1
          cp1 | cp1.yaml | address: 10.0.0.1
          worker | a | celery worker --pool solo
          master | a | --selector=node-role.kubernetes.io/master role=master
          cp1.east.example.org | HOST | https://cp1:6443
          """)
  void whatLeadsNobodyThereIsNot(String name, String key, String text) {
    assertThat(found(name, key, text)).isEmpty();
  }
}
