package io.kubegraft.graft.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KubeadmOutputTest {
  @Test
  void theReasonStandsBeforeWhatWentWellAndBeforeTheLogs() {
    assertThat(
            KubeadmOutput.reasonFirst(
                """
                [preflight] Running pre-flight checks
                \t[WARNING Hostname]: hostname "k8s-node6" could not be reached
                error execution phase preflight: [preflight] Some fatal errors occurred:
                \t[ERROR Port-10250]: Port 10250 is in use

                To see the stack trace of this error execute with --v=5 or higher
                --- kubelet log:
                error: a line of the kubelet
                """))
        .isEqualTo(
            """
            error execution phase preflight: [preflight] Some fatal errors occurred:
            \t[ERROR Port-10250]: Port 10250 is in use
            --- earlier kubeadm output:
            [preflight] Running pre-flight checks
            \t[WARNING Hostname]: hostname "k8s-node6" could not be reached
            --- kubelet log:
            error: a line of the kubelet\
            """);
  }

  @Test
  void withoutAWordOfErrorTheLastLineIsTheReason() {
    assertThat(KubeadmOutput.reasonFirst("[preflight] Running\nKilled\n"))
        .isEqualTo("Killed\n--- earlier kubeadm output:\n[preflight] Running");
  }

  @Test
  void anEndWithoutAWordIsNothing() {
    assertThat(KubeadmOutput.reasonFirst("\n")).isEmpty();
  }
}
