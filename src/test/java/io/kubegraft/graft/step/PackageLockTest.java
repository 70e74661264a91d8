package io.kubegraft.graft.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Operator;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The kernel's own locks, held by this test as apt and dpkg hold theirs.
@Timeout(60)
class PackageLockTest {
  private static final Output DONE = new Output("install", 0, "", "");

  @TempDir private Path root;
  private Host host = new LocalHost("sh");
  private FileChannel file;

  @BeforeEach
  void aMachineWithApt() throws IOException {
    host = new LocalHost("sh").editing(script -> script.replaceAll("/(var|run)/", root + "/$1/"));
    Path lists = Files.createDirectories(root.resolve("var/lib/apt/lists")).resolve("lock");
    file = FileChannel.open(lists, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  @AfterEach
  void close() throws IOException {
    file.close();
  }

  private PackageLock lock(Duration patience) {
    return new PackageLock(host, patience, Duration.ofMillis(10));
  }

  @Test
  void whoeverHasItIsNamedAndWaitedFor() throws IOException {
    FileLock taken = file.lock();
    List<String> told = new ArrayList<>();

    Output output =
        lock(Duration.ofMinutes(1))
            .whenFree(
                (text, _, _) -> {
                  told.add(text);
                  release(taken);
                },
                () -> {
                  assertThat(taken.isValid()).isFalse();
                  return DONE;
                });

    assertThat(output).isEqualTo(DONE);
    assertThat(told)
        .containsExactly(
            "waiting: the package manager is locked: java, process "
                + ProcessHandle.current().pid());
  }

  private static void release(FileLock taken) {
    try {
      taken.release();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void whereItIsNeverFreeNothingIsInstalledAndTheReasonSaysWhoHasIt() throws IOException {
    try (FileLock _ = file.lock()) {
      assertThatThrownBy(() ->
              lock(Duration.ZERO)
                  .whenFree(
                      (_, _, _) -> {},
                      () -> {
                        throw new AssertionError("installed all the same");
                      }))
          .isInstanceOf(StepException.class)
          .hasMessageContaining("java, process " + ProcessHandle.current().pid())
          .satisfies(e -> {
            assertThat(((StepException) e).code()).isEqualTo(Code.PACKAGE_BUSY);
            assertThat(((StepException) e).next().inWords(Operator.unknown()))
                .contains("ps -fp " + ProcessHandle.current().pid(), "kubegraft apply");
          });
    }
  }

  @Test
  void whoeverComesInBetweenIsWaitedForAgain() {
    List<Output> answers =
        new ArrayList<>(
            List.of(
                new Output("install", 100, "", "E: Could not get lock /var/lib/apt/lists/lock."),
                DONE));

    Output output = lock(Duration.ofMinutes(1)).whenFree((_, _, _) -> {}, answers::removeFirst);

    assertThat(output).isEqualTo(DONE);
    assertThat(answers).isEmpty();
  }

  @Test
  void aFailureOfAnotherKindIsNotTriedAgain() {
    Output failed = new Output("install", 100, "", "E: Unable to locate package iptables");

    assertThat(lock(Duration.ofMinutes(1)).whenFree((_, _, _) -> {}, () -> failed))
        .isEqualTo(failed);
  }
}
