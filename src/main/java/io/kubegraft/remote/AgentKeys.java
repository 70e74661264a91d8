package io.kubegraft.remote;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// What the agent has for one login. It is asked before the login starts, so that one that doesn't
/// answer costs no more than its own time.
///
/// @param client empty where there is no agent
/// @param trouble why there is nothing
record AgentKeys(
    Optional<AgentClient> client, List<AgentClient.Held> keys, Optional<String> trouble)
    implements AutoCloseable {

  static AgentKeys none() {
    return new AgentKeys(Optional.empty(), List.of(), Optional.empty());
  }

  static AgentKeys of(Optional<Path> socket, Duration limit) {
    if (socket.isEmpty()) {
      return without("no agent (SSH_AUTH_SOCK is not set)");
    }
    String agent = "the agent at " + socket.get();
    var answer = new CompletableFuture<AgentKeys>();
    Thread.ofVirtual()
        .name("kubegraft-agent")
        .start(() -> {
          try {
            AgentKeys keys = ask(new AgentClient(socket.get()));
            if (!answer.complete(keys)) {
              keys.close();
            }
          } catch (Exception e) {
            answer.completeExceptionally(e);
          }
        });
    try {
      return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      answer.cancel(false);
      return without(agent + " does not respond");
    } catch (ExecutionException e) {
      return without(agent + " can't be used (" + PlainWords.of(e) + ")");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return without(agent + " was not waited for");
    }
  }

  private static AgentKeys ask(AgentClient client) throws IOException {
    List<AgentClient.Held> keys = client.keys();
    return new AgentKeys(
        Optional.of(client),
        List.copyOf(keys),
        keys.isEmpty() ? Optional.of("the agent has no keys") : Optional.empty());
  }

  private static AgentKeys without(String trouble) {
    return new AgentKeys(Optional.empty(), List.of(), Optional.of(trouble));
  }

  /// As the agent has it, if it does.
  Optional<AgentClient.Held> find(PublicHalf key) {
    return keys.stream().filter(held -> held.key().same(key)).findFirst();
  }

  @Override
  public void close() {
    client.ifPresent(agent -> Background.run(agent::close));
  }
}
