package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.graft.step.ProxyVariables;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.plan.step.Action.InstallPackages;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The real apt and dpkg, with a scratch folder as their root.
@Tag("integration")
class AptTest {
  /// A script of a package kills dpkg if a file `cut-PACKAGE-SCRIPT` is there.
  private static final String REPOSITORY =
      """
      set -e
      mkdir -p etc/apt/apt.conf.d etc/apt/preferences.d var/lib/dpkg/updates var/lib/dpkg/info \\
        var/lib/apt/lists/partial var/cache/apt/archives/partial var/log/apt repo
      : >var/lib/dpkg/status
      echo "deb [trusted=yes] file:$PWD/repo ./" >etc/apt/sources.list
      printf 'Dir "%s"; Dir::State::status "%s/var/lib/dpkg/status";\\n' "$PWD" "$PWD" >apt.conf
      printf '%s\\n' "log $PWD/log" force-script-chrootless force-not-root force-bad-path \\
        refuse-confold refuse-confdef >.dpkg.cfg
      package() {
        from=src/$1$2 deb=repo/$1$2.deb
        mkdir -p $from/DEBIAN $from/etc
        echo packaged >$from/etc/$1.conf
        echo /etc/$1.conf >$from/DEBIAN/conffiles
        printf "Package: $1\\nVersion: $2\\nArchitecture: all\\nMaintainer: test\\nDescription: $1\\n${3:+$3\\n}" >$from/DEBIAN/control
        for script in preinst postinst; do
          printf '#!/bin/sh\\nif rm %s 2>/dev/null; then kill -KILL $PPID; fi\\n' "$PWD/cut-$1-$script" >$from/DEBIAN/$script
        done
        chmod 755 $from/DEBIAN $from/DEBIAN/p*
        dpkg-deb -Znone -b $from $deb
        cat $from/DEBIAN/control >>repo/Packages
        printf 'Filename: ./%s\\nSize: %s\\nSHA256: %.64s\\n\\n' $1$2.deb $(wc -c <$deb) "$(sha256sum $deb)" >>repo/Packages
      }
      package library 0
      : >repo/Packages
      package library 1
      for version in 1 2; do
        package runtime $version
        package kubelet $version 'Depends: library'
      done
      """;

  @TempDir private Path root;
  private LocalHost host;

  @BeforeEach
  void repository() {
    assumeTrue(LocalHost.has("apt-get"), "apt is not on this machine");
    String inRoot =
        "cd '" + root + "' || exit; export HOME=$PWD DPKG_ROOT=$PWD APT_CONFIG=$PWD/apt.conf\n";
    host = new LocalHost("sh").editing(script -> inRoot + "{\n" + script + "\n} </dev/null");
    assumeTrue(sh("dpkg-query -W 2>/dev/null || :").isEmpty(), "this dpkg does not know DPKG_ROOT");
    sh(REPOSITORY);
  }

  private String sh(String script) {
    return host.must(script, Duration.ofMinutes(1));
  }

  private void install(String version) {
    InstallPackages wanted =
        new InstallPackages(Map.of("kubelet", version, "runtime", version), List.of("kubelet"));
    PackageInstall install = new PackageInstall(host, wanted, ProxyVariables.NONE);
    install.act((_, _, _) -> {});
    install.verify((_, _, _) -> {});
  }

  private void cutOff(String moment, String version) {
    sh("touch cut-" + moment);
    assertThatThrownBy(() -> install(version)).isInstanceOf(StepException.class);
    assertThat(sh("dpkg-query -W -f '${Status} '")).contains(" half-");
  }

  private void assertInstalls(String version) {
    install(version);
    assertThat(sh("dpkg-query -W -f '${Package} ${Version} ${Status}\\n'").lines())
        .containsExactly(
            "kubelet " + version + " hold ok installed",
            "library 1 install ok installed",
            "runtime " + version + " install ok installed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"runtime-preinst", "library-preinst", "kubelet-preinst", "library-postinst"})
  void anInstallationThatWasCutOffIsFinished(String moment) {
    cutOff(moment, "1");

    assertInstalls("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"runtime-preinst", "kubelet-preinst"})
  void aChangeOfVersionThatWasCutOffIsFinished(String moment) {
    install("2");
    cutOff(moment, "1");

    assertInstalls("1");
  }

  @Test
  void theVersionThatIsWantedNowWinsOverTheOneThatWasCutOff() {
    cutOff("runtime-preinst", "1");

    assertInstalls("2");
  }

  @Test
  void anUnpackedPackageGetsWhatItDependsOn() {
    sh("dpkg --unpack repo/kubelet1.deb");

    assertInstalls("1");
  }

  @Test
  void anUpgradeThatWasCutOffIsFinishedThoughTheOldVersionIsGone() {
    sh("dpkg -i repo/library0.deb && touch cut-library-preinst && ! dpkg -i repo/library1.deb");

    assertInstalls("1");
  }

  @Test
  void aBrokenPackageThatSomebodyHoldsIsNamed() {
    cutOff("runtime-preinst", "1");
    sh("dpkg --configure -a; echo runtime hold | dpkg --set-selections");

    assertThatThrownBy(() -> install("1")).hasMessageEndingWith("has not installed runtime");
  }

  @Test
  void needrestartIsToldToRestartNothing() {
    sh("echo 'DPkg::Post-Invoke { \"printenv NEEDRESTART_SUSPEND >$HOME/told\"; };' >>apt.conf");

    install("1");

    assertThat(root.resolve("told")).hasContent("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "force-confnew"})
  void aConfigurationFileThatAnEarlierRunCopiedStays(String setting) {
    sh("echo " + setting + " >>.dpkg.cfg");
    sh("echo copied | tee etc/runtime.conf >etc/kubelet.conf; dpkg --unpack repo/runtime1.deb");

    assertInstalls("1");
    assertThat(sh("cat etc/runtime.conf etc/kubelet.conf")).isEqualTo("copied\ncopied\n");
  }
}
