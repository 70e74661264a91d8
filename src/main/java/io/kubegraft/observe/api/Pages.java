package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Listable;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.time.Clock;
import io.kubegraft.time.Deadline;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads a list of the API page by page and keeps of each object only what is asked for: a large
/// cluster's lists are larger than our memory.
final class Pages {
  /// As many as kubectl asks for.
  private static final long SIZE = 500;

  /// How often in a row a list is begun anew, or gone on with, when the server no longer has the
  /// state of the cluster that its pages are from.
  private static final int TRIES = 3;

  private static final int TOO_MANY_REQUESTS = 429;

  /// How long a server may ask to wait, beyond what the client itself waits at each try.
  private static final Duration BUSY = Duration.ofSeconds(60);

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private Pages() {}

  /// @param kept what is kept of an object; it must not hold the object itself
  static <T extends HasMetadata, L extends KubernetesResourceList<T>, R> List<R> of(
      Listable<L> objects, Function<? super T, ? extends R> kept) {
    return of(objects, kept, () -> {});
  }

  /// @param came told of each page
  static <T extends HasMetadata, L extends KubernetesResourceList<T>, R> List<R> of(
      Listable<L> objects, Function<? super T, ? extends R> kept, Runnable came) {
    List<R> all = new ArrayList<>();
    @Nullable String more = null;
    int gone = 0;
    while (true) {
      try {
        L page = patiently(objects, more);
        page.getItems().forEach(object -> all.add(kept.apply(object)));
        came.run();
        gone = 0;
        more = page.getMetadata() == null ? null : page.getMetadata().getContinue();
        if (more == null || more.isEmpty()) {
          return all;
        }
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_GONE || ++gone == TRIES) {
          throw e;
        }
        more = further(e).orElse(null);
        if (more == null) {
          all.clear();
        }
      }
    }
  }

  /// With its 410 a server says how to go on with the cluster as it is by then. Whatever was there
  /// all the time is in the list once, as in a list that was read quickly.
  private static Optional<String> further(KubernetesClientException gone) {
    return Optional.ofNullable(gone.getStatus())
        .map(status -> status.getMetadata())
        .map(metadata -> metadata.getContinue())
        .filter(token -> !token.isEmpty());
  }

  private static <L> L patiently(Listable<L> objects, @Nullable String from) {
    return patiently(
        () -> objects.list(new ListOptionsBuilder().withLimit(SIZE).withContinue(from).build()));
  }

  /// Asks again while the server has too much to do.
  static <T> T patiently(Supplier<T> request) {
    Deadline end = Deadline.in(BUSY);
    while (true) {
      try {
        return request.get();
      } catch (KubernetesClientException e) {
        if (e.getCode() != TOO_MANY_REQUESTS) {
          throw e;
        }
        if (end.passed()) {
          throw new ObserveException(
              Code.CLUSTER_UNREADABLE,
              "the API server is overloaded: it throttled requests (429) for more than %s s: %s"
                  .formatted(BUSY.toSeconds(), ApiWords.of(e)),
              Next.kubectl("get --raw /metrics | grep apiserver_flowcontrol_current_inqueue")
                  .as("shows what is queued"),
              e);
        }
      }
      pause();
    }
  }

  private static void pause() {
    try {
      Clock.SYSTEM.sleep(PAUSE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ObserveException(
          Code.INTERRUPTED, "interrupted while reading the cluster", Next.kubegraft("status"), e);
    }
  }
}
