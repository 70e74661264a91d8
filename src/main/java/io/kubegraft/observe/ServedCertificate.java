package io.kubegraft.observe;

import io.kubegraft.time.TimeLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/// One TLS connection that is opened only to see which certificate is served; no secret is sent
/// over it, so whom it leads to need not be trusted. It stays open until closed: behind a proxy
/// that sends each connection to where there are fewest, several at once reach every server.
public final class ServedCertificate implements AutoCloseable {
  private final SSLSocket socket;
  private final X509Certificate certificate;

  private ServedCertificate(SSLSocket socket, X509Certificate certificate) {
    this.socket = socket;
    this.certificate = certificate;
  }

  /// @param localPort where 127.0.0.1 leads to who is asked
  /// @throws IOException if nobody answers, or no TLS
  public static ServedCertificate at(int localPort, Duration limit) throws IOException {
    int millis = Math.toIntExact(TimeLimits.stretched(limit).toMillis());
    Socket plain = new Socket();
    try {
      plain.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), localPort), millis);
      plain.setSoTimeout(millis);
      SSLSocket socket =
          (SSLSocket) onlyLooking().getSocketFactory().createSocket(plain, "", localPort, true);
      socket.startHandshake();
      Certificate first = socket.getSession().getPeerCertificates()[0];
      if (first instanceof X509Certificate certificate) {
        return new ServedCertificate(socket, certificate);
      }
      throw new IOException("the served certificate is not an X.509 certificate");
    } catch (IOException | RuntimeException e) {
      plain.close();
      throw e;
    }
  }

  /// The status line of an anonymous request, such as a kubelet's probe sends.
  public String probe(String path) throws IOException {
    socket
        .getOutputStream()
        .write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.UTF_8));
    return new String(
        socket.getInputStream().readNBytes("HTTP/1.0 200".length()), StandardCharsets.UTF_8);
  }

  public X509Certificate certificate() {
    return certificate;
  }

  /// Whether the cluster has issued it for this node's kubelet. Without one a kubelet signs its
  /// own, in another name.
  public boolean isIssuedTo(String nodeName) {
    X500Principal subject = certificate.getSubjectX500Principal();
    return List.of(subject.getName().split(",")).contains("CN=system:node:" + nodeName)
        && !certificate.getIssuerX500Principal().equals(subject);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // It was only opened to be looked at.
    }
  }

  private static SSLContext onlyLooking() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new Anybody()}, new SecureRandom());
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has TLS", e);
    }
  }

  private static final class Anybody extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
