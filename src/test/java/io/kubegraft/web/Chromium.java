package io.kubegraft.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/// A real browser with one page, driven over a pipe by the DevTools protocol: so it may also run in
/// another network, where the test reaches no port.
public final class Chromium implements AutoCloseable {
  private static final Path PROGRAM = Path.of("/usr/bin/chromium");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int SECONDS = 60;

  private final Process process;
  private final OutputStream in;
  private final AtomicInteger number = new AtomicInteger();
  private final Map<Integer, CompletableFuture<JsonNode>> asked = new ConcurrentHashMap<>();
  private final List<String> complaints = new CopyOnWriteArrayList<>();
  private final String session;

  /// @param before words of a command that runs it somewhere else; none for here
  /// @param folder for its profile and what it says
  public Chromium(List<String> before, Path folder) throws IOException {
    List<String> command = new ArrayList<>(before);
    // It reads commands from its handle 3 and answers on 4.
    command.addAll(
        List.of(
            "sh",
            "-c",
            "exec \"$@\" 3<&0 4>&1 </dev/null >/dev/null",
            "sh",
            PROGRAM.toString(),
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-dev-shm-usage",
            "--window-size=1200,1000",
            "--user-data-dir=" + folder.resolve("profile"),
            "--remote-debugging-pipe",
            "about:blank"));
    this.process =
        new ProcessBuilder(command).redirectError(folder.resolve("chromium.txt").toFile()).start();
    this.in = process.getOutputStream();
    Thread.ofVirtual().start(this::listen);
    String target =
        ask("", "Target.createTarget", Map.of("url", "about:blank")).path("targetId").asText();
    this.session =
        ask("", "Target.attachToTarget", Map.of("targetId", target, "flatten", true))
            .path("sessionId")
            .asText();
    ask(session, "Runtime.enable", Map.of());
    ask(session, "Log.enable", Map.of());
  }

  public static boolean isThere() {
    return Files.isExecutable(PROGRAM);
  }

  public void open(String address) {
    ask(session, "Page.navigate", Map.of("url", address));
  }

  /// What an expression in JavaScript is in the page, as text.
  public String see(String expression) {
    JsonNode answer =
        ask(session, "Runtime.evaluate", Map.of("expression", "String(" + expression + ")"));
    return answer.path("result").path("value").asText();
  }

  /// What the browser had to say of the pages: errors, what their policy refused, what they logged.
  public List<String> complaints() {
    return List.copyOf(complaints);
  }

  public void picture(Path file) throws IOException {
    Files.write(
        file,
        Base64.getDecoder()
            .decode(
                ask(session, "Page.captureScreenshot", Map.of("captureBeyondViewport", true))
                    .path("data")
                    .asText()));
  }

  private JsonNode ask(String to, String method, Map<String, Object> parameters) {
    int id = number.incrementAndGet();
    ObjectNode message = JSON.createObjectNode().put("id", id).put("method", method);
    message.set("params", JSON.valueToTree(parameters));
    if (!to.isEmpty()) {
      message.put("sessionId", to);
    }
    CompletableFuture<JsonNode> answer = new CompletableFuture<>();
    asked.put(id, answer);
    try {
      synchronized (in) {
        in.write((message + "\0").getBytes(StandardCharsets.UTF_8));
        in.flush();
      }
      return answer.get(SECONDS, TimeUnit.SECONDS);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      throw new AssertionError("the browser did not answer " + method, e);
    }
  }

  private void listen() {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    try (InputStream out = process.getInputStream()) {
      for (int next = out.read(); next >= 0; next = out.read()) {
        if (next == 0) {
          heard(JSON.readTree(message.toByteArray()));
          message.reset();
        } else {
          message.write(next);
        }
      }
    } catch (IOException e) {
      complaints.add("the browser's answer can't be read: " + e.getMessage());
    }
    asked
        .values()
        .forEach(answer -> answer.completeExceptionally(new IOException("it has finished")));
  }

  private void heard(JsonNode message) {
    if (message.has("id")) {
      CompletableFuture<JsonNode> answer =
          Objects.requireNonNull(asked.remove(message.path("id").asInt()));
      if (message.has("error")) {
        answer.completeExceptionally(new IOException(message.path("error").toString()));
      } else {
        answer.complete(message.path("result"));
      }
      return;
    }
    switch (message.path("method").asText()) {
      case "Runtime.exceptionThrown", "Runtime.consoleAPICalled", "Log.entryAdded" ->
          complaints.add(message.path("params").toString());
      default -> {
        // The browser tells of much else.
      }
    }
  }

  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(10, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
