package io.kubegraft.session;

import io.kubegraft.problem.Next;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.web.LocalServer;
import io.kubegraft.web.Routes;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.util.Optional;

/// Lets the operator's browser look on, where that is wanted.
public final class Browser implements AutoCloseable {
  private final Optional<LocalServer> server;

  private Browser(Optional<LocalServer> server) {
    this.server = server;
  }

  public static Browser notWanted() {
    return new Browser(Optional.empty());
  }

  /// @param port 0 for any that is free
  public static Browser on(int port, Routes pages) {
    if (port < 0 || port > 65_535) {
      throw new InputException(
          "there is no port " + port, Next.words("use one from 1 to 65535, or leave it out"));
    }
    try {
      return new Browser(Optional.of(LocalServer.start(port, pages)));
    } catch (IOException e) {
      throw new InputException(
          "port " + port + " of 127.0.0.1 can't be used: " + PlainWords.of(e),
          Next.here("ss -ltnp 'sport = :" + port + "'")
              .as("shows which process uses it; or omit the port"));
    }
  }

  /// Opens a page where there is a desktop, and prints its address in any case.
  ///
  /// @param out where a person looks
  public void show(String path, PrintStream out) {
    server.ifPresent(open -> {
      URI address = open.address(path);
      out.println("Browser:         " + address);
      if (!Desktop.open(address.toString(), System.getenv())) {
        out.println(
            "                 (from another machine first: ssh -N -L %1$d:127.0.0.1:%1$d %2$s)"
                .formatted(open.port(), CurrentUser.userAtMachine()));
      }
      out.flush();
    });
  }

  @Override
  public void close() {
    server.ifPresent(LocalServer::close);
  }
}
