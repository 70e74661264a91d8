package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The story of care with etcd as a service.
@Story(minutes = 12, covers = "[bB]ackup|Restore|Defrag|Rebuild|plan/store/")
class KubesprayCareIT extends CareStory {
  @Override
  void begin(Lab lab, Kubegraft kubegraft) {
    GrownSnapshot.bootWithSpareHost(lab, kubegraft);
  }

  @Test
  @Order(2)
  void gpgTarAndEtcdutlRestoreABackupAsTheManualSays(Lab lab) {
    lab.programs("etcd-3.6", there.resolve("bin"));
    String manual =
        found(LocalProgram.read(Path.of("docs/guides/backups.md")), "(?s)(?<=```sh\\n).*?(?=```)");
    String script =
        """
        cd "$0"; PATH=$PWD/bin:$PATH; mkdir -m 700 gnupg
        gpg() { command gpg --homedir gnupg --no-autostart --batch --pinentry-mode loopback --passphrase secret "$@"; }
        %s
        etcd --data-dir restored >log 2>&1 &
        trap "kill $!" EXIT
        etcdctl --dial-timeout 30s --command-timeout 30s get --keys-only --prefix /registry/minions/
        sha256sum <opened/hosts/k8s-node2/etc/kubernetes/pki/ca.key
        """
            .formatted(manual);
    assertThat(
            lab.in(
                    Map.of("BACKUP", backUp(lab)),
                    List.of("bash", "-eo", "pipefail", "-c", script, there.toString()))
                .await()
                .mustBeOk())
        .contains(
            "/registry/minions/k8s-node6",
            lab.must("k8s-node1", "sha256sum </etc/kubernetes/pki/ca.key"));
  }

  @Test
  @Order(5)
  void aMemberWithDifferentDataIsAVoterAgain(Lab lab) {
    // In place, while it runs: at a start etcd would notice.
    lab.must(
        "k8s-node3",
        "f=/var/lib/etcd/member/snap/db; for at in $(grep -abo RIGHT-VALUE $f | cut -d : -f 1); do printf WRONG | dd of=$f bs=1 seek=$at conv=notrunc; done");
    rebuild(lab, "k8s-node3", "", "its data differs", false);
  }
}
