package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.step.ProxyVariables;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.plan.step.Action.InstallPackages;
import io.kubegraft.problem.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The script in a real shell; the package manager is the test's.
class PackageInstallTest {
  private static final InstallPackages CONTAINERD =
      new InstallPackages(Map.of("containerd", "1.6.20~ds1-1+deb12u1"));

  @TempDir private Path folder;

  private PackageInstall on(String installs) throws IOException {
    tool(
        "apt-get",
        "case $*: in *' containerd=1.6.20~ds1-1+deb12u1:') " + installs + " ;; update*) ;; esac");
    tool("dpkg", "exit 0");
    tool(
        "apt-cache",
        "[ \"$*\" = 'madison containerd' ] && echo 'containerd | 1.7.24~ds1-6 | trixie/main'");
    return new PackageInstall(
        new LocalHost("sh").editing(script -> "PATH=" + folder + ":$PATH\n" + script),
        CONTAINERD,
        new ProxyVariables(Map.of("http_proxy", "http://joe:secret@127.0.0.1:1")));
  }

  private void tool(String name, String script) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void whatTheReleaseDoesNotHaveIsToldWithWhatItHasAndWhatToDo() throws IOException {
    PackageInstall install = on("echo \"E: Version '1.6.20' was not found\" >&2; exit 100");

    assertThatThrownBy(() -> install.act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining(
            "k8s-node6: its package manager can't install containerd 1.6.20~ds1-1+deb12u1")
        .hasMessageContaining("was not found")
        .hasMessageContaining("1.7.24~ds1-6 | trixie/main")
        .satisfies(e ->
            assertThat(((StepException) e).next().inWords(Operator.unknown()))
                .contains("add a package repository", "kubegraft plan --donor HOST"));
  }

  @Test
  void thePackageManagerHasTheLoginsProxy() throws IOException {
    assertThat(on("[ \"$https_proxy\" = http://127.0.0.1:3128 ]").act((_, _, _) -> {}))
        .isEqualTo("containerd");
  }

  @Test
  void aptGetsTheInventorysProxyAndNobodyItsPassword() throws IOException {
    PackageInstall install = on("echo \"E: no response from $http_proxy\"; exit 100");

    assertThatThrownBy(() -> install.act((_, _, _) -> {}))
        .hasMessageContaining("no response from http://joe:***@127.0.0.1:1");
  }

  @Test
  void whatCanBeInstalledIsNotLookedForInstead() throws IOException {
    assertThat(on("exit 0").act((_, _, _) -> {})).isEqualTo("containerd");
  }

  @Test
  void aDeadRepositoryStopsNothingThatTheOthersHave() throws IOException {
    PackageInstall install = on("exit 0");
    tool("apt-get", "[ $1 = install ] || { echo 'E: no Release file'; exit 100; }");

    assertThat(install.act((_, _, _) -> {})).isEqualTo("containerd");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          dnf    | case $* in *'--setopt=*.skip_if_unavailable=1'*) ;; *) exit 1 ;; esac
          yum    | case $* in *'--setopt=*.skip_if_unavailable=1'*) ;; *) exit 1 ;; esac
          zypper | exit 106
          """)
  void aDeadRepositoryStopsNoOtherPackageManager(String manager, String script) throws IOException {
    tool(manager, script);
    String alone = "PATH=%s:$PATH\ncommand() { [ \"$2\" = %s ]; }\n".formatted(folder, manager);

    assertThat(
            new PackageInstall(
                    new LocalHost("sh").editing(text -> alone + text),
                    CONTAINERD,
                    ProxyVariables.NONE)
                .act((_, _, _) -> {}))
        .isEqualTo("containerd");
  }

  @Test
  void aHostWithoutVersionlockGetsItBeforeAPackageIsHeld() throws IOException {
    tool(
        "dnf",
        """
        case $* in
          'install -y -q dnf-command(versionlock)') : >"$0.plugin" ;;
          *versionlock*) [ -e "$0.plugin" ] && echo "$*" >"$0.told" ;;
        esac\
        """);
    // Without apt.
    String dnf = "PATH=%s:$PATH\ncommand() { [ \"$2\" = dnf ]; }\n".formatted(folder);

    new PackageInstall(
            new LocalHost("sh").editing(script -> dnf + script),
            new InstallPackages(Map.of("kubelet", "1.35.4"), List.of("kubelet")),
            ProxyVariables.NONE)
        .act((_, _, _) -> {});

    assertThat(folder.resolve("dnf.told")).hasContent("-q versionlock add kubelet");
  }
}
