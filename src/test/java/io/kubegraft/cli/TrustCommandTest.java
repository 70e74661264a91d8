package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cli.host.TrustCommand;
import io.kubegraft.session.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrustCommandTest {
  @ParameterizedTest
  @CsvSource({
    "id_ed25519.pub, true",
    "id_ecdsa_sk.pub, true",
    "id_work-cert.example.pub, true",
    "id_ed25519-cert.pub, false",
    "id_rsa-cert.pub, false",
    "id_ed25519, false",
    "known_hosts, false"
  })
  void aCertificateIsNeverTakenForAPublicKey(String name, boolean isKey) {
    assertThat(TrustCommand.isPublicKey(name)).isEqualTo(isKey);
  }

  @Test
  void aPublicKeyThatIsNotThereIsNamedWithTheReason() {
    Cli trust = Cli.run("trust", "--public-key", "/nowhere/id.pub", "k8s-node6");

    assertThat(trust.exit()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(trust.complaint())
        .contains("/nowhere/id.pub can't be read: there is no such file or directory");
  }
}
