package io.kubegraft.graft.step;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.remote.RemoteException;
import java.util.Optional;
import java.util.function.Supplier;

/// After a new program did not come up. Whatever else fails now, the old one is still tried, and
/// the first reason is still told.
public final class Rollback {
  private Rollback() {}

  /// The end of a message. To be read before the old program starts, and writes its own lines.
  public static String log(Supplier<String> read) {
    String log;
    try {
      log = read.get().strip();
    } catch (RemoteException e) {
      log = "it can't be read: " + e.getMessage();
    } catch (KubernetesClientException e) {
      log = "it can't be read: " + ApiWords.of(e);
    }
    return "\nThe log of the new one:\n" + log;
  }

  /// @param old such as `kubelet v1.35.4`
  /// @param back starts it again, and says why it is not well
  /// @return what came of it, as a sentence
  public static String to(String old, Supplier<Optional<String>> back) {
    try {
      return back.get()
          .map(why -> old + " was put back, and is not well either: " + why)
          .orElse(old + " runs there again.");
    } catch (RemoteException | ObserveException e) {
      return old + " could not be put back: " + e.getMessage();
    } catch (KubernetesClientException e) {
      return old + " could not be put back: " + ApiWords.of(e);
    }
  }
}
