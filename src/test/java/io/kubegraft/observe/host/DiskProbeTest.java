package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.observe.call.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// disk.sh, run for real against files as Kubespray leaves them.
class DiskProbeTest {
  @TempDir private Path root;
  @TempDir private Path keys;

  @BeforeEach
  void opensslIsHere() {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"sh", "bash", "dash"})
  void whatFollowsFromTheControlPlanesAndMembersIsReadAndNoKey(String shell) throws IOException {
    assumeTrue(LocalHost.has(shell));
    OpenSsl openssl = new OpenSsl(keys);
    openssl.ca();
    openssl.rsaKey("own");
    openssl.certificate("own");
    file(
        "etc/nginx/nginx.conf",
        """
        stream {
          upstream kube_apiserver {
            least_conn;
            server 10.200.70.11:6443;
            server 10.200.70.12:6443 max_fails=3;
            }
          server {
            listen        127.0.0.1:6443;
            proxy_pass    kube_apiserver;
          }
        }
        """);
    file(
        "etc/kubernetes/kubelet.conf",
        "clusters:\n- cluster:\n    server: https://localhost:6443\n  name: c\n");
    file(
        "etc/etcd.env",
        """
        ETCD_INITIAL_CLUSTER_STATE=existing
        ETCD_INITIAL_CLUSTER=etcd1=https://10.200.70.11:2380,etcd2=https://10.200.70.12:2380
        """);
    file(
        "var/lib/kubelet/pki/kubelet-client-current.pem",
        openssl.text("own.crt") + openssl.text("own.key"));
    file("etc/ssl/etcd/ssl/member-k8s-node1.pem", openssl.text("own.crt"));
    file("etc/ssl/etcd/ssl/member-k8s-node1-key.pem", openssl.text("own.key"));
    LocalHost host = new LocalHost(shell, "-s").rooted(root);

    OnHost found = DiskProbe.read(host);

    assertThat(found)
        .isInstanceOfSatisfying(
            OnHost.Files.class,
            files -> {
              assertThat(files.upstreams())
                  .containsExactly("10.200.70.11:6443", "10.200.70.12:6443");
              assertThat(files.kubeconfigs().values()).containsExactly("https://localhost:6443");
              assertThat(files.etcdPeers())
                  .isEqualTo(
                      Map.of(
                          "etcd1", "https://10.200.70.11:2380",
                          "etcd2", "https://10.200.70.12:2380"));
              assertThat(files.certificateEnds().keySet())
                  .extracting(path -> path.replace(root.toString(), ""))
                  .containsExactlyInAnyOrder(
                      "/var/lib/kubelet/pki/kubelet-client-current.pem",
                      "/etc/ssl/etcd/ssl/member-k8s-node1.pem");
            });
  }

  @Test
  void aLocalHaproxyIsToldApart() throws IOException {
    file("etc/kubernetes/manifests/haproxy.yml", "");
    file(
        "etc/haproxy/haproxy.cfg",
        """
        backend kube_api_backend
          server k8s-node1 10.200.70.11:6443 check check-ssl verify none
          server k8s-node2 10.200.70.12:6443 check check-ssl verify none
        """);

    assertThat(DiskProbe.read(new LocalHost("sh", "-s").rooted(root)))
        .isInstanceOfSatisfying(
            OnHost.Files.class,
            files -> {
              assertThat(files.haproxy()).isTrue();
              assertThat(files.upstreams())
                  .containsExactly("10.200.70.11:6443", "10.200.70.12:6443");
            });
  }

  @Test
  void whatMovesAVirtualAddressIsSeenAndNoPassword() throws IOException {
    file("etc/kubernetes/manifests/keepalived.yaml", "");
    file("etc/kubernetes/admin.conf", "    server: https://localhost:8443\n");
    file("etc/keepalived/keepalived.conf", "include conf.d/*.conf\n");
    file(
        "etc/keepalived/conf.d/api.conf",
        """
        vrrp_instance VI_1 {
          unicast_src_ip 10.200.70.11
          authentication {
            auth_pass secret
          }
          unicast_peer { # the others
            10.200.70.12
            ! 10.200.70.19
            10.200.70.13
          }
          virtual_ipaddress {
            10.200.70.10/24 dev eth0
          }
        }
        """);
    file(
        "etc/kubernetes/manifests/kube-vip.yaml",
        """
        env:
        - name: vip_interface
          value: eth0
        - name: address
          value: "10.200.70.20"
        """);

    assertThat(DiskProbe.read(new LocalHost("sh", "-s").rooted(root)))
        .isInstanceOfSatisfying(
            OnHost.Files.class,
            files -> {
              ApiFront front = files.front();
              assertThat(front.parts()).isEqualTo(Set.of("keepalived", "kube-vip"));
              assertThat(front.instances())
                  .containsExactly(
                      new ApiFront.Vrrp(
                          "VI_1",
                          Optional.empty(),
                          List.of("10.200.70.10"),
                          Optional.of(List.of("10.200.70.12", "10.200.70.13")),
                          Optional.of("10.200.70.11")));
              assertThat(front.kubeVip()).containsExactly("10.200.70.20");
              assertThat(front.names().get("localhost")).contains("127.0.0.1");
              assertThat(front.toString()).doesNotContain("secret");
            });
  }

  @Test
  void aHostWithNothingOfItHasNothing() {
    assertThat(DiskProbe.read(new LocalHost("sh", "-s").rooted(root)))
        .isEqualTo(new OnHost.Files(java.util.List.of(), Map.of(), Map.of(), Map.of()));
  }

  @Test
  void aServiceThatIsStoppedOrDoesNotStartAtBootIsSeen() throws IOException {
    file("etc/kubernetes/kubelet.conf", "");
    file("etc/etcd.env", "");
    LocalHost host =
        new LocalHost("sh", "-s")
            .rooted(root)
            .editing(script ->
                """
                systemctl() {
                  case "$*" in
                    "is-active kubelet.service") echo inactive; return 3 ;;
                    "is-enabled kubelet.service") echo enabled ;;
                    "is-active etcd.service") echo active ;;
                    *) echo disabled; return 1 ;;
                  esac
                }
                """
                    + script);

    assertThat(DiskProbe.read(host))
        .isInstanceOfSatisfying(
            OnHost.Files.class,
            files ->
                assertThat(files.services())
                    .containsExactly(
                        new Derived.Service("kubelet.service", false, true),
                        new Derived.Service("etcd.service", true, false)));
  }

  @Test
  void anAnswerThatBreaksOffIsNoAnswer() {
    assertThat(DiskProbe.parse(new LocalHost("sh", "-s"), "upstream 10.200.70.11:6443\n"))
        .isInstanceOf(OnHost.NotSeen.class);
  }

  private void file(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
