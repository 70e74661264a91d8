package io.kubegraft.graft.step;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.remote.RemoteException;
import java.util.Optional;
import java.util.function.Supplier;

/// The rollback protocol, for binaries, images, manifests, configuration files and certificates.
///
/// 1. The step saves the original on the host, makes the change and verifies it.
/// 2. Only a failure that the host reported causes a rollback ({@link #appliesTo}). After a lost
///    connection or an interrupt the state is unknown, so the next run resumes from the saved copy.
/// 3. The step reads the log ({@link #log}), restores the original and verifies that ({@link #to}).
/// 4. The step fails either way, with the first reason and the result of the rollback.
public final class Rollback {
  private Rollback() {}

  /// Whether a failure is the host's verdict on the change.
  public static boolean appliesTo(RuntimeException failure) {
    return !Thread.currentThread().isInterrupted()
        && (failure instanceof StepException
            || (failure instanceof RemoteException remote
                && remote.kind() == RemoteException.Kind.COMMAND));
  }

  /// Runs an attempt, and returns why the host rejected it; empty if it succeeded.
  public static Optional<String> failureOf(Runnable attempt) {
    try {
      attempt.run();
      return Optional.empty();
    } catch (StepException | RemoteException e) {
      if (!appliesTo(e)) {
        throw e;
      }
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /// The last part of a failure message. Call it before the old version starts and adds to the log.
  public static String log(Supplier<String> read) {
    String log;
    try {
      log = read.get().strip();
    } catch (RemoteException e) {
      log = "it can't be read: " + e.getMessage();
    } catch (KubernetesClientException e) {
      log = "it can't be read: " + ApiWords.of(e);
    }
    return "\nLog before the rollback:\n" + log;
  }

  /// @param original such as `kubelet v1.35.4`
  /// @param restore restores and starts it, and returns why it is not healthy
  /// @return the result, as a sentence
  public static String to(String original, Supplier<Optional<String>> restore) {
    try {
      return restore
          .get()
          .map(why -> "Rolled back to " + original + ", but that fails too: " + why)
          .orElse("Rolled back to " + original + ".");
    } catch (RemoteException | ObserveException e) {
      return "The rollback to " + original + " failed: " + e.getMessage();
    } catch (KubernetesClientException e) {
      return "The rollback to " + original + " failed: " + ApiWords.of(e);
    }
  }
}
