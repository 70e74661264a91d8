package io.kubegraft.story;

import io.kubegraft.observe.call.Digests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Which stories have passed with the files that are there now, so that `./test --all` continues
/// where it was stopped. A change of the manual or of another story takes nothing back.
record Passed(Path checkout) {
  boolean has(String story) {
    return Files.exists(file(story)) && LocalProgram.read(file(story)).equals(digest(story));
  }

  /// @param digest from before the story ran
  void add(String story, String digest) {
    try {
      Files.createDirectories(file(story).getParent());
      Files.writeString(file(story), digest);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path file(String story) {
    return checkout.resolve("target/stories/passed").resolve(story);
  }

  /// Of all that the story depends on.
  String digest(String story) {
    StringBuilder all = new StringBuilder();
    Stream.of(
            "src/main",
            "src/test/resources",
            Selection.SOURCES.toString(),
            "lab",
            "examples",
            "pom.xml",
            "kubegraft",
            "dist")
        .map(checkout::resolve)
        .filter(Files::exists)
        .forEach(root -> add(root, story, all));
    return Digests.sha256(all.toString().getBytes(StandardCharsets.UTF_8));
  }

  private void add(Path root, String story, StringBuilder all) {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = file.getFileName().toString();
        if (name.equals(story + ".java") || !name.matches(".*(IT\\.java|Test\\.java|\\.md)")) {
          all.append(checkout.relativize(file)).append(Digests.sha256(Files.readAllBytes(file)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
