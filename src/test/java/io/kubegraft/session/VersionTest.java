package io.kubegraft.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionTest {
  private static final String CLASS = "io/kubegraft/session/Version.class";

  @TempDir private Path folder;

  @Test
  void aBuildIsKnownByItsContentAlsoWhereItsClassesHaveNoLocation() throws Exception {
    String one = exact("one.jar", "a", 0);

    assertThat(one).matches("kubegraft 1.0-SNAPSHOT [0-9a-f]{12}");
    assertThat(exact("later.jar", "a", 1_800_000_000_000L)).isEqualTo(one);
    assertThat(exact("other.jar", "b", 0)).isNotEqualTo(one);
  }

  private String exact(String name, String content, long time) throws Exception {
    byte[] version;
    try (InputStream in = Objects.requireNonNull(Version.class.getResourceAsStream("/" + CLASS))) {
      version = in.readAllBytes();
    }
    Path jar = folder.resolve(name);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      put(out, CLASS, version, time);
      put(out, "content", content.getBytes(StandardCharsets.UTF_8), time);
    }
    try (Moved loader = new Moved(jar)) {
      Method exact = loader.define(version).getDeclaredMethod("exact");
      exact.setAccessible(true);
      return String.valueOf(exact.invoke(null));
    }
  }

  private static void put(JarOutputStream out, String name, byte[] bytes, long time)
      throws IOException {
    JarEntry entry = new JarEntry(name);
    entry.setTime(time);
    out.putNextEntry(entry);
    out.write(bytes);
  }

  /// Gives a class no location, as the JVM does with the file of classes of a folder that was
  /// moved.
  private static final class Moved extends URLClassLoader {
    Moved(Path jar) throws IOException {
      super(new URL[] {jar.toUri().toURL()}, VersionTest.class.getClassLoader());
    }

    Class<?> define(byte[] version) {
      definePackage("io.kubegraft.session", null, null, null, null, "1.0-SNAPSHOT", null, null);
      return defineClass(Version.class.getName(), version, 0, version.length);
    }

    @Override
    public URL getResource(String name) {
      return findResource(name);
    }
  }
}
