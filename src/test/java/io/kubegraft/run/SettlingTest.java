package io.kubegraft.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.Outage;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.observe.OutageException;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.io.EOFException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SettlingTest {
  private final RuntimeException gone =
      unreadable(new KubernetesClientException("closed", new EOFException()));

  private final List<String> notes = new ArrayList<>();

  private Settling settling(Duration limit) {
    return new Settling(notes::add, limit, Duration.ofMillis(1));
  }

  private static RuntimeException unreadable(KubernetesClientException why) {
    return new ObserveException(Code.CLUSTER_UNREADABLE, "can't be read", Next.none(), why);
  }

  private static RuntimeException outage(Health login) {
    Health silent = new Health.Unknown("no answer");
    return new OutageException(
        new Outage(
            new TreeMap<>(Map.of("a", new Outage.Seen(login, Optional.of(silent)))),
            new EtcdState(Set.of(), List.of(), silent),
            Optional.empty()));
  }

  private static Supplier<String> answerAfter(RuntimeException... failures) {
    Iterator<RuntimeException> left = List.of(failures).iterator();
    return () -> {
      if (left.hasNext()) {
        throw left.next();
      }
      return "seen";
    };
  }

  @Test
  void anApiServerThatGoesAwayOrIsNotThereYetIsWaitedForWithOneNote() {
    Supplier<String> look = answerAfter(outage(Health.healthy()), gone, gone);

    assertThat(settling(Duration.ofMinutes(1)).look(look)).isEqualTo("seen");
    assertThat(notes).containsExactly("waiting up to 60 s for servers that may be restarting");
  }

  @Test
  void aHostThatIsOffAndAServerThatRefusesAreNotWaitedFor() {
    for (RuntimeException failure :
        List.of(
            outage(new Health.Unhealthy("no route to host")),
            unreadable(new KubernetesClientException("Unauthorized", 401, null)))) {
      assertThatThrownBy(() -> settling(Duration.ofMinutes(1)).look(answerAfter(failure)))
          .isSameAs(failure);
    }
    assertThat(notes).isEmpty();
  }

  @Test
  void whenTimeIsUpTheLastLookCounts() {
    Settling brief = settling(Duration.ofMillis(20));

    assertThat(brief.look(() -> "ill", _ -> false)).isEqualTo("ill");
    assertThatThrownBy(() -> brief.look(() -> answerAfter(gone).get())).isSameAs(gone);
  }
}
