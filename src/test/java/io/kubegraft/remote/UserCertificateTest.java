package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Logins by certificate, at a real sshd that trusts an authority and no single key.
@Tag("integration")
class UserCertificateTest {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final String USER = System.getProperty("user.name");

  @TempDir Path folder;
  private Sshd sshd;

  @BeforeEach
  void start() {
    Sshd.keygen(folder.resolve("ca"), "ed25519");
    sshd =
        Sshd.start(
            folder, "TrustedUserCAKeys " + folder.resolve("ca.pub"), "AuthorizedKeysFile none");
  }

  @AfterEach
  void stop() {
    sshd.close();
  }

  @Test
  void the_certificate_beside_a_key_of_any_kind_opens_the_door() throws IOException {
    for (String type : List.of("ed25519", "ecdsa", "rsa")) {
      Path key = signed(type, "-n", USER);

      login(List.of(key), sshd.settings());
      assertThat(sshd.log()).as(type).containsIgnoringCase(type + "-CERT");
    }
    assertThat(sshd.logins()).isEqualTo(3);
  }

  @Test
  void the_certificate_beside_a_default_key_opens_the_door() throws IOException {
    Path key = sshd.home().resolve(".ssh/id_ed25519");
    sign(key, "-n", USER);

    login(List.of(), sshd.settings());
    assertThat(sshd.logins()).isEqualTo(1);
  }

  @Test
  void a_certificate_that_ssh_config_names_opens_the_door() throws IOException {
    Path key = signed("ed25519", "-n", USER);
    Path certificate = Files.move(certificate(key), folder.resolve("elsewhere"));
    config("CertificateFile " + certificate);

    login(List.of(key), sshd.settings());
    assertThat(sshd.logins()).isEqualTo(1);
  }

  @Test
  void a_certificate_in_the_agent_opens_the_door_whatever_its_kind() throws IOException {
    for (String type : List.of("ed25519", "ecdsa", "rsa")) {
      Path key = signed(type, "-n", USER);
      try (var agent = Agent.start(folder.resolve("agent-" + type))) {
        agent.add(key);
        Files.delete(key);
        Files.delete(certificate(key));

        login(List.of(), sshd.settings().withAgent(agent.socket()));
      }
    }
    assertThat(sshd.logins()).isEqualTo(3);
  }

  @Test
  void a_certificate_in_a_file_is_good_where_only_the_agent_has_its_key() throws IOException {
    Path key = signed("ed25519", "-n", USER);
    Path certificate = Files.move(certificate(key), folder.resolve("elsewhere"));
    config("IdentitiesOnly yes\nCertificateFile " + certificate);
    try (var agent = Agent.start(folder.resolve("agent"))) {
      agent.add(key);
      Files.delete(key);

      login(List.of(), sshd.settings().withAgent(agent.socket()));
    }
    assertThat(sshd.logins()).isEqualTo(1);
  }

  @Test
  void a_certificate_that_ran_out_is_named_with_its_date() throws IOException {
    Path key = signed("ed25519", "-n", USER, "-V", "20200101:20200102");

    assertThatThrownBy(() -> login(List.of(key), sshd.settings()))
        .satisfies(
            Told.all("node1", "certificate " + certificate(key), "expired on 2020-01-02", "new"));
  }

  @Test
  void a_certificate_that_is_not_valid_yet_is_named_with_its_date() throws IOException {
    Path key = signed("ed25519", "-n", USER, "-V", "20900101:20900102");

    assertThatThrownBy(() -> login(List.of(key), sshd.settings()))
        .satisfies(Told.all(certificate(key).toString(), "is not valid before 2090-01-01"));
  }

  @Test
  void a_certificate_for_another_user_is_named_with_whom_it_is_for() throws IOException {
    Path key = signed("ed25519", "-n", "deploy,backup");

    assertThatThrownBy(() -> login(List.of(key), sshd.settings()))
        .satisfies(Told.all(certificate(key).toString(), "is for deploy, backup, not for " + USER));
  }

  @Test
  void a_certificate_that_is_missing_or_is_none_is_named() throws IOException {
    Path rubbish = Files.writeString(folder.resolve("rubbish"), "not a certificate");
    Path missing = folder.resolve("missing");
    config("CertificateFile " + rubbish + "\nCertificateFile " + missing);

    assertThatThrownBy(() -> login(List.of(), sshd.settings()))
        .satisfies(
            Told.all(rubbish + " can't be read as a certificate", missing + " doesn't exist"));
  }

  private Path signed(String type, String... options) {
    Path key = folder.resolve("key-" + type);
    Sshd.keygen(key, type);
    sign(key, options);
    return key;
  }

  private void sign(Path key, String... options) {
    List<String> line =
        new ArrayList<>(
            List.of("ssh-keygen", "-q", "-s", folder.resolve("ca").toString(), "-I", "operator"));
    line.addAll(List.of(options));
    line.add(key + ".pub");
    Sshd.run(line);
  }

  private static Path certificate(Path key) {
    return Path.of(key + "-cert.pub");
  }

  private void config(String lines) throws IOException {
    Files.writeString(sshd.home().resolve(".ssh/config"), lines + "\n");
  }

  private void login(List<Path> keys, SshSettings settings) {
    Access plain = sshd.access("node1");
    var access =
        new Access(
            plain.name(),
            plain.address(),
            plain.port(),
            plain.user(),
            keys,
            Optional.empty(),
            List.of(),
            plain.become(),
            plain.connectTimeout());
    try (var fleet = SshFleet.of(List.of(access), settings)) {
      fleet.host("node1").run("true", SOON);
    } catch (RemoteException e) {
      if (e.kind() != RemoteException.Kind.BECOME) {
        throw e;
      }
    }
  }
}
