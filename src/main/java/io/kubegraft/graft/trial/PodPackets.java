package io.kubegraft.graft.trial;

import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import io.kubegraft.time.TimeLimits;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Sends packets from a pod's network, with the functions of `packets.sh`.
///
/// @param uid of the pod
record PodPackets(Host host, String uid) {
  static final String OK = "ok";

  private static final Duration LIMIT = Duration.ofMinutes(1);

  static PodPackets of(Probes.Pod pod) {
    return new PodPackets(pod.party().host().orElseThrow(), pod.uid());
  }

  /// The image of the pods' sandboxes on a host.
  static String pauseImage(Host host) {

    return host.must(Script.of("find the pause image", "graft/trial/image.sh"), LIMIT).strip();
  }

  /// Each call is a function and its arguments; all run side by side.
  ///
  /// @return what came of them, by key
  Map<String, String> run(List<List<String>> calls) {
    StringBuilder script =
        new StringBuilder(
            Script.of("send packets", "graft/trial/packets.sh")
                .with("factor", TimeLimits.factor())
                .text());
    calls.forEach(call -> script.append(Shell.words(call)).append(" &\n"));
    script.append("wait\n");
    Map<String, String> said = new HashMap<>();
    host.must(
            Script.of("send packets from the smoke test pod", "graft/trial/enter.sh")
                .with("uid", uid)
                .with("script", script.toString()),
            LIMIT)
        .lines()
        .map(line -> line.split(" ", 2))
        .filter(fields -> fields.length == 2)
        .forEach(fields -> said.put(fields[0], fields[1]));
    return said;
  }

  /// The number that one function prints under its own name.
  long number(String... call) {
    String said = run(List.of(List.of(call))).getOrDefault(call[0], "");
    return said.matches("\\d{1,18}") ? Long.parseLong(said) : 0;
  }

  /// What carries this host's packets to a pod on another node, as `overlay.sh` says it.
  String overlay(String address) {

    return host.must(
            Script.of("find what carries packets to another node's pods", "graft/trial/overlay.sh")
                .with("address", address),
            LIMIT)
        .strip();
  }

  /// A DNS query for a name's address (RFC 1035, 4.1), as `printf` takes it.
  ///
  /// The dd of uutils sends what follows the last line feed as a second datagram, and the length of
  /// `kubernetes` is a line feed. So the query ends with one, in a cookie (RFC 7873) as dig's has.
  static String query(String name, boolean ipv6) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(new byte[] {'k', 'g', 1, 0, 0, 1, 0, 0, 0, 0, 0, 1});
    for (String label : name.split("\\.")) {
      bytes.write(label.length());
      bytes.writeBytes(label.getBytes(StandardCharsets.US_ASCII));
    }
    bytes.writeBytes(new byte[] {0, 0, (byte) (ipv6 ? 28 : 1), 0, 1});
    // The record OPT (41), for answers of 512 bytes, with the option COOKIE (10) of 8 bytes.
    bytes.writeBytes(new byte[] {0, 0, 41, 2, 0, 0, 0, 0, 0, 0, 12, 0, 10, 0, 8});
    bytes.writeBytes("kgtrial\n".getBytes(StandardCharsets.US_ASCII));
    StringBuilder escaped = new StringBuilder();
    for (byte each : bytes.toByteArray()) {
      escaped.append("\\%03o".formatted(each & 0xff));
    }
    return escaped.toString();
  }
}
