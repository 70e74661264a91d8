package io.kubegraft.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import io.kubegraft.cluster.host.HostConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

class EditsTest {
  private static Edit edit(Subject subject, String key, String from, String to) {
    return new Edit(
        new DesiredValue(subject, "variable", key, Optional.of(to), false),
        Optional.of(from),
        Optional.of(from));
  }

  @ParameterizedTest
  @CsvSource({"3000000000,true", "0,true", "4000000000,false"})
  void etcdsQuotaStaysAboveItsData(String quota, boolean refused) {
    assertThat(
            EditRules.quotaTooSmall(
                    List.of(edit(Subject.ETCD, "ETCD_QUOTA_BACKEND_BYTES", "8000000000", quota)),
                    2_900_000_000L)
                .isPresent())
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.53,true",
    "10.233.0.3,true",
    "169.254.25.10,true",
    "dns.test,true",
    "10.0.0.2,false",
    "fd00::1,false"
  })
  void anUpstreamIsAnAddressOutsideTheCluster(String address, boolean refused) {
    assertThat(EditRules.badUpstream(address, "10.233.0.0/18").isPresent()).isEqualTo(refused);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[plugins.'io.containerd.grpc.v1.cri'.registry]\n",
        "[plugins.transfer]\nconfig_path = ''\n[plugins.'io.containerd.grpc.v1.cri'.registry]\n config_path = ''\n"
      })
  void onlyTheRegistrysConfigPathIsSet(String tables) {
    String edited =
        new ContainerdConfig("# Ours.\nversion = 2\n" + tables)
            .with(ContainerdConfig.KEY, Optional.of("/certs"))
            .orElseThrow();
    assertThat(edited)
        .startsWith("# Ours.")
        .containsOnlyOnce("/certs")
        .containsPattern("registry]\\s+config_path = \"/certs\"");
  }

  @Test
  void olderKubeadmTakesArgumentsAsAMappingAndOtherDocumentsKeepTheirBytes() {
    String text =
        "kind:   InitConfiguration\n---\napiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\nscheduler:%s\n---\nkind:   Other\n";
    ConfigFiles files =
        new ConfigFiles(
            Store.KUBEADM_FILE,
            HostConfig.EMPTY.with(Map.of(ConfigFiles.KUBEADM, text.formatted(" {}"))));
    assertThat(
            files
                .with(List.of(edit(Subject.SCHEDULER, "--v", "", "4").to()))
                .text(ConfigFiles.KUBEADM))
        .contains(text.formatted("\n  extraArgs:\n    v: '4'"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# top\na: # of ours\n  b: \"1\"\n\nc: 0644 # mode\n# end\n",
        "a:\n# off\n- x # one\n#- y\n- z\n",
        "a: [x, # one\n  y]\n",
        "a: # none\nb: |\n  text\n",
        "a:\n  # above\n  x\n",
        "a:\n- # first\n  b: 1\n"
      })
  void commentsInAnyPlaceChangeNoValue(String text) {
    YamlEditor yaml = new YamlEditor(text);
    yaml.set("new", TextNode.valueOf("yes"));
    assertThat(new Yaml().<Object>load(yaml.text()))
        .isEqualTo(new Yaml().<Object>load(text + "new: 'yes'\n"));
  }

  @Test
  void hostsFilesDifferByTheOrderOfMirrorsButNotByDefaults() {
    DesiredValue wanted = edit(Subject.MIRRORS, "a.io", "", "[host.x]\n[host.y]\n").to();
    assertThat(
            wanted.isMetBy(
                Optional.of("server = 'https://a.io'\n[host.x]\nskip_verify = false\n[host.y]\n")))
        .isTrue();
    assertThat(wanted.isMetBy(Optional.of("[host.y]\n[host.x]\n"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "http://10.0.0.1:2381,true",
    "http://0.0.0.0:2381,false",
    "'http://10.0.0.1:2381,http://127.0.0.1:2381',false"
  })
  void anEtcdPodKeepsListeningForItsProbes(String urls, boolean refused) {
    assertThat(
            EditRules.movesProbe(
                    List.of(edit(Subject.ETCD, "ETCD_LISTEN_METRICS_URLS", "", urls)),
                    new YamlEditor("{host: 127.0.0.1, port: probe-port}").get(""))
                .isPresent())
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          syncFrequency | "60s" | true
          syncFrequency | "0s" | true
          syncFrequency | "5m" | false
          readOnlyPort | 0 | false
          serverTLSBootstrap | false | true
          maxPod | 5 | false
          """)
  void aKubeletShowsValuesInItsOwnWay(String key, String value, boolean shown) {
    assertThat(
            new KubeletConfigz(
                    "{\"kubeletconfig\": {\"syncFrequency\": \"1m0s\", \"readOnlyPort\": 10255}}")
                .has(edit(Subject.KUBELET, key, "", value).to()))
        .isEqualTo(shown);
  }
}
