package io.kubegraft.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the inventory says of a host's operating system.
final class HostSetupTest {
  @TempDir private Path directory = Path.of("");

  private HostSpec worker(String hostVars) throws IOException {
    Files.createDirectories(directory.resolve("host_vars"));
    Files.writeString(directory.resolve("host_vars/w1.yml"), hostVars);
    Path file =
        Files.writeString(
            directory.resolve("hosts.ini"), "[kube_control_plane]\nm1\n[kube_node]\nw1\n");
    return ClusterSpec.of(InventoryReader.read(List.of(file), List.of())).host("w1").orElseThrow();
  }

  @Test
  void withoutVariablesKubespraysDefaultsCount() throws IOException {
    assertThat(worker("a: b\n").setup()).isEqualTo(HostSetup.DEFAULT);
  }

  @Test
  void kernelSettingsAreReadAsAnsiblesModuleReadsThem() throws IOException {
    HostSetup setup =
        worker(
                """
                pids: 131072
                additional_sysctl:
                  - { name: kernel.pid_max, value: "{{ pids }}" }
                  - name: net.ipv4.tcp_rmem
                    value: "4096\\t87380  6291456"
                  - { name: net/ipv4/ip_nonlocal_bind, value: yes }
                """)
            .setup();

    assertThat(setup.sysctls())
        .isEqualTo(
            Map.of(
                "kernel.pid_max", Optional.of("131072"),
                "net.ipv4.tcp_rmem", Optional.of("4096 87380 6291456"),
                "net.ipv4.ip_nonlocal_bind", Optional.of("1")));
    assertThat(setup.unusable()).isEmpty();
  }

  @Test
  void whatOfKubespraysCannotBeUsedStopsNothingAndIsNamed() throws IOException {
    HostSetup setup =
        worker(
                """
                additional_sysctl:
                  - { name: vm.min_free_kbytes, value: "{{ ansible_memtotal_mb * 10 }}" }
                  - { name: vm.max_map_count, value: 262144 }
                  - { name: "net.ipv4.conf.*.rp_filter", value: 0 }
                  - vm.swappiness=1
                http_proxy: "{{ lookup('env', 'http_proxy') }}"
                """)
            .setup();

    assertThat(setup.sysctls())
        .isEqualTo(
            Map.of(
                "vm.min_free_kbytes", Optional.empty(), "vm.max_map_count", Optional.of("262144")));
    assertThat(String.join("\n", setup.unusable()))
        .contains("w1.yml:1", "`net.ipv4.conf.*.rp_filter`", "an entry is not", "http_proxy (");
  }

  @Test
  void furtherPackagesAreAListOfNames() throws IOException {
    assertThat(worker("kubegraft_extra_packages: [open-iscsi, g++, g++]\n").setup().packages())
        .containsExactly("g++", "open-iscsi");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nfs-common",
        "{a: b}",
        "[-y]",
        "[openssh-server-]",
        "['a b']",
        "['a=1.0']",
        "[./a.deb]",
        "[a.rpm]",
        "['lib*']",
        "['']",
        "[[a]]",
        "[7]",
        "[~]"
      })
  void anythingElseGetsItsPlaceAndTheRightForm(String value) {
    assertThatThrownBy(() -> worker("kubegraft_extra_packages: " + value + "\n"))
        .hasMessageContainingAll("w1.yml:1", "kubegraft_extra_packages of w1")
        .isInstanceOfSatisfying(
            InventoryException.class, e -> assertThat(e.mend()).contains("[nfs-common"));
  }

  @Test
  void theProxyIsForBothSchemesUnlessPackagesAreToGoWithout() throws IOException {
    String proxy = "http_proxy: http://proxy:3128\nno_proxy: a\nadditional_no_proxy: b\n";

    assertThat(worker(proxy).setup().proxy().variables())
        .isEqualTo(
            Map.of(
                "http_proxy", "http://proxy:3128",
                "https_proxy", "http://proxy:3128",
                "no_proxy", "a,b"));
    assertThat(worker(proxy + "skip_http_proxy_on_os_packages: true\n").setup().proxy())
        .isEqualTo(PackageProxy.NONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://joe:s3@cret@proxy:3128/", "joe:s3@cret@proxy:3128"})
  void aProxysPasswordIsInNoTextOfTheHost(String address) throws IOException {
    HostSpec host = worker("http_proxy: '" + address + "'\n");

    assertThat(host.setup().proxy().variables()).containsEntry("http_proxy", address);
    assertThat(host.toString()).contains("***@proxy:3128").doesNotContain("cret");
  }
}
