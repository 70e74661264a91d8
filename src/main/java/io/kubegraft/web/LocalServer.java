package io.kubegraft.web;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kubegraft.report.Frame;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

/// Serves pages on 127.0.0.1, and tells the browsers that show them what is new. What goes wrong
/// here is logged and disturbs nobody else.
public final class LocalServer implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LocalServer.class.getName());
  private static final String SCRIPT = "/live.js";

  /// The query of a page's address under which its news come.
  private static final String NEWS = "news";

  /// How long browsers are waited for at the end, that they get the last of it.
  private static final int SECONDS_TO_END = 2;

  private final HttpServer server;
  private final BrowserAccess access = new BrowserAccess();
  private final Routes pages;
  private final CountDownLatch closing = new CountDownLatch(1);

  private LocalServer(HttpServer server, Routes pages) {
    this.server = server;
    this.pages = pages;
  }

  /// @param port 0 for any that is free
  /// @throws IOException if it can't be had
  public static LocalServer start(int port, Routes pages) throws IOException {
    InetAddress here = InetAddress.ofLiteral("127.0.0.1");
    HttpServer http = HttpServer.create(new InetSocketAddress(here, port), 0);
    LocalServer server = new LocalServer(http, pages);
    http.createContext("/", server::answer);
    http.setExecutor(
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("kubegraft-web-", 0).factory()));
    http.start();
    return server;
  }

  public int port() {
    return server.getAddress().getPort();
  }

  /// The address to be opened, with the token that lets one browser in.
  ///
  /// @param path of a page
  public URI address(String path) {
    return URI.create("http://127.0.0.1:" + port() + path + "?token=" + access.token());
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      Request request =
          new Request(
              exchange.getRequestMethod(),
              exchange.getRequestURI(),
              name -> Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)));
      switch (access.ask(request)) {
        case BrowserAccess.Answer.Welcome() -> show(exchange, request);
        case BrowserAccess.Answer.Enter(String cookie, String location) -> {
          exchange.getResponseHeaders().set("Set-Cookie", cookie);
          exchange.getResponseHeaders().set("Location", location);
          send(exchange, 303, "text/plain", "");
        }
        case BrowserAccess.Answer.Refused(int status, String title, String why) ->
            send(exchange, status, "text/html", Frame.message(title, why));
      }
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.WARNING, "a page could not be shown", e);
    }
  }

  private void show(HttpExchange exchange, Request request) throws IOException {
    String path = request.address().getPath();
    if (path.equals(SCRIPT)) {
      send(exchange, 200, "text/javascript", script());
      return;
    }
    Optional<WebPage> page = pages.at(path);
    if (page.isEmpty()) {
      send(
          exchange,
          404,
          "text/html",
          Frame.message("Not found", "There is no page " + path + ". All runs are listed at /."));
    } else if (request.parameter(NEWS).isPresent()) {
      headers(exchange, "text/event-stream");
      exchange.sendResponseHeaders(200, 0);
      new PageUpdates(exchange.getResponseBody(), closing).of(page.get());
    } else {
      String main = page.get().main();
      send(exchange, 200, "text/html", Frame.live(page.get().title(), main, SCRIPT));
    }
  }

  private static void send(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    headers(exchange, type);
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    if (body.length > 0) {
      exchange.getResponseBody().write(body);
    }
  }

  private static void headers(HttpExchange exchange, String type) {
    Headers headers = exchange.getResponseHeaders();
    headers.set("Content-Type", type + "; charset=utf-8");
    headers.set("Cache-Control", "no-store");
    headers.set("Referrer-Policy", "no-referrer");
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set(
        "Content-Security-Policy",
        "default-src 'none'; style-src 'unsafe-inline'; script-src 'self'; connect-src 'self';"
            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
  }

  private static String script() {
    try (InputStream script = LocalServer.class.getResourceAsStream("live.js")) {
      if (script == null) {
        throw new IllegalStateException("live.js is not on the class path");
      }
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Browsers get what is there at the end, and are told that no more will come.
  @Override
  public void close() {
    if (closing.getCount() > 0) {
      closing.countDown();
      server.stop(SECONDS_TO_END);
    }
  }
}
