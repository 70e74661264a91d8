package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Workers that a site has added things to, and a new host without a name whose packages lie behind
/// a proxy: what its siblings have, it gets, or the plan names it.
@Story(
    minutes = 2,
    covers =
        "Sibling|/site.sh|/contents.sh|Brought|DeferredPackages|ContentsProbe|SiteLines"
            + "|KeptLines|Fingerprint")
class SiblingsIT {
  private static final String NODE = "k8s-node6";
  private static final String PASSWORD = "pr0xy-pa55";

  private static final String PACKAGES =
      """
      set -e
      mkdir -p /srv/repo && cd /srv/repo
      for name in ipvsadm xfsprogs site-agent; do
        mkdir -p $name/DEBIAN
        printf 'Package: %s\\nVersion: 1\\nArchitecture: all\\nMaintainer: lab\\nDescription: empty\\n' \\
          $name >$name/DEBIAN/control
        [ $name != ipvsadm ] || printf '#!/bin/sh\\necho $$ >/run/hanging; while [ -e /run/hang ]; do sleep 1; done\\n' |
          install /dev/stdin $name/DEBIAN/postinst
        dpkg-deb -b $name $name.deb
      done
      """;

  private static final String OF_THE_SITE =
      """
      dpkg -i ipvsadm.deb xfsprogs.deb
      echo 'level: 3' >/etc/agent.conf
      echo "name: $(hostname)" >/etc/agent-id.conf
      echo net.ipv4.tcp_keepalive_time=600 >/etc/sysctl.d/50-site.conf
      echo '10.200.70.99 files.example.org' >>/etc/hosts
      install /bin/true /usr/sbin/mount.nfs
      printf '[Service]\\nExecStart=/bin/true\\n[Install]\\nWantedBy=multi-user.target\\n' \\
        >/etc/systemd/system/agent.service
      systemctl enable agent
      """;

  /// The repository has no xfsprogs, and its name leads nowhere: only the proxy finds it.
  private static final String BEHIND_A_PROXY =
      """
      for name in ipvsadm site-agent; do
        cat $name/DEBIAN/control
        printf 'Filename: %s\\nSize: %s\\nSHA256: %s\\n\\n' $name.deb "$(stat -c %s $name.deb)" \\
          "$(sha256sum <$name.deb | cut -d ' ' -f 1)"
      done >Packages
      cat >proxy <<'END'
      read -r _ url _
      status='407 Who' file=/dev/null
      while read -r line && [ ${#line} -gt 1 ]; do
        case $line in Proxy-Authorization:*"$1"*) status='404 No' ;; esac
      done
      if [ "$status" = '404 No' ] && [ -f "/srv/repo/${url##*/}" ]; then
        status='200 OK' file=/srv/repo/${url##*/}
      fi
      printf 'HTTP/1.0 %s\\r\\nContent-Length: %s\\r\\nConnection: close\\r\\n\\r\\n' "$status" "$(wc -c <"$file")"
      cat "$file"
      END
      systemd-run systemd-socket-activate -l 127.0.0.1:3128 --inetd -a \\
        /bin/sh /srv/repo/proxy "$(printf joe:PASSWORD | base64)"
      echo 'Acquire::http::Pipeline-Depth 0;' >/etc/apt/apt.conf.d/one-by-one
      echo 'deb [trusted=yes] http://packages.invalid/ ./' >/etc/apt/sources.list
      hostnamectl set-hostname localhost.localdomain
      """
          .replace("PASSWORD", PASSWORD);

  @TempDir Path state;
  @TempDir Path folder;

  @AfterEach
  void others(Lab lab) {
    lab.resetAfterwards();
  }

  @Test
  void aNewWorkerGetsWhatCanBeBroughtAndTheRestIsNamed(Lab lab) {
    lab.blank(NODE);
    List.of("k8s-node4", "k8s-node5").forEach(host -> lab.must(host, PACKAGES + OF_THE_SITE));
    lab.must("k8s-node4", "touch /etc/only-on-the-donor");
    lab.must(NODE, PACKAGES + BEHIND_A_PROXY);
    String inventory = LabInventories.write(folder, NODE).toString();
    LocalProgram.write(
        folder.resolve("vars.yml"),
        """
        http_proxy: http://joe:%s@127.0.0.1:3128
        kubegraft_extra_packages: [site-agent]
        additional_sysctl:
          - { name: net.ipv4.tcp_fin_timeout, value: 17 }
        """
            .formatted(PASSWORD));
    String vars = "@" + folder.resolve("vars.yml");
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String before = lab.must(NODE, "cat /etc/sysctl.conf; ls /etc/sysctl.d");

    JsonNode plan =
        Kubegraft.json(kubegraft.run("plan", "-o", "json", "-i", inventory, "-e", vars).out());
    assertThat(plan.path("notes")).as("%s", plan).hasSize(1);
    assertThat(plan.path("notes").toString())
        .contains(
            "k8s-node4 and k8s-node5 both have: files: /etc/agent-id.conf (has its host's name or"
                + " address), /etc/agent.conf, /etc/sysctl.d/50-site.conf,",
            "net.ipv4.tcp_keepalive_time=600",
            "enabled units: agent.service;",
            "mount helpers: mount.nfs;",
            "10.200.70.99 files.example.org")
        .doesNotContain("only-on-the-donor");

    anInstallBesideTheCopiesIsKilledAndThenFails(
        lab, kubegraft, "apply", "--yes", "-i", inventory, "-e", vars);
    Kubegraft.Watched apply = kubegraft.apply(0, "-i", inventory, "-e", vars);
    assertThat(apply.said()).containsPattern("Not installed: +k8s-node6: xfsprogs");
    assertThat(
            apply.said()
                + LocalProgram.run(List.of("grep", "-r", PASSWORD, state.toString())).out())
        .doesNotContain(PASSWORD);
    assertThat(
            lab.must(NODE, "grep -rls " + PASSWORD + " /etc /var/log/apt /var/lib/kubegraft; true"))
        .isEmpty();

    lab.off(NODE);
    lab.on(NODE);
    assertThat(
            lab.must(
                NODE,
                "hostname; sysctl -n net.ipv4.tcp_fin_timeout;"
                    + " dpkg-query -Wf '${Package}\\n' ipvsadm site-agent"))
        .isEqualTo("k8s-node6\n17\nipvsadm\nsite-agent\n");
    JsonNode siblings =
        Kubegraft.json(kubegraft.run("status", "--deep", "-o", "json", "-i", inventory).out())
            .path("siblings");
    assertThat(siblings.path(NODE).findValuesAsText("name"))
        .contains("/etc/agent.conf", "mount.nfs", "xfsprogs");
    assertThat(siblings.at("/k8s-node5/lacks")).as("%s", siblings).isEmpty();

    LocalProgram.Ended removed = kubegraft.run("remove", NODE, "--yes", "-i", inventory);
    assertThat(removed.exit()).as("%s", removed).isZero();
    assertThat(lab.must(NODE, "cat /etc/sysctl.conf; ls /etc/sysctl.d")).isEqualTo(before);
  }

  /// The package's script hangs while there is a flag file. In the second run, the copies finish
  /// before it is killed.
  private static void anInstallBesideTheCopiesIsKilledAndThenFails(
      Lab lab, Kubegraft kubegraft, String... apply) {
    lab.must(NODE, "touch /run/hang");
    LocalProgram.Running killed = kubegraft.start(apply);
    awaitHangingInstall(lab);
    killed.signal("KILL");
    killed.await();
    lab.sh(NODE, "kill $(cat /run/hanging); rm /run/hanging");

    LocalProgram.Running failing = kubegraft.start(apply);
    awaitHangingInstall(lab);
    kubegraft.awaitEvent(failing, "step-done", "images", "");
    kubegraft.awaitEvent(failing, "step-done", "node-programs", "");
    lab.must(
        NODE,
        "kill -KILL -$(ps -o pgid= -p $(pgrep -ox 'apt-get|dpkg') | tr -d ' '); rm /run/hang");

    assertThat(failing.await().exit()).as("%s", failing.said()).isEqualTo(6);
    assertThat(lab.nodes()).doesNotContain(NODE);
  }

  private static void awaitHangingInstall(Lab lab) {
    Lab.until(
        "the package's script",
        Duration.ofMinutes(3),
        () -> lab.sh(NODE, "test -s /run/hanging").exit() == 0);
  }
}
