package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which keys are offered, and what is said if none is good, with a real sshd and a real ssh-agent.
@Tag("integration")
class LoginTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  @TempDir Path folder;
  private Sshd sshd;

  @BeforeEach
  void start() {
    sshd = Sshd.start(folder);
  }

  @AfterEach
  void stop() {
    sshd.close();
  }

  @Test
  void default_keys_of_every_kind_open_the_door() throws IOException {
    for (String type : List.of("rsa", "ecdsa", "ed25519")) {
      Path key = onlyKey(type, sshd.home().resolve(".ssh/id_" + type));

      login(List.of(), sshd.settings());

      assertThat(sshd.logins()).as(type).isPositive();
      Files.delete(key);
    }
    assertThat(sshd.logins()).isEqualTo(3);
  }

  @Test
  void a_key_file_that_was_named_is_tried_before_all_others() throws IOException {
    Path named = folder.resolve("named");
    Sshd.keygen(named, "ed25519");
    Files.writeString(
        folder.resolve("authorized_keys"),
        Files.readString(folder.resolve("authorized_keys"))
            + Files.readString(folder.resolve("named.pub")));

    login(List.of(named), sshd.settings());

    assertThat(sshd.log()).contains("Accepted publickey").contains(fingerprint(named));
  }

  @Test
  void the_agents_keys_open_the_door() throws IOException {
    Path key = onlyKey("ed25519", folder.resolve("elsewhere"));
    try (var agent = Agent.start(folder.resolve("agent"))) {
      agent.add(key);
      Files.delete(key);

      login(List.of(), sshd.settings().withAgent(agent.socket()));
    }
    assertThat(sshd.logins()).isEqualTo(1);
  }

  @Test
  void an_rsa_key_in_the_agent_signs_with_sha_2() throws IOException {
    Path key = onlyKey("rsa", folder.resolve("elsewhere"));
    try (var agent = Agent.start(folder.resolve("agent"))) {
      agent.add(key);

      login(List.of(), sshd.settings().withAgent(agent.socket()));
    }
    assertThat(sshd.logins()).isEqualTo(1);
  }

  @Test
  void an_encrypted_key_file_is_used_through_the_agent_that_holds_it() throws IOException {
    Path open = onlyKey("ed25519", folder.resolve("key"));
    try (var agent = Agent.start(folder.resolve("agent"))) {
      agent.add(open);
      Sshd.run(List.of("ssh-keygen", "-q", "-p", "-N", "a phrase", "-f", open.toString()));

      login(List.of(open), sshd.settings().withAgent(agent.socket()));
    }
    assertThat(sshd.logins()).isEqualTo(1);
  }

  @Test
  void an_encrypted_key_file_without_agent_is_named_with_the_way_to_unlock_it() throws IOException {
    Path key = onlyKey("ed25519", folder.resolve("key"));
    Sshd.run(List.of("ssh-keygen", "-q", "-p", "-N", "a phrase", "-f", key.toString()));

    assertThatThrownBy(() -> login(List.of(key), sshd.settings()))
        .satisfies(LoginTest::isAuthentication)
        .hasMessageContainingAll("node1", key + " is encrypted", "ssh-add " + key);
  }

  @Test
  void when_nothing_helps_all_that_was_tried_is_named() throws IOException {
    Files.writeString(folder.resolve("authorized_keys"), "");
    Path missing = folder.resolve("missing");
    Path rubbish = Files.writeString(folder.resolve("rubbish"), "not a key");
    Path held = folder.resolve("held");
    Sshd.keygen(held, "ed25519");
    try (var agent = Agent.start(folder.resolve("agent"))) {
      agent.add(held);

      assertThatThrownBy(
              () -> login(List.of(missing, rubbish), sshd.settings().withAgent(agent.socket())))
          .satisfies(LoginTest::isAuthentication)
          .satisfies(
              Told.all(
                  "node1",
                  "127.0.0.1:" + sshd.port(),
                  missing + " doesn't exist",
                  rubbish.toString(),
                  "agent key",
                  fingerprint(held),
                  sshd.home().resolve(".ssh/id_ed25519").toString(),
                  "--private-key"));
    }
  }

  @Test
  void a_server_that_gives_up_before_the_right_key_is_said_to_have_given_up() throws IOException {
    sshd.close();
    sshd = Sshd.start(folder, "MaxAuthTries 2");
    try (var agent = Agent.start(folder.resolve("agent"))) {
      for (int i = 0; i < 4; i++) {
        Path key = folder.resolve("wrong" + i);
        Sshd.keygen(key, "ed25519");
        agent.add(key);
      }

      assertThatThrownBy(() -> login(List.of(), sshd.settings().withAgent(agent.socket())))
          .satisfies(LoginTest::isAuthentication)
          .satisfies(Told.all("stopped before all keys were tried", "--private-key"));
    }
  }

  @Test
  void with_identities_only_the_agents_other_keys_stay_at_home() throws IOException {
    Path named = onlyKey("ed25519", folder.resolve("named"));
    Files.writeString(
        sshd.home().resolve(".ssh/config"), "IdentitiesOnly yes\nIdentityFile " + named + "\n");
    Path other = folder.resolve("other");
    Sshd.keygen(other, "ed25519");
    try (var agent = Agent.start(folder.resolve("agent"))) {
      agent.add(other);
      Files.writeString(folder.resolve("authorized_keys"), "");

      assertThatThrownBy(() -> login(List.of(), sshd.settings().withAgent(agent.socket())))
          .satisfies(LoginTest::isAuthentication)
          .hasMessageContaining(named.toString())
          .hasMessageNotContaining(fingerprint(other));
    }
  }

  /// As after `ssh -A`, or with a password manager: the private keys are elsewhere.
  @Test
  void a_public_key_file_stands_for_a_key_that_only_the_agent_has() throws IOException {
    Path key = onlyKey("ed25519", folder.resolve("work"));
    try (var agent = Agent.start(folder.resolve("agent"))) {
      for (int i = 0; i < 7; i++) {
        Path wrong = folder.resolve("wrong" + i);
        Sshd.keygen(wrong, "ed25519");
        agent.add(wrong);
      }
      agent.add(key);
      Files.delete(key);

      for (String file : List.of("work", "work.pub")) {
        Files.writeString(
            sshd.home().resolve(".ssh/config"),
            "IdentitiesOnly yes\nIdentityFile " + folder.resolve(file) + "\n");
        login(List.of(), sshd.settings().withAgent(agent.socket()));
      }
    }
    assertThat(sshd.logins()).isEqualTo(2);
  }

  @Test
  void a_default_key_in_the_agent_is_tried_before_the_agents_others() throws IOException {
    Path key = onlyKey("ed25519", sshd.home().resolve(".ssh/id_ed25519"));
    try (var agent = Agent.start(folder.resolve("agent"))) {
      for (int i = 0; i < 7; i++) {
        Path wrong = folder.resolve("wrong" + i);
        Sshd.keygen(wrong, "ed25519");
        agent.add(wrong);
      }
      agent.add(key);

      login(List.of(), sshd.settings().withAgent(agent.socket()));
    }
    assertThat(sshd.logins()).isEqualTo(1);
  }

  @Test
  void an_encrypted_key_file_without_its_public_half_is_found_in_the_agent() throws IOException {
    Path key = onlyKey("ed25519", folder.resolve("key"));
    Files.writeString(
        sshd.home().resolve(".ssh/config"), "IdentitiesOnly yes\nIdentityFile " + key + "\n");
    try (var agent = Agent.start(folder.resolve("agent"))) {
      agent.add(key);
      Sshd.run(List.of("ssh-keygen", "-q", "-p", "-N", "a phrase", "-f", key.toString()));
      Files.delete(Path.of(key + ".pub"));

      login(List.of(), sshd.settings().withAgent(agent.socket()));
    }
    assertThat(sshd.logins()).isEqualTo(1);
  }

  @Test
  void keys_open_the_door_in_whatever_form_they_are_kept() throws IOException {
    for (String form : List.of("RFC4716", "PKCS8", "PEM")) {
      for (String type : List.of("rsa", "ecdsa")) {
        Path key = onlyKey(type, folder.resolve(type + form));
        Sshd.run(List.of("ssh-keygen", "-q", "-p", "-N", "", "-m", form, "-f", key.toString()));

        login(List.of(key), sshd.settings());
        assertThat(sshd.log()).contains(fingerprint(key));
      }
    }
    assertThat(sshd.logins()).isEqualTo(6);
  }

  @Test
  void a_key_file_that_others_may_read_is_not_used() throws IOException {
    Path key = onlyKey("ed25519", folder.resolve("key"));
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));

    assertThatThrownBy(() -> login(List.of(key), sshd.settings()))
        .satisfies(LoginTest::isAuthentication)
        .satisfies(Told.all("others may read it", "chmod 600 " + key));
  }

  @Test
  void where_the_agent_refuses_to_sign_the_next_key_is_tried() throws IOException {
    Path refused = onlyKey("ed25519", folder.resolve("refused"));
    Path good = folder.resolve("good");
    Sshd.keygen(good, "ed25519");
    Path authorized = folder.resolve("authorized_keys");
    String first = Files.readString(authorized);
    try (var agent = Agent.start(folder.resolve("agent"), "/bin/false")) {
      agent.add(refused, "-c");
      SshSettings settings = sshd.settings().withAgent(agent.socket());

      assertThatThrownBy(() -> login(List.of(), settings))
          .satisfies(LoginTest::isAuthentication)
          .satisfies(Told.all("agent key", "the agent did not sign with it"));

      Files.writeString(authorized, first + Files.readString(Path.of(good + ".pub")));
      agent.add(good);
      login(List.of(), settings);
    }
    assertThat(sshd.logins()).isEqualTo(1);
  }

  @Test
  void an_agent_that_does_not_answer_holds_nobody_up_for_good() throws IOException {
    Path key = onlyKey("ed25519", folder.resolve("key"));
    Path socket = folder.resolve("silent");
    try (var silent = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      silent.bind(UnixDomainSocketAddress.of(socket));

      login(List.of(key), sshd.settings().withAgent(socket));
      assertThat(sshd.logins()).isEqualTo(1);

      Files.delete(key);
      assertThatThrownBy(() -> login(List.of(key), sshd.settings().withAgent(socket)))
          .satisfies(LoginTest::isAuthentication)
          .satisfies(Told.all("the agent at " + socket + " does not respond"));
    }
  }

  @Test
  void keys_stay_at_home_where_ssh_config_wants_none() throws IOException {
    Files.writeString(sshd.home().resolve(".ssh/config"), "PubkeyAuthentication no\n");

    assertThatThrownBy(() -> login(List.of(), sshd.settings()))
        .satisfies(LoginTest::isAuthentication)
        .satisfies(Told.all("PubkeyAuthentication"));
    assertThat(sshd.log()).doesNotContain("Failed publickey");
  }

  @Test
  void where_ssh_would_log_in_by_kerberos_the_refusal_says_so() throws IOException {
    Path config = sshd.home().resolve(".ssh/config");
    Files.writeString(config, "GSSAPIAuthentication yes\n");
    Files.writeString(folder.resolve("authorized_keys"), "");
    assertThatThrownBy(() -> login(List.of(), sshd.settings()))
        .satisfies(LoginTest::isAuthentication)
        .hasMessageNotContaining("Kerberos");

    sshd.close();
    sshd = Sshd.start(folder, "GSSAPIAuthentication yes");
    Files.writeString(folder.resolve("authorized_keys"), "");
    assertThatThrownBy(() -> login(List.of(), sshd.settings()))
        .satisfies(LoginTest::isAuthentication)
        .satisfies(
            Told.all("Kerberos (GSSAPI)", "does not support", "ssh-copy-id -p " + sshd.port()));
  }

  /// A hardware key asks for a touch; who doesn't see it must not look for the fault at the server.
  @Test
  void an_agent_that_waits_for_its_user_is_named() throws Exception {
    Path key = onlyKey("ed25519", folder.resolve("key"));
    Path waits = Files.writeString(folder.resolve("waits"), "#!/bin/sh\nexec sleep 60\n");
    Files.setPosixFilePermissions(waits, PosixFilePermissions.fromString("rwx------"));
    try (var agent = Agent.start(folder.resolve("agent"), waits.toString())) {
      agent.add(key, "-c");

      assertThatThrownBy(() ->
              login(List.of(), sshd.settings().withAgent(agent.socket()), Duration.ofSeconds(4)))
          .satisfies(LoginTest::isAuthentication)
          .satisfies(Told.all("the agent has not signed", "within 4 s", "touch", "--timeout"));
    }
  }

  /// What it signs has two more parts than any other signature.
  @Test
  void a_security_key_in_the_agent_opens_the_door() throws Exception {
    try (var agent = SecurityKeyAgent.start(folder.resolve("agent"))) {
      Files.writeString(folder.resolve("authorized_keys"), agent.publicKey() + "\n");
      Files.delete(sshd.home().resolve(".ssh/id_ed25519"));

      login(List.of(), sshd.settings().withAgent(agent.socket()));
    }
    assertThat(sshd.log()).contains("Accepted publickey").contains("ED25519-SK");
  }

  /// Makes a key, the only one that opens the door.
  private Path onlyKey(String type, Path file) throws IOException {
    Files.deleteIfExists(sshd.home().resolve(".ssh/id_ed25519"));
    Files.deleteIfExists(sshd.home().resolve(".ssh/id_ed25519.pub"));
    Sshd.keygen(file, type);
    Files.writeString(folder.resolve("authorized_keys"), Files.readString(Path.of(file + ".pub")));
    return file;
  }

  private void login(List<Path> keys, SshSettings settings) {
    login(keys, settings, Duration.ofSeconds(20));
  }

  private void login(List<Path> keys, SshSettings settings, Duration timeout) {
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
            timeout);
    try (var fleet = SshFleet.of(List.of(access), settings)) {
      fleet.host("node1").run("true", SOON);
    } catch (RemoteException e) {
      if (e.kind() != RemoteException.Kind.BECOME) {
        throw e;
      }
    }
  }

  private static String fingerprint(Path key) {
    return Sshd.run(List.of("ssh-keygen", "-lf", key + ".pub")).split(" ")[1];
  }

  private static void isAuthentication(Throwable e) {
    assertThat(e)
        .isInstanceOfSatisfying(
            RemoteException.class,
            r -> assertThat(r.kind()).isEqualTo(RemoteException.Kind.AUTHENTICATION));
  }
}
