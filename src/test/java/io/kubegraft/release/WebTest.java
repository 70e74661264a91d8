package io.kubegraft.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpHandler;
import io.kubegraft.observe.call.ClientTls;
import io.kubegraft.observe.call.OpenSsl;
import io.kubegraft.observe.host.LocalHost;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class WebTest {
  private static final Patience PATIENCE =
      new Patience(Duration.ofSeconds(30), Duration.ofMillis(1), 2);
  private static final String PLACE = "/release/stable-1.37.txt";

  private final ReleaseServer site = new ReleaseServer();
  private final ReleaseServer other = new ReleaseServer();
  private final List<String> logins = new CopyOnWriteArrayList<>();

  @AfterEach
  void end() {
    site.close();
    other.close();
  }

  @ParameterizedTest
  @CsvSource({
    "https://a.example.org/x, https://b.example.org/y, https://b.example.org/y",
    "https://a.example.org/x, /y, https://a.example.org/y",
    "http://a.example.org/x, https://b.example.org/y, https://b.example.org/y",
    "http://a.example.org/x, http://b.example.org/y, http://b.example.org/y",
    "https://a.example.org/x, http://a.example.org/x,",
    "https://a.example.org/x, HTTP://a.example.org/x,",
    "http://a.example.org/x, file:///etc/passwd,",
    "http://a.example.org/x, '',",
    "http://a.example.org/x, ':// ',",
  })
  void noRedirectLeadsFromASafeAddressToAnOpenOne(URI from, String location, URI to) {
    assertThat(Web.onward(from, location)).isEqualTo(Optional.ofNullable(to));
  }

  @Test
  void aLoginIsForItsSiteAlone() {
    site.once(
        PLACE,
        exchange -> {
          try (exchange) {
            logins.add("site " + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.getResponseHeaders().set("Location", other.url() + PLACE);
            exchange.sendResponseHeaders(302, -1);
          }
        });
    other.once(PLACE, answersAndNotes("other"));

    assertThat(newest(site.url().replace("//", "//me:hunter2@"), Map.of())).hasToString("v1.37.2");

    assertThat(logins).containsExactly("site Basic bWU6aHVudGVyMg==", "other null");
  }

  @Test
  void aProxyGetsItsOwnLoginAndTheWholeAddress() {
    // Nobody listens behind this address: only the proxy can have answered.
    String nobody = "http://127.0.0.1:1";
    other.once(
        PLACE,
        exchange -> {
          logins.add(exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
          logins.add(exchange.getRequestURI().toString());
          answersAndNotes("site").handle(exchange);
        });

    Version newest =
        newest(nobody, Map.of("HTTP_PROXY", other.url().replace("//", "//me:hunter2@")));

    assertThat(newest).hasToString("v1.37.2");
    assertThat(logins).containsExactly("Basic bWU6aHVudGVyMg==", nobody + PLACE, "site null");
  }

  @Test
  void aRedirectInACircleEnds() {
    site.text(PLACE, "v1.37.2");
    HttpHandler[] circle = new HttpHandler[1];
    circle[0] =
        exchange -> {
          try (exchange) {
            site.once(PLACE, circle[0]);
            exchange.getResponseHeaders().set("Location", PLACE);
            exchange.sendResponseHeaders(307, -1);
          }
        };
    site.once(PLACE, circle[0]);

    assertThat(trouble(site.url(), Map.of())).isInstanceOf(Trouble.Astray.class);
    assertThat(site.requests()).hasSizeBetween(2, 20);
  }

  @Test
  void aMirrorWhoseCertificateACompanySignedIsTrustedWhereItsCaIs(@TempDir Path folder)
      throws IOException {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    OpenSsl openssl = new OpenSsl(folder);
    openssl.ca();
    openssl.rsaKey("server");
    openssl.certificate("server");
    SSLContext tls =
        ClientTls.of(
            openssl.text("ca.crt"), openssl.text("server.crt"), openssl.text("server.key"));
    // As Red Hat has them, with words between.
    Path bundle = folder.resolve("bundle");
    Files.writeString(bundle, "# Our CA - of 2026\n" + openssl.text("ca.crt"));
    try (ReleaseServer mirror = new ReleaseServer(Optional.of(tls))) {
      mirror.text(PLACE, "v1.37.2");

      assertThat(newest(mirror.url(), Map.of("SSL_CERT_FILE", bundle.toString())))
          .hasToString("v1.37.2");
      assertThat(trouble(mirror.url(), Map.of())).isInstanceOf(Trouble.NoAnswer.class);
      assertThat(trouble(mirror.url(), Map.of("SSL_CERT_FILE", "/dev/null")))
          .isEqualTo(new Trouble.NoAuthorities("/dev/null"));
    }
  }

  private static Trouble trouble(String address, Map<String, String> environment) {
    return catchThrowableOfType(TroubleException.class, () -> newest(address, environment))
        .trouble();
  }

  private HttpHandler answersAndNotes(String name) {
    return exchange -> {
      try (exchange) {
        logins.add(name + " " + exchange.getRequestHeaders().getFirst("Authorization"));
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write("v1.37.2\n".getBytes(StandardCharsets.UTF_8));
      }
    };
  }

  private static Version newest(String address, Map<String, String> environment) {
    try (ReleaseSite site = ReleaseSite.at(address, environment, PATIENCE).orElseThrow()) {
      return site.newest(new Minor(1, 37));
    }
  }
}
