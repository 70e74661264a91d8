package io.kubegraft.operation.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.WayToApi;
import io.kubegraft.cluster.host.WayToApi.Proxied;
import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WayToApiTest {
  private static final String TEMPLATE = "/etc/cloud/templates/hosts.redhat.tmpl";

  private RootedHost host;

  @BeforeEach
  void aNode(@TempDir Path folder) {
    host = new RootedHost("k8s-node4", folder);
    host.tool("systemctl", "echo MainPID=7\n");
    host.file("/var/log/pods/kube-system_kube-proxy-x_00000008-7c1e-4b0a-9d55-0123456789ab/f", "");
    host.workload(8, "/usr/local/bin/kube-proxy");
    host.file("/etc/hosts", "10.0.0.9 api.local\n");
    host.file("/etc/os-release", "ID=rocky\nID_LIKE=\"rhel centos fedora\"\n");
    host.file(TEMPLATE, "127.0.0.1 localhost\n");
  }

  private WayToApi way() {
    return SetEndpoint.way(host, "api.local");
  }

  @Test
  void aProxyForHttpAloneAndATemplateThatIsNotUsedAreNothing() {
    host.file("/proc/7/environ", "HTTP_PROXY=http://p\0HTTPS_PROXY=\0");
    host.file("/etc/cloud/cloud.cfg", "#manage_etc_hosts: true\nmanage_etc_hosts: localhost\n");

    assertThat(way()).isEqualTo(new WayToApi(List.of(), Optional.empty()));
  }

  @Test
  void theExceptionsInCapitalsWinUnlessTheyAreEmpty() {
    host.file("/proc/7/environ", "https_proxy=http://u:secret@p\0no_proxy=a\0NO_PROXY=b\0");
    host.file("/proc/8/environ", "HTTPS_PROXY=http://p\0NO_PROXY=\0no_proxy=a, c\0");

    assertThat(way().proxied())
        .containsExactly(
            new Proxied("kubelet", "NO_PROXY", "b"), new Proxied("kube-proxy", "no_proxy", "a, c"));
  }

  @Test
  void aWorkloadThatCallsItselfKubeProxyIsNone() {
    host.workload(9, "kube-proxy");
    host.file("/proc/9/environ", "HTTPS_PROXY=http://p\0");

    assertThat(way().proxied()).isEmpty();
  }

  @Test
  void aLineThatOnlyEtcHostsHasIsForgottenWhileCloudInitWritesThatFile() {
    host.file("/var/lib/cloud/instance/cloud-config.txt", "manage_etc_hosts: true\n");
    assertThat(way().forgets()).contains(TEMPLATE);

    host.file(TEMPLATE, "10.0.0.1 api.local\n");
    assertThat(way().forgets()).contains(TEMPLATE);

    host.file("/etc/cloud/cloud-init.disabled", "");
    assertThat(way().forgets()).isEmpty();
  }

  @Test
  void aLineOfTheTemplateIsNotForgotten() {
    host.file("/etc/cloud/cloud.cfg.d/99.cfg", "manage_etc_hosts: True\n");
    host.file(TEMPLATE, "10.0.0.9 lb api.local\n");

    assertThat(way().forgets()).isEmpty();
  }
}
