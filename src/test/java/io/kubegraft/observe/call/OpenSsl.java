package io.kubegraft.observe.call;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Keys and certificates as operators' tools make them: by openssl, in a scratch folder.
public final class OpenSsl {
  private static final Map<String, String> RSA_KEYS = new ConcurrentHashMap<>();

  private final Path folder;

  public OpenSsl(Path folder) {
    this.folder = folder;
  }

  /// A CA, `ca.crt` and `ca.key`.
  public void ca() {
    run("genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out ca.key");
    run("req -x509 -new -sha256 -days 2 -key ca.key -subj /CN=test-ca -out ca.crt");
  }

  /// An RSA key takes up to a second to generate, so all tests of a JVM share one for each name.
  public void rsaKey(String name) {
    write(
        name + ".key",
        RSA_KEYS.computeIfAbsent(
            name,
            _ -> {
              run("genrsa -out " + name + ".key 2048");
              return text(name + ".key");
            }));
  }

  /// A certificate for that key, signed by the CA, for 127.0.0.1 and for both ends of TLS.
  public void certificate(String name) {
    certificate(name, "IP:127.0.0.1,DNS:localhost");
  }

  /// @param names such as `IP:127.0.0.1,DNS:localhost`
  void certificate(String name, String names) {
    write(name + ".ext", "subjectAltName=" + names + "\nextendedKeyUsage=serverAuth,clientAuth\n");
    run("req -new -sha256 -key " + name + ".key -subj /CN=" + name + " -out " + name + ".csr");
    run(
        "x509 -req -sha256 -days 2 -CA ca.crt -CAkey ca.key -CAcreateserial -in "
            + name
            + ".csr -extfile "
            + name
            + ".ext -out "
            + name
            + ".crt");
  }

  public Path file(String name) {
    return folder.resolve(name);
  }

  public String text(String name) {
    try {
      return Files.readString(file(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void write(String name, String text) {
    try {
      Files.writeString(file(name), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void run(String arguments) {
    List<String> command = new ArrayList<>(List.of("openssl"));
    command.addAll(Arrays.asList(arguments.split(" ", -1)));
    try {
      Path log = folder.resolve("openssl.log");
      Process process =
          new ProcessBuilder(command)
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      if (!process.waitFor(60, TimeUnit.SECONDS) || process.exitValue() != 0) {
        process.destroyForcibly();
        throw new IllegalStateException(command + ": " + Files.readString(log));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
