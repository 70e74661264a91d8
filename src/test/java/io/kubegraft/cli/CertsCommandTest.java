package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertsCommandTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          certs --expiring 30                         | expected a time such as 12h, 30d
          certs --expiring 999999999y                 | of at most 100y
          certs -o yaml                               | expected text, json or prometheus
          certs renew --valid-for 1h                  | at least one day
          certs renew --add-san https://a.example.org | is not a DNS name or an IP address
          certs renew --add-san a.example.org:6443   | is not a DNS name or an IP address
          certs renew --add-san 10.0.0.300           | is not a DNS name or an IP address
          certs renew --out plan.json                 | needs --plan
          certs renew --extend-ca 10d                 | at least 30 days
          certs renew --csr-dir pom.xml              | is a file
          certs rotate                                | WHAT
          certs rotate etcd                           | expected ca, etcd-ca, front-proxy-ca
          certs -o json rotate ca                     | options must come after `rotate`
          certs --expiring 30d renew                  | --expiring 30d
          """)
  void whatCannotBeMeantIsRefusedBeforeAnyHostIsContacted(String typed, String answer) {
    Cli cli = Cli.run((typed + " -i examples/1-start.ini").split(" "));

    assertThat(cli.exit()).isEqualTo(3);
    assertThat(cli.complaint()).contains(answer);
  }
}
