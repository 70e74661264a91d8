package io.kubegraft.session;

import io.kubegraft.observe.call.Digests;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.stream.Collectors;

/// The version that the build wrote into the jar.
public final class Version {
  private static final int DIGITS = 12;

  private Version() {}

  public static String name() {
    return "kubegraft "
        + Optional.ofNullable(Version.class.getPackage().getImplementationVersion())
            .orElse("(unpackaged)");
  }

  /// Builds between two releases have one name; these are told apart by what is in them.
  static String exact() {
    String name = name();
    if (!name.endsWith("-SNAPSHOT")) {
      return name;
    }
    // Not by the class's code source: from the file of classes of a folder that was moved it has
    // none.
    URL own = Version.class.getResource("Version.class");
    try {
      return own != null && own.openConnection() instanceof JarURLConnection jar
          ? name + " " + build(jar.getJarFile())
          : name;
    } catch (IOException e) {
      return name;
    }
  }

  /// From the checksums that the jar has of its files, whenever they were written.
  private static String build(JarFile jar) {
    String content =
        jar.stream()
            .map(entry -> entry.getName() + " " + entry.getCrc())
            .sorted()
            .collect(Collectors.joining("\n"));
    return Digests.sha256(content.getBytes(StandardCharsets.UTF_8)).substring(0, DIGITS);
  }
}
