package io.kubegraft.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Asks for an address: through the proxy of the environment, with the site's login, and wherever
/// it leads.
final class Web implements AutoCloseable {
  private static final Set<Integer> ELSEWHERE = Set.of(301, 302, 303, 307, 308);
  private static final int MOST_HOPS = 10;
  private static final Duration CONNECTED = Duration.ofSeconds(20);

  private final HttpClient client;
  private final Proxies proxies;
  private final Patience patience;

  /// For the site itself: wherever it leads, nobody gets its login.
  private final Optional<Login> login;

  /// In the place of the login, where a registry has given one.
  private volatile Optional<String> token = Optional.empty();

  private final URI site;

  /// @param site without its login
  Web(URI site, Optional<Login> login, Map<String, String> environment, Patience patience) {
    // Java refuses to log in to a proxy on the way to an https address, unless told before its
    // client is loaded. Everybody else does it, and has told the password to that proxy anyway.
    System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    this.site = site;
    this.login = login;
    this.proxies = Proxies.of(environment);
    this.patience = patience;
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            // A connection for each file. Mirrors are asked for nothing that they may not know.
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .proxy(proxies.selector())
            .connectTimeout(CONNECTED);
    Authorities.of(environment).ifPresent(builder::sslContext);
    this.client = builder.build();
  }

  void useToken(Optional<String> other) {
    token = other;
  }

  /// @throws TroubleException if there is no answer, or it leads astray
  HttpResponse<InputStream> ask(String method, URI address, Map<String, String> headers) {
    URI at = address;
    try {
      for (int hop = 0; hop <= MOST_HOPS; hop++) {
        HttpResponse<InputStream> response = send(method, at, headers);
        if (!ELSEWHERE.contains(response.statusCode())) {
          return response;
        }
        response.body().close();
        String to = response.headers().firstValue("Location").orElse("");
        at =
            onward(at, to).orElseThrow(() -> new TroubleException(new Trouble.Astray(address, to)));
      }
    } catch (IOException e) {
      throw new TroubleException(new Trouble.NoAnswer(address, proxies.name(at), e));
    }
    throw new TroubleException(new Trouble.Astray(address, at.getHost() + " and more redirects"));
  }

  /// Where a redirect leads, if it may be followed: what was asked for in secret is not fetched in
  /// the open.
  static Optional<URI> onward(URI from, String location) {
    try {
      URI to = from.resolve(location);
      boolean safe =
          "https".equalsIgnoreCase(to.getScheme())
              || ("http".equalsIgnoreCase(to.getScheme())
                  && "http".equalsIgnoreCase(from.getScheme()));
      return location.isBlank() || to.getHost() == null || !safe
          ? Optional.empty()
          : Optional.of(to);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private HttpResponse<InputStream> send(String method, URI at, Map<String, String> headers)
      throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(at).method(method, HttpRequest.BodyPublishers.noBody());
    headers.forEach(request::header);
    token
        .map(known -> "Bearer " + known)
        .or(() -> login.map(Login::header))
        .filter(_ -> isSite(at))
        .ifPresent(known -> request.header("Authorization", known));
    proxies.login(at).ifPresent(known -> request.header("Proxy-Authorization", known.header()));
    CompletableFuture<HttpResponse<InputStream>> response =
        client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    try {
      // Not the request's own timeout, which from Java 26 on ends long bodies as well.
      return response.get(patience.silence().toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      response.cancel(true);
      throw new HttpTimeoutException("no response for " + patience.silence());
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException why ? why : new IOException(e.getCause());
    } catch (InterruptedException e) {
      response.cancel(true);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  private boolean isSite(URI at) {
    return site.getScheme().equalsIgnoreCase(at.getScheme())
        && site.getRawAuthority().equalsIgnoreCase(at.getRawAuthority());
  }

  /// What is still on its way is broken off.
  @Override
  public void close() {
    client.shutdownNow();
  }
}
