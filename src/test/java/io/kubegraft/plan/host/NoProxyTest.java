package io.kubegraft.plan.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoProxyTest {
  /// The answers are those of Go's `http.ProxyFromEnvironment`.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                       | api.example.org | false
          ''                       | localhost       | true
          ''                       | 127.0.0.2       | true
          ''                       | ::1             | true
          *                        | api.example.org | true
          a, API.example.org ,b    | api.example.org | true
          a api.example.org        | api.example.org | false
          example.org              | api.example.org | true
          ample.org                | api.example.org | false
          .example.org             | api.example.org | true
          *.example.org            | api.example.org | true
          .api.example.org         | api.example.org | false
          api.*                    | api.example.org | false
          api.example.org:6443     | api.example.org | true
          api.example.org:443      | api.example.org | false
          127.0.0.1,10.0.0.0/8     | k8s-api.local   | false
          10.0.0.0/8               | 10.1.2.3        | true
          10.0.0.0/16              | 10.1.2.3        | false
          10.1.2.*                 | 10.1.2.3        | false
          10.1.2.3:6443            | 10.1.2.3        | true
          10.1.2.30,,              | 10.1.2.3        | false
          fd00:0::1                | fd00::1         | true
          [fd00::1]:6443           | fd00::1         | true
          fd00::/64                | fd00::1         | true
          """)
  void exceptionsAreReadAsGoReadsThem(String exceptions, String host, boolean direct) {
    assertThat(NoProxy.covers(exceptions, host, "6443")).isEqualTo(direct);
  }
}
