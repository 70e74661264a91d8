package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.remote.Script;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real scripts, with package managers of the test's own.
class PackageProbeTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  @TempDir private Path folder;
  private RootedHost host;

  @BeforeEach
  void aHostOfDebian() {
    host = new RootedHost("k8s-node6", folder);
    host.tool(
        "dpkg-query",
        """
        if [ "$1" = -S ]; then
          shift
          for f; do
            case $f in */crictl) ;; *) echo "${f##*/}: $f" ;; esac
          done
          exit 1
        fi
        case "$1 $*" in
          "-W "*Status*" kubelet") printf 'installed 1.35.4-1.1' ;;
          "-W "*Status*) exit 1 ;;
          "-W "*) printf '1.35.4-1.1' ;;
          *) exit 1 ;;
        esac
        """);
    host.tool("apt-mark", "[ \"$1\" = showhold ] && echo kubelet\n");
    host.tool(
        "apt-cache",
        """
        [ "$*" = "madison kubeadm" ] || exit 0
        echo "   kubeadm | 1.35.5-1.1 | file:/srv/packages ./ Packages"
        echo "   kubeadm | 1.35.4-1.1 | file:/srv/packages ./ Packages"
        """);
  }

  @Test
  void programsAreToldWithTheirPackagesVersionsAndWhetherTheseAreHeld() {
    for (String name : new String[] {"kubelet", "kubeadm", "crictl"}) {
      host.file("/usr/local/bin/" + name, "");
    }
    String script =
        Script.of("test", "observe/host/owners.sh").text()
            + """
            owned=$(printf '%s\\n' /usr/local/bin/kubelet /usr/local/bin/kubeadm /usr/local/bin/crictl | owners)
            echo "$owned" | versions
            echo "$owned"
            """;

    assertThat(host.must(script, LIMIT).lines())
        .containsExactly(
            "owned kubeadm 1.35.4-1.1 free",
            "owned kubelet 1.35.4-1.1 held",
            "owns kubelet /usr/local/bin/kubelet",
            "owns kubeadm /usr/local/bin/kubeadm");
  }

  @Test
  void whatIsInstalledOrKnownInJustThatVersionCanBeHad() {
    assertThat(
            PackageProbe.available(
                host,
                Set.of(
                    "kubelet=1.35.4-1.1",
                    "kubeadm=1.35.4-1.1",
                    "kubeadm=1.35.3-1.1",
                    "cri-tools=1.34.0-1.1")))
        .containsExactlyInAnyOrder("kubelet=1.35.4-1.1", "kubeadm=1.35.4-1.1");
  }
}
