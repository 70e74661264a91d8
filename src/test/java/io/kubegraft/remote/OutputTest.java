package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutputTest {
  private static final String SECRET = "client-key-data: LS0tLS1CRUdJTg==";

  @Test
  void what_a_failed_script_printed_on_standard_output_is_in_no_message() {
    for (String stderr : new String[] {"", " \n", "no space left\n"}) {
      Output output = new Output("cat admin.conf", 1, SECRET, stderr);

      assertThat(output.tail()).isEqualTo(stderr.strip());
      assertThat(output.failure("node1"))
          .hasMessageStartingWith("node1: `cat admin.conf` exited with status 1")
          .hasMessageEndingWith(stderr.isBlank() ? "status 1" : "status 1:\nno space left")
          .hasMessageNotContaining("client-key-data");
    }
  }
}
