package io.kubegraft.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxiesTest {
  private static final URI SAFE = URI.create("https://mirror.example.org/release/x");
  private static final URI OPEN = URI.create("http://mirror.example.org/release/x");

  @Test
  void eachKindOfAddressHasItsProxy() {
    Proxies proxies =
        Proxies.of(
            Map.of("HTTPS_PROXY", "http://192.0.2.1:3128", "http_proxy", "proxy.example.org"));

    assertThat(proxies.name(SAFE)).contains("192.0.2.1:3128");
    assertThat(proxies.name(OPEN)).contains("proxy.example.org:80");
    assertThat(Proxies.of(Map.of("HTTPS_PROXY", " ")).name(SAFE)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    // What NO_PROXY has, the address, and whether it is reached without the proxy.
    "*, http://a.example.org/, true",
    "example.org, http://example.org/, true",
    "example.org, http://a.example.org/, true",
    ".example.org, http://a.example.org/, true",
    "*.example.org, http://a.example.org/, true",
    "EXAMPLE.org, http://A.Example.ORG/, true",
    "example.org, http://notexample.org/, false",
    "a.example.org, http://example.org/, false",
    "example.org:8080, http://example.org:8080/, true",
    "example.org:8080, http://example.org/, false",
    "example.org:443, https://example.org/, true",
    "127.0.0.1, http://127.0.0.1:5000/, true",
    "10.0.0.0/8, http://10.9.8.7/, true",
    "10.0.0.0/8, http://11.9.8.7/, false",
    "192.168.4.0/22, http://192.168.7.1/, true",
    "192.168.4.0/22, http://192.168.8.1/, false",
    "10.0.0.0/8, http://ten.example.org/, false",
    "10.0.0.0/99, http://10.9.8.7/, false",
    "10.0.0.0/x, http://10.9.8.7/, false",
    "::1, http://[::1]:5000/, true",
    "[::1]:5000, http://[::1]:5000/, true",
    "fd00::/8, http://[fd12::1]/, true",
  })
  void someAddressesAreReachedWithoutAProxy(String entry, URI address, boolean direct) {
    Proxies proxies =
        Proxies.of(
            Map.of(
                "HTTPS_PROXY",
                "127.0.0.1:9",
                "HTTP_PROXY",
                "127.0.0.1:9",
                "NO_PROXY",
                "x, " + entry));

    assertThat(proxies.name(address).isEmpty()).isEqualTo(direct);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"socks5://u:hunter2@127.0.0.1:1", "http://u:hunter2@", "http://u:hunter2 @h"})
  void aProxyThatCannotBeUsedIsNamedByItsVariableAlone(String value) {
    assertThatThrownBy(() -> Proxies.of(Map.of("https_proxy", value)))
        .isInstanceOfSatisfying(
            TroubleException.class,
            e -> assertThat(e.trouble()).isEqualTo(new Trouble.BadProxy("https_proxy")))
        .message()
        .doesNotContain("hunter2");
  }

  @Test
  void whatIsReservedInAnAddressIsEscapedInItsPassword() {
    // printf 'me:a+b@c' | base64
    assertThat(Login.in(URI.create("http://me:a+b%40c@127.0.0.1")).map(Login::header))
        .contains("Basic bWU6YStiQGM=");
    assertThat(Login.in(OPEN)).isEmpty();
  }
}
