package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.plan.step.Note;
import io.kubegraft.release.ReleaseServer;
import io.kubegraft.release.Sha256;
import io.kubegraft.release.StoredCompanion;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The real Ansible takes the plan's lines, in a role that finds and checks its files by the same
/// variables as Kubespray, with tables that know none of the new versions.
@Timeout(300)
class KubesprayLinesTest {
  private static final String DEFAULTS =
      """
      image_arch: amd64
      releases: releases/download
      etcd_download_url: "{{ site }}/etcd-io/etcd/{{ releases }}/v{{ etcd_version }}/etcd-v{{ etcd_version }}-linux-amd64.tar.gz"
      containerd_download_url: "{{ site }}/containerd/containerd/{{ releases }}/v{{ containerd_version }}/containerd-{{ containerd_version }}-linux-amd64.tar.gz"
      runc_download_url: "{{ site }}/opencontainers/runc/{{ releases }}/v{{ runc_version }}/runc.amd64"
      """;

  private static final String TABLES =
      """
      kubelet_checksums: {amd64: {1.36.0: old}}
      kubeadm_checksums: {amd64: {1.36.0: old}}
      kubectl_checksums: {amd64: {1.36.0: old}}
      """;

  private static final String TASKS =
      """
      - assert: {that: "kube_version in item[image_arch]"}
        loop: ["{{ kubelet_checksums }}", "{{ kubeadm_checksums }}", "{{ kubectl_checksums }}"]
      - get_url: {url: "{{ item.0 }}", checksum: "{{ item.1 }}", dest: "{{ playbook_dir }}/got/", use_proxy: false}
        loop:
        - ["{{ etcd_download_url }}", "{{ etcd_binary_checksum }}"]
        - ["{{ containerd_download_url }}", "{{ containerd_archive_checksum }}"]
        - ["{{ runc_download_url }}", "{{ runc_binary_checksum }}"]
      """;

  @TempDir private Path folder;

  private void write(String name, String text) throws Exception {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  private static List<String> lines(Plan plan, String about) {
    return plan.notes().stream()
        .filter(note -> note.sentence().contains(about))
        .map(Note::lines)
        .findFirst()
        .orElseThrow();
  }

  /// runc is the site's own file, whose content is its path; the archives are from a node.
  private static StoredCompanion asFetched(StoredCompanion it) {
    byte[] runc =
        "/opencontainers/runc/releases/download/v1.4.3/runc.amd64".getBytes(StandardCharsets.UTF_8);
    return new StoredCompanion(
        it.file(),
        it.architecture(),
        it.path(),
        Sha256.parse(ReleaseServer.sha256(runc)).orElseThrow(),
        it.size(),
        it.image(),
        it.file().fileName().endsWith(".gz"));
  }

  @Tag("integration")
  @Test
  void withThemAnsibleDownloadsVersionsThatItsTablesLack() throws Exception {
    assumeTrue(LocalHost.has("ansible-playbook"), "no Ansible on this machine");
    UpgradeWorld world = new UpgradeWorld("v1.35.4").has("v1.36.3").withOldCompanions();
    world.companions.replaceAll(KubesprayLinesTest::asFetched);
    Plan plan = world.plan("1.36");
    write("inventory/group_vars/all.yml", String.join("\n", lines(plan, "for the group all")));
    write("inventory/hosts.ini", "here ansible_connection=local");
    write("roles/get/defaults/main.yml", DEFAULTS);
    write("roles/get/vars/main.yml", TABLES);
    write("roles/get/tasks/main.yml", TASKS);
    write("play.yml", "[{hosts: all, gather_facts: false, roles: [get]}]");

    try (ReleaseServer site = new ReleaseServer()) {
      site.publishCompanions("amd64");
      String command =
          "mkdir got && HOME=$PWD LC_ALL=C.UTF-8 ANSIBLE_REMOTE_TEMP=$PWD/tmp ansible-playbook"
              + " -i inventory/hosts.ini play.yml -e site=%s %s </dev/null >said 2>&1"
                  .formatted(site.url(), lines(plan, "pass this to ansible-playbook").getFirst());
      int exit =
          new ProcessBuilder("sh", "-c", command).directory(folder.toFile()).start().waitFor();

      assertThat(exit).as(Files.readString(folder.resolve("said"))).isZero();
    }
    assertThat(folder.resolve("got").toFile().list())
        .containsExactlyInAnyOrder(
            "etcd-v3.6.16-linux-amd64.tar.gz", "containerd-2.3.8-linux-amd64.tar.gz", "runc.amd64");
  }
}
