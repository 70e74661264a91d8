package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A worker gets a new OS under its old name and address, on hosts whose sshd prohibits forwarding.
@Story(minutes = 4, covers = "NodeDiagnosis|Rejoin|NodeHealth|/node-health.sh|Dialer")
class ReinstalledIT {
  private static final String INVENTORY = "examples/2-add-worker.ini";
  private static final String WORKER = "k8s-node6";

  @TempDir Path state;

  @Test
  void statusNamesTheCauseAndApplyRejoinsTheHost(Lab lab) {
    lab.anew();
    lab.blank(WORKER);
    Kubegraft kubegraft = new Kubegraft(lab, state);
    kubegraft.apply(0, "-i", INVENTORY);
    lab.replace(WORKER);
    for (String host : List.of(Lab.CONTROL_PLANE, "k8s-node4", "k8s-node5", WORKER)) {
      lab.must(
          host, "sed -i '1i DisableForwarding yes' /etc/ssh/sshd_config; systemctl restart ssh");
    }
    Lab.until(
        "the node is NotReady", Duration.ofMinutes(3), () -> lab.ready(WORKER).equals("Unknown"));
    assertThat(kubegraft.run("status", "--timeout-factor", "4", "-i", INVENTORY).oneLine())
        .contains("it was reinstalled or reset", "kubegraft apply -i " + INVENTORY);
    assertThat(kubegraft.apply(0, "-i", INVENTORY).oneLine()).contains(WORKER + ": reinstalled");
    lab.assertInService(WORKER);
    lab.must(Lab.CONTROL_PLANE, "journalctl -o cat | grep 'refused local port forward'");
  }
}
