package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeList;
import io.fabric8.kubernetes.api.model.NodeListBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Listable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What becomes of a list while its pages come.
@Timeout(60)
class PagesTest {
  /// Answers in the order in which they were put here, and keeps which page was asked for.
  private static final class Server implements Listable<NodeList> {
    private final Deque<Object> answers = new ArrayDeque<>();
    private final List<String> asked = new ArrayList<>();

    /// @param next where the next page begins; empty for the last one
    Server page(String next, String... names) {
      List<Node> nodes =
          Arrays.stream(names)
              .map(name -> new NodeBuilder().withNewMetadata().withName(name).endMetadata().build())
              .toList();
      answers.add(
          new NodeListBuilder()
              .withItems(nodes)
              .withNewMetadata()
              .withContinue(next)
              .endMetadata()
              .build());
      return this;
    }

    Server refuses(int code) {
      return refuses(new StatusBuilder().withCode(code).build());
    }

    Server gone(String further) {
      return refuses(
          new StatusBuilder()
              .withCode(410)
              .withNewMetadata()
              .withContinue(further)
              .endMetadata()
              .build());
    }

    private Server refuses(Status status) {
      answers.add(new KubernetesClientException("refused", status.getCode(), status));
      return this;
    }

    @Override
    public NodeList list(ListOptions options) {
      asked.add(String.valueOf(options.getContinue()));
      assertThat(options.getLimit()).isPositive();
      return switch (answers.remove()) {
        case KubernetesClientException refusal -> throw refusal;
        case Object page -> (NodeList) page;
      };
    }

    @Override
    public NodeList list() {
      throw new AssertionError("the whole list at once");
    }

    @Override
    @SuppressWarnings("deprecation")
    public NodeList list(Integer limit, String from) {
      throw new AssertionError("not queried for like that");
    }

    List<String> names() {
      return Pages.of(this, node -> node.getMetadata().getName());
    }
  }

  @Test
  void everyPageIsReadInItsOrder() {
    Server server = new Server().page("2", "a", "b").page("3", "c").page("", "d");

    assertThat(server.names()).containsExactly("a", "b", "c", "d");
    assertThat(server.asked).containsExactly("null", "2", "3");
  }

  @Test
  void aListWhoseStateIsGoneHalfWayGoesOnFromWhereTheServerSays() {
    Server server = new Server().page("2", "a").gone("2b").page("", "b");

    assertThat(server.names()).containsExactly("a", "b");
    assertThat(server.asked).containsExactly("null", "2", "2b");
  }

  @Test
  void whereTheServerDoesNotSayHowToGoOnTheListIsBegunAnewAndNothingIsThereTwice() {
    Server server = new Server().page("2", "a").refuses(410).page("2", "a").page("", "b");

    assertThat(server.names()).containsExactly("a", "b");
    assertThat(server.asked).containsExactly("null", "2", "null", "2");
  }

  @Test
  void aListThatIsGoneEachTimeEndsWithWhatTheServerSays() {
    Server server = new Server().refuses(410).refuses(410).refuses(410);

    assertThatThrownBy(server::names).isInstanceOf(KubernetesClientException.class);
  }

  @Test
  void aServerThatAsksToWaitIsAskedForTheSamePageAgain() {
    Server server = new Server().page("2", "a").refuses(429).refuses(429).page("", "b");

    assertThat(server.names()).containsExactly("a", "b");
    assertThat(server.asked).containsExactly("null", "2", "2", "2");
  }

  @Test
  void whatTheServerForbidsIsNotAskedAgain() {
    Server server = new Server().refuses(403);

    assertThatThrownBy(server::names).isInstanceOf(KubernetesClientException.class);
    assertThat(server.asked).hasSize(1);
  }
}
