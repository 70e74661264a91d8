package io.kubegraft.observe.host;

import io.kubegraft.remote.Output;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A Debian host in a scratch folder, on which the real contents.sh runs.
public final class SiteHost implements UnableHost {
  /// All that left the host.
  public final List<String> answers = new CopyOnWriteArrayList<>();

  private final String name;
  private final Path root;
  private final LocalHost shell;

  public SiteHost(String name, Path folder, String shell) {
    this.name = name;
    this.root = folder.resolve(name);
    this.shell =
        new LocalHost(shell.split(" "))
            .editing(script ->
                "PATH=%s/tools:$PATH\n".formatted(root)
                    + script
                        .replace("cd / ", "cd " + root + " ")
                        .replace(" /var/lib/", " " + root + "/var/lib/")
                        .replace(" /usr/lib/sysimage", " " + root + "/usr/lib/sysimage"));
    file("/var/lib/dpkg/status", "Package: base-files\n");
    tool("dpkg-query", "");
    owned("base-files", "/etc/issue");
    file("/etc/hosts", "127.0.0.1 localhost\n::1 ip6-localhost\n10.0.0.9 " + name + "\n");
  }

  /// Adds to the file if it is there.
  public SiteHost file(String path, String text) {
    try {
      Files.createDirectories(at(path).getParent());
      Files.writeString(at(path), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return this;
  }

  /// dpkg lists what lies in /usr/sbin and /usr/lib without /usr.
  public SiteHost owned(String owner, String path) {
    return file(path, "of " + owner)
        .file(
            "/var/lib/dpkg/info/" + owner + ":amd64.list",
            path.replaceFirst("^/usr(?=/sbin|/lib)", "") + "\n");
  }

  public SiteHost enabled(String unit) {
    try {
      Path wants = Files.createDirectories(at("/etc/systemd/system/multi-user.target.wants"));
      Files.createSymbolicLink(wants.resolve(unit), Path.of("..", unit));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return this;
  }

  SiteHost tool(String tool, String script) {
    file("/tools/" + tool, "#!/bin/sh\n" + script);
    if (!at("/tools/" + tool).toFile().setExecutable(true)) {
      throw new IllegalStateException(tool + " can't be made a program");
    }
    return this;
  }

  private Path at(String path) {
    return root.resolve(path.substring(1));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Output run(String script, Duration deadline) {
    Output output = shell.run(script, deadline);
    answers.add(output.stdout() + output.stderr());
    return output;
  }
}
