package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.observe.call.OpenSsl;
import io.kubegraft.observe.host.CertificateProbe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsSecretsTest extends AgainstFakeApi {
  @Test
  void aCertificateIsFoundUnderAnyKeyOfAnOpaqueSecret(@TempDir Path directory) {
    OpenSsl openssl = new OpenSsl(directory);
    openssl.ca();
    openssl.rsaKey("leaf");
    openssl.certificate("leaf");
    String leaf = openssl.text("leaf.crt");
    String authority = openssl.text("ca.crt");
    put("ingress", "kubernetes.io/tls", "tls.crt", leaf + authority);
    put("minio", "Opaque", "public.crt", leaf);
    put("with-key", "Opaque", "client.pem", openssl.text("leaf.key") + leaf);
    put("trust", "Opaque", "ca.crt", authority);
    put("password", "Opaque", "password", "secret");
    put(
        "damaged",
        "Opaque",
        "tls.crt",
        "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----");
    X509Certificate ca = CertificateProbe.chain(base64(authority)).getFirst();

    assertThat(api.tlsSecrets().with(chain -> CertificateProbe.isSignedBy(chain.getFirst(), ca)))
        .containsExactlyInAnyOrder("shop/ingress", "shop/minio", "shop/with-key");
  }

  private static void put(String name, String type, String key, String value) {
    fake.put(
        "/api/v1/namespaces/shop/secrets/" + name,
        """
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"namespace": "shop", "name": "%s"},
         "type": "%s", "data": {"%s": "%s"}}
        """
            .formatted(name, type, key, base64(value)));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
  }
}
