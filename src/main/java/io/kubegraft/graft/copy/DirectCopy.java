package io.kubegraft.graft.copy;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

/// An archive from a command on one host to a command on another, straight over the network that
/// the hosts share. Nothing of it passes through this machine.
///
/// The receiver listens for one copy, on a port that a node has to have open anyway. Both ends show
/// a certificate that was made for this copy, and take no other; the keys stay in memory.
final class DirectCopy {

  private static final Duration TO_LISTEN = Duration.ofSeconds(20);

  private static final int FIRST_NODE_PORT = 30_000;
  private static final int LAST_NODE_PORT = 32_767;
  private static final int PORT_PAIRS = (LAST_NODE_PORT - FIRST_NODE_PORT + 1) / 2;

  private static final AtomicInteger NEXT_PORT_PAIR =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(PORT_PAIRS));

  private DirectCopy() {}

  /// The copy didn't come to a good end this way. What was written counts for nothing.
  static class NoWay extends Exception {
    private static final long serialVersionUID = 1;

    NoWay(String why) {
      super(why);
    }
  }

  /// The receiver got no port.
  static final class NoPort extends NoWay {
    private static final long serialVersionUID = 1;

    NoPort() {
      super("the receiver could not listen");
    }
  }

  /// @param limit in bytes a second, `half` of the network card's, or empty
  /// @param sending prints an archive: zeros may follow it
  /// @param address of the receiving host, as the sending one reaches it
  /// @param receiving reads to the end of its input
  /// @param arrived told when line and port are free again; the receiver may still be at work
  static void between(
      Host from,
      String limit,
      String sending,
      Host to,
      String address,
      String receiving,
      Duration toConnect,
      LongConsumer passed,
      Runnable arrived)
      throws NoWay {
    String others = nextFallbackPorts();
    try {
      between(
          from,
          limit,
          sending,
          to,
          address,
          // A host that is a node already has others open: its node ports.
          Node.KUBELET_PORT + " " + others,
          receiving,
          toConnect,
          passed,
          arrived);
    } catch (NoPort e) {
      // Another copy to the same host was quicker.
      between(from, limit, sending, to, address, others, receiving, toConnect, passed, arrived);
    }
  }

  private static void between(
      Host from,
      String limit,
      String sending,
      Host to,
      String address,
      String ports,
      String receiving,
      Duration toConnect,
      LongConsumer passed,
      Runnable arrived)
      throws NoWay {
    OneTimeKeys senders = OneTimeKeys.make();
    OneTimeKeys receivers = OneTimeKeys.make();
    String listens = address.contains(":") ? "[" + address + "]" : address;
    DirectFlow flow = new DirectFlow(passed, arrived);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Output> receiver =
          threads.submit(() ->
              to.drain(
                  script("consume", receiving, listens, receivers, senders)
                      .with("ports", ports)
                      .file("graft/copy/receive.sh")
                      .text(),
                  flow.sink(),
                  Copy.LIMIT));
      Future<Output> sender = receiver;
      try {
        int port = flow.port(receiver, TO_LISTEN);
        sender =
            threads.submit(() ->
                from.drain(
                    script("produce", sending, listens, senders, receivers)
                        .with("port", port)
                        .then("limit=" + limit)
                        .file("graft/copy/send.sh")
                        .text(),
                    flow.sink(),
                    Copy.LIMIT));
        if (!flow.begins(sender, Standstill.LIMIT.multipliedBy(2), toConnect)) {
          throw new NoWay("%s could not connect to %s:%d".formatted(from.name(), listens, port));
        }
        // A receiver that fails ends the connection, and with it the sender. The other way round it
        // would wait for the next one.
        await(sender, from, flow);
        await(receiver, to, flow);
        if (!flow.isWhole()) {
          throw new NoWay("the connection was lost");
        }
      } finally {
        sender.cancel(true);
        receiver.cancel(true);
      }
    } catch (InterruptedException e) {
      throw Copy.interrupted(e);
    }
  }

  /// Two node ports, separated by a space. Pairs are assigned in sequence because a copy retries
  /// only once, so concurrent copies must not compete for these ports too.
  static String nextFallbackPorts() {
    int first = FIRST_NODE_PORT + 2 * (NEXT_PORT_PAIR.getAndIncrement() % PORT_PAIRS);
    return first + " " + (first + 1);
  }

  private static void await(Future<Output> end, Host host, DirectFlow flow)
      throws InterruptedException, NoWay {
    if (!Standstill.haveEnded(List.of(end), flow, Standstill.LIMIT)) {
      throw new NoWay("the transfer stalled");
    }
    try {
      Output output = end.get();
      if (!output.ok()) {
        throw new NoWay(PlainWords.of(output.failure(host.name())));
      }
    } catch (ExecutionException e) {
      throw new NoWay(host.name() + ": " + PlainWords.of(e));
    }
  }

  /// The first line is how messages call it.
  private static Script script(
      String function, String body, String address, OneTimeKeys own, OneTimeKeys peers) {
    return Script.of(
            body.lines()
                .findFirst()
                .filter(line -> line.startsWith("# "))
                .map(line -> line.substring(2))
                .orElse("copy"))
        .with("address", address)
        .with("certificate", own.certificate())
        .with("key", own.key())
        .with("peer", peers.certificate())
        .then("%s() {\n%s\n}".formatted(function, body))
        .file("graft/copy/tls.sh");
  }
}
