package io.kubegraft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the integration tests that have already passed on this machine with the same inputs, so
/// `./test --cluster` can skip them.
///
/// A test's inputs are the classes that it reaches, the files of the checkout that those classes
/// name, the files in `ALWAYS`, and the JDK. A pass is a file named by their hash. This needs no
/// Git history, and a test that is not recognized here runs.
final class UnchangedTests {
  private static final List<String> ALWAYS =
      List.of(
          "pom.xml",
          "kubegraft",
          "dist/start",
          "examples",
          "src/main/resources",
          "src/test/resources");
  private static final Pattern CLASS = Pattern.compile("io[./]kubegraft[./][\\w./$]*\\w");
  private static final Pattern PATH =
      Pattern.compile("(?<![\\w/-])(docs|lab|dist|bench|src|\\.ci|\\.github)/[\\w./-]*");

  private final Path root;
  private final Path passes;
  private final Map<Path, String> hashes = new HashMap<>();
  private final Map<Path, Set<Path>> references = new HashMap<>();

  UnchangedTests(Path root, Path passes) {
    this.root = root;
    this.passes = passes;
  }

  /// Prints the unchanged tests as patterns for Surefire. The arguments are the directory of
  /// passes, and one for the new passes, which the caller moves there once the tests have passed.
  /// They are named now, because a file may be edited while the tests run.
  public static void main(String[] args) throws IOException {
    UnchangedTests tests = new UnchangedTests(Path.of("").toAbsolutePath(), Path.of(args[0]));
    tests.unchanged().forEach(System.out::println);
    tests.writeNewPasses(Path.of(args[1]));
  }

  List<String> unchanged() throws IOException {
    return passFiles().entrySet().stream()
        .filter(test -> Files.exists(test.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  void writeNewPasses(Path directory) throws IOException {
    Files.createDirectories(directory);
    for (Map.Entry<String, Path> test : passFiles().entrySet()) {
      // An old pass keeps its date, so it expires.
      if (!Files.exists(test.getValue())) {
        Files.writeString(directory.resolve(test.getValue().getFileName()), test.getKey() + "\n");
      }
    }
  }

  /// By the test's source file, relative to the source root.
  private SortedMap<String, Path> passFiles() throws IOException {
    Path classes = root.resolve("target/test-classes");
    SortedMap<String, Path> files = new TreeMap<>();
    for (Path file : filesIn(classes)) {
      String name = classes.relativize(file).toString();
      if (name.endsWith("Test.class") && !name.contains("$") && isIntegrationTest(file)) {
        files.put(name.replace(".class", ".java"), passes.resolve(hashOfInputs(file)));
      }
    }
    return files;
  }

  private static boolean isIntegrationTest(Path file) throws IOException {
    String text = text(file);
    return text.contains("org/junit/jupiter/api/Tag;") && text.contains("integration");
  }

  private String hashOfInputs(Path test) throws IOException {
    Set<Path> inputs = new TreeSet<>(ALWAYS.stream().map(root::resolve).toList());
    Deque<Path> next = new ArrayDeque<>(List.of(test));
    while (!next.isEmpty()) {
      Path input = next.pop();
      if (inputs.add(input) && input.toString().endsWith(".class")) {
        next.addAll(referencesOf(input));
      }
    }
    StringBuilder all = new StringBuilder(Runtime.version() + " " + root.relativize(test));
    for (Path input : inputs) {
      all.append(hashOf(input));
    }
    return sha256(all.toString());
  }

  /// Class names and string constants are plain text in a class file.
  private Set<Path> referencesOf(Path classFile) throws IOException {
    Set<Path> found = references.get(classFile);
    if (found != null) {
      return found;
    }
    found = new TreeSet<>();
    String text = text(classFile);
    for (String name : matches(CLASS, text)) {
      for (String classes : List.of("target/classes", "target/test-classes")) {
        found.add(root.resolve(classes).resolve(name.replace('.', '/') + ".class"));
      }
    }
    found.removeIf(path -> !Files.exists(path));
    for (String name : matches(PATH, text)) {
      // The lab's scripts call each other, and a test may complete a name at run time.
      Path path = root.resolve(name.startsWith("lab/") ? "lab" : name);
      found.add(Files.exists(path) ? path : path.resolveSibling(""));
    }
    references.put(classFile, found);
    return found;
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group).toList();
  }

  private String hashOf(Path input) throws IOException {
    String hash = hashes.get(input);
    if (hash == null) {
      StringBuilder all = new StringBuilder();
      for (Path file : filesIn(input)) {
        all.append(root.relativize(file)).append(sha256(text(file)));
      }
      hash = sha256(all.toString());
      hashes.put(input, hash);
    }
    return hash;
  }

  private static List<Path> filesIn(Path path) throws IOException {
    if (!Files.exists(path)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(path)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  private static String sha256(String text) {
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
