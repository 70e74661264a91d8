package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Where a password may go, so that a wrong one locks no account.
@Timeout(60)
class PasswordsTest {
  private static final Secret PASSWORD = new Secret("one");
  private static final Secret OTHER = new Secret("other");
  private static final Deadline SOON = Deadline.in(Duration.ofSeconds(30));

  private final Passwords passwords = new Passwords();

  @Test
  void a_password_that_a_host_has_refused_is_never_sent_there_again() throws Exception {
    assertThat(passwords.await(at("a", PASSWORD), SOON)).isEqualTo(Passwords.Turn.YES);
    passwords.wrong(at("a", PASSWORD));

    assertThat(passwords.await(at("a", new Secret("one")), SOON))
        .isEqualTo(Passwords.Turn.REFUSED_THERE);
    assertThat(passwords.await(at("a", OTHER), SOON)).isEqualTo(Passwords.Turn.YES);

    passwords.await(at("b", PASSWORD), SOON);
    passwords.right(at("b", PASSWORD));
    assertThat(passwords.await(at("a", PASSWORD), SOON)).isEqualTo(Passwords.Turn.REFUSED_THERE);
  }

  @Test
  void a_host_that_reboots_gets_a_right_password_twice_more() throws Exception {
    passwords.right(at("a", PASSWORD));
    for (Passwords.Turn turn :
        List.of(Passwords.Turn.YES, Passwords.Turn.YES, Passwords.Turn.REFUSED_THERE)) {
      passwords.wrong(at("a", PASSWORD));
      passwords.forgive(at("a", PASSWORD).door());
      assertThat(passwords.await(at("a", PASSWORD), SOON)).isEqualTo(turn);
    }
  }

  @Test
  void once_two_hosts_have_refused_it_no_other_is_asked() throws Exception {
    for (String name : List.of("a", "b")) {
      assertThat(passwords.await(at(name, PASSWORD), SOON)).isEqualTo(Passwords.Turn.YES);
      passwords.wrong(at(name, PASSWORD));
    }

    assertThat(passwords.await(at("c", PASSWORD), SOON))
        .isEqualTo(Passwords.Turn.REFUSED_ELSEWHERE);
  }

  @Test
  void once_a_host_has_accepted_it_all_are_asked_at_once() throws Exception {
    passwords.await(at("a", PASSWORD), SOON);
    passwords.right(at("a", PASSWORD));

    for (String name : List.of("b", "c", "d")) {
      assertThat(passwords.await(at(name, PASSWORD), SOON)).isEqualTo(Passwords.Turn.YES);
    }
    for (String name : List.of("b", "c", "d")) {
      passwords.wrong(at(name, PASSWORD));
    }
    assertThat(passwords.await(at("e", PASSWORD), SOON)).isEqualTo(Passwords.Turn.YES);
  }

  @Test
  void until_then_one_waits_for_what_the_other_is_told() throws Exception {
    passwords.await(at("a", PASSWORD), SOON);

    assertThat(passwords.await(at("b", PASSWORD), Deadline.in(Duration.ZERO)))
        .isEqualTo(Passwords.Turn.TOO_LATE);

    CompletableFuture<Passwords.Turn> waiting =
        CompletableFuture.supplyAsync(() -> {
          try {
            return passwords.await(at("b", PASSWORD), SOON);
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        });
    passwords.unanswered(at("a", PASSWORD));
    assertThat(waiting.get()).isEqualTo(Passwords.Turn.YES);
  }

  private static Passwords.Try at(String host, Secret password) {
    return new Passwords.Try("deploy", host, password);
  }
}
