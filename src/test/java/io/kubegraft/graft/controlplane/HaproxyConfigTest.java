package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HaproxyConfigTest {
  private static final Map<String, String> TWO =
      Map.of("k8s-node1", "10.0.0.1:6443", "k8s-node2", "10.0.0.2:6443");

  /// As somebody writes it for control planes: beside it a backend for something else.
  private static final String OWN =
      """
      defaults
          mode tcp
          balance roundrobin
      frontend apiserver
          bind *:8443
          default_backend api
      backend api
          option httpchk GET /healthz
          server k8s-node1 10.0.0.1:6443 check verify none cookie k8s-node1 # the first
          option tcp-check
      listen web
          bind 10.0.0.9:80
          server k8s-node1 10.0.0.1:30080 check
      """;

  /// Kubespray's for workers.
  private static final String LOCAL =
      """
      frontend kube_api_frontend
        bind 127.0.0.1:6443
        mode tcp
        option tcplog
        default_backend kube_api_backend

      backend kube_api_backend
        mode tcp
        balance leastconn
        default-server inter 15s downinter 15s rise 2 fall 2
        server k8s-node1 10.0.0.1:6443 check check-ssl verify none
        server k8s-node3 10.0.0.3:6443 check check-ssl verify none
      """;

  @Test
  void aNewServerGetsTheOptionsOfTheOthersAndNothingElseChanges() {
    HaproxyConfig config = new HaproxyConfig(OWN);

    assertThat(config.leadsTo(TWO)).isFalse();
    String text = config.leadingTo(TWO);

    assertThat(text)
        .isEqualTo(
            OWN.replace(
                "# the first\n",
                "# the first\n    server k8s-node2 10.0.0.2:6443 check verify none cookie k8s-node2"
                    + " # the first\n"));
    assertThat(new HaproxyConfig(text).leadsTo(TWO)).isTrue();
    assertThat(new HaproxyConfig(text).leadingTo(TWO)).isEqualTo(text);
  }

  @Test
  void oneThatIsGoneLeavesAndItsPlaceIsTaken() {
    assertThat(new HaproxyConfig(LOCAL).leadingTo(TWO))
        .isEqualTo(LOCAL.replace("k8s-node3 10.0.0.3", "k8s-node2 10.0.0.2"));
  }

  @Test
  void serversMayBeWrittenByTheNamesOfTheirHosts() {
    String named = OWN.replace("10.0.0.1:6443", "k8s-node1:6443");

    assertThat(new HaproxyConfig(named).leadsTo(Map.of("k8s-node1", "10.0.0.1:6443"))).isTrue();
    assertThat(new HaproxyConfig(named).leadingTo(TWO)).contains("k8s-node2 10.0.0.2:6443");
  }

  @Test
  void whereItListensIsFoundByTheFrontendOfTheApi() {
    assertThat(new HaproxyConfig(OWN).listens(TWO)).contains(new ListenAddress("127.0.0.1", 8443));
    assertThat(new HaproxyConfig(LOCAL).listens(TWO))
        .contains(new ListenAddress("127.0.0.1", 6443));
  }

  /// Another host may have it now.
  @Test
  void aVirtualAddressIsNoPlaceToAskThisHaproxyAt() {
    assertThat(new HaproxyConfig(OWN.replace("*:8443", "10.0.0.100:8443")).listens(TWO))
        .isEqualTo(Optional.empty());
  }

  @Test
  void onlyWhereConnectionsAreDealtOutDoesOneClientReachAll() {
    assertThat(new HaproxyConfig(OWN).dealsOut(TWO)).isTrue();
    assertThat(new HaproxyConfig(OWN.replace("roundrobin", "source")).dealsOut(TWO)).isFalse();
  }

  @Test
  void aHaproxyThatServesOthersTooIsNotTheApisAlone() {
    assertThat(new HaproxyConfig(OWN).isOnlyOfTheApi(TWO)).isFalse();
    assertThat(new HaproxyConfig(LOCAL).isOnlyOfTheApi(TWO)).isTrue();
    assertThat(new HaproxyConfig("listen web\n server a 10.0.0.1:80\n").isOfTheApi(TWO)).isFalse();
  }
}
