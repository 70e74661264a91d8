package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Host certificates: whom an authority vouches for is known; a certificate that doesn't fit says
/// nothing, for or against the host.
@Tag("integration")
class HostCertificateTest {
  @TempDir Path folder;

  @Test
  void a_host_is_known_if_a_known_authority_vouches_for_it() throws IOException {
    try (Sshd sshd = start("127.0.0.1")) {
      trustAuthority(sshd, "[127.0.0.1]:*");

      assertThatCode(() -> connect(sshd)).doesNotThrowAnyException();
    }
  }

  @Test
  void an_authority_for_the_host_s_name_counts_on_any_port() throws IOException {
    try (Sshd sshd = start("127.0.0.1")) {
      trustAuthority(sshd, "127.0.0.*");

      assertThatCode(() -> connect(sshd)).doesNotThrowAnyException();
    }
  }

  @Test
  void a_certificate_for_another_host_makes_nobody_known() throws IOException {
    try (Sshd sshd = start("other.example")) {
      trustAuthority(sshd, "*");

      assertThatThrownBy(() -> connect(sshd))
          .satisfies(Told.all("its host key is not known yet", "certificate", "127.0.0.1"));
      assertThat(sshd.logins()).isZero();
    }
  }

  @Test
  void a_host_whose_plain_key_is_known_is_let_in_whatever_its_certificate_says()
      throws IOException {
    for (List<String> certificate :
        List.of(
            List.of("-n", "other.example"),
            List.of("-n", "127.0.0.1", "-V", "20200101:20200102"),
            List.<String>of())) {
      try (Sshd sshd = start(certificate)) {
        String known = Files.readString(sshd.knownHosts());
        trustAuthority(sshd, "*");
        Files.writeString(sshd.knownHosts(), known, StandardOpenOption.APPEND);

        assertThatCode(() -> connect(sshd)).as("%s", certificate).doesNotThrowAnyException();
      }
    }
  }

  /// A certificate for one key, and another key in known_hosts: asked for certificates, the server
  /// shows only the first.
  @Test
  void a_known_key_is_asked_for_where_the_certificate_of_another_does_not_count()
      throws IOException {
    Sshd.keygen(folder.resolve("host_ecdsa"), "ecdsa");
    try (Sshd sshd =
        start(List.of("-n", "other.example"), "HostKey " + folder.resolve("host_ecdsa"))) {
      sshd.know("host_ecdsa");
      String known = Files.readString(sshd.knownHosts());
      trustAuthority(sshd, "*");
      Files.writeString(sshd.knownHosts(), known, StandardOpenOption.APPEND);

      assertThatCode(() -> connect(sshd)).doesNotThrowAnyException();
    }
  }

  @Test
  void a_revoked_key_is_refused_even_with_a_good_certificate() throws IOException {
    try (Sshd sshd = start("127.0.0.1")) {
      trustAuthority(sshd, "*");
      Files.writeString(
          sshd.knownHosts(),
          "@revoked * " + Files.readString(folder.resolve("host_ed25519.pub")),
          StandardOpenOption.APPEND);

      assertThatThrownBy(() -> connect(sshd)).satisfies(Told.all("@revoked"));
      assertThat(sshd.logins()).isZero();
    }
  }

  @Test
  void a_certificate_of_a_revoked_authority_is_refused_even_for_a_known_key() throws IOException {
    try (Sshd sshd = start("127.0.0.1")) {
      String known = Files.readString(sshd.knownHosts());
      trustAuthority(sshd, "*");
      Files.writeString(
          sshd.knownHosts(),
          "@revoked * " + Files.readString(folder.resolve("ca.pub")) + known,
          StandardOpenOption.APPEND);

      assertThatThrownBy(() -> connect(sshd)).satisfies(Told.all("@revoked"));
      assertThat(sshd.logins()).isZero();
    }
  }

  private Sshd start(String principal) throws IOException {
    return start(List.of("-n", principal));
  }

  private Sshd start(List<String> certificate, String... options) throws IOException {
    Sshd.keygen(folder.resolve("ca"), "ed25519");
    Sshd.keygen(folder.resolve("host_ed25519"), "ed25519");
    Files.deleteIfExists(folder.resolve("host_ed25519-cert.pub"));
    List<String> line = new ArrayList<>(List.of("ssh-keygen", "-q", "-s"));
    line.addAll(List.of(folder.resolve("ca").toString(), "-h", "-I", "test"));
    line.addAll(certificate);
    line.add(folder.resolve("host_ed25519.pub").toString());
    Sshd.run(line);
    List<String> all = new ArrayList<>(List.of(options));
    all.add("HostKey " + folder.resolve("host_ed25519"));
    all.add("HostCertificate " + folder.resolve("host_ed25519-cert.pub"));
    return Sshd.start(folder, all.toArray(String[]::new));
  }

  private void trustAuthority(Sshd sshd, String hosts) throws IOException {
    Files.writeString(
        sshd.knownHosts(),
        "@cert-authority " + hosts + " " + Files.readString(folder.resolve("ca.pub")));
  }

  private static void connect(Sshd sshd) {
    try (var fleet = SshFleet.of(List.of(sshd.access("node1")), sshd.settings())) {
      fleet.host("node1").run("true", Duration.ofSeconds(30));
    } catch (RemoteException e) {
      if (e.kind() != RemoteException.Kind.BECOME) {
        throw e;
      }
    }
  }
}
