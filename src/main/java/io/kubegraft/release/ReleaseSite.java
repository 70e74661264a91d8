package io.kubegraft.release;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/// Where releases are published, or a mirror of it: what lies at which address, and its small
/// texts.
public final class ReleaseSite implements AutoCloseable {
  /// A version, a list of checksums or an image's manifest. What is longer is something else.
  private static final int LONGEST_TEXT = 1 << 18;

  private static final int SHOWN = 60;
  private static final int OK = 200;
  static final int NOT_FOUND = 404;

  private final URI base;
  private final Patience patience;
  private final Web web;
  private final Tries tries;

  private ReleaseSite(
      URI base, Optional<Login> login, Map<String, String> environment, Patience patience) {
    this.base = base;
    this.patience = patience;
    this.web = new Web(base, login, environment, patience);
    this.tries = new Tries(patience);
  }

  /// @param address such as `https://mirror.example.org/k8s`; may have a login
  /// @param environment has the proxies
  /// @return empty if it is no address of a site
  /// @throws TroubleException if a variable of the environment can't be used
  public static Optional<ReleaseSite> at(
      String address, Map<String, String> environment, Patience patience) {
    try {
      URI typed = URI.create(address.replaceFirst("/+$", ""));
      boolean web =
          "http".equalsIgnoreCase(typed.getScheme()) || "https".equalsIgnoreCase(typed.getScheme());
      if (!web
          || typed.getHost() == null
          || typed.getRawQuery() != null
          || typed.getRawFragment() != null) {
        return Optional.empty();
      }
      String plain = typed.getRawAuthority().replaceFirst(".*@", "");
      URI base = URI.create(typed.getScheme() + "://" + plain + typed.getRawPath());
      return Optional.of(new ReleaseSite(base, Login.in(typed), environment, patience));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// Without its login.
  public URI base() {
    return base;
  }

  URI address(Version version, Architecture architecture, ReleaseFile file) {
    return under("release/" + version + "/bin/linux/" + architecture + "/" + file.fileName());
  }

  URI under(String path) {
    return URI.create(base + "/" + path);
  }

  /// @throws TroubleException if the site knows none, or does not answer
  public Version newest(Minor minor) {
    URI address = under("release/stable-" + minor + ".txt");
    try {
      return text(
          address, text -> Version.parse(text).filter(version -> version.minor().equals(minor)));
    } catch (TroubleException e) {
      throw e.trouble() instanceof Trouble.Status(URI _, int status) && status == NOT_FOUND
          ? new TroubleException(new Trouble.NoSuchVersion(minor.toString(), address))
          : e;
    }
  }

  /// What the site says that this file's checksum is.
  Sha256 checksum(URI file) {
    return checksumIn(URI.create(file + ".sha256"));
  }

  /// The only checksum in a file. Some have a file name after it, as sha256sum writes it.
  Sha256 checksumIn(URI file) {
    return text(file, text -> Sha256.parse(text.split("\\s", 2)[0]));
  }

  /// The same from a list of checksums.
  Sha256 checksum(URI list, String file) {
    return text(list, text -> Sha256.listed(text, file));
  }

  private <T> T text(URI address, Function<String, Optional<T>> meaning) {
    return small(address, Map.of(), body -> meaning.apply(text(body)));
  }

  private static String text(byte[] body) {
    return new String(body, StandardCharsets.UTF_8).strip();
  }

  /// @param meaning empty if it is not what such an address has
  <T> T small(URI address, Map<String, String> headers, Function<byte[], Optional<T>> meaning) {
    return read(address, headers, LONGEST_TEXT, meaning);
  }

  /// The same for a text of up to `longest` bytes.
  <T> T read(
      URI address,
      Map<String, String> headers,
      int longest,
      Function<byte[], Optional<T>> meaning) {
    return tries.until(
        () -> {
          HttpResponse<InputStream> response = web.ask("GET", address, headers);
          try (Body body = new Body(response.body(), patience.silence())) {
            if (response.statusCode() != OK) {
              throw new TroubleException(new Trouble.Status(address, response.statusCode()));
            }
            byte[] content = body.start(longest);
            String text = text(content);
            return meaning
                .apply(content)
                .orElseThrow(() ->
                    new TroubleException(
                        new Trouble.Nonsense(
                            address, text.substring(0, Math.min(text.length(), SHOWN)))));
          } catch (IOException e) {
            throw new TroubleException(new Trouble.NoAnswer(address, Optional.empty(), e));
          }
        },
        () -> 0,
        _ -> {});
  }

  /// How long a file is, where the site says so.
  ///
  /// @throws TroubleException if there is no such file
  OptionalLong size(URI file) {
    HttpResponse<InputStream> response;
    try {
      response = web.ask("HEAD", file, Map.of());
      response.body().close();
    } catch (TroubleException | IOException e) {
      // Not every mirror knows this question. What is wrong shows when the file is fetched.
      return OptionalLong.empty();
    }
    if (response.statusCode() == NOT_FOUND) {
      throw new TroubleException(new Trouble.Status(file, response.statusCode()));
    }
    return response.statusCode() == OK
        ? response.headers().firstValueAsLong("Content-Length")
        : OptionalLong.empty();
  }

  Web web() {
    return web;
  }

  Tries tries() {
    return tries;
  }

  Patience patience() {
    return patience;
  }

  @Override
  public void close() {
    web.close();
  }
}
