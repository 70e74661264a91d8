package io.kubegraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.step.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The manual: README and docs/, and the pages for developers.
class DocsTest {
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`\n]*`");
  private static final int LONGEST_README = 150;

  private static List<Path> pages() throws IOException {
    try (Stream<Path> docs = Files.walk(Path.of("docs"))) {
      return Stream.concat(
              docs.filter(page -> page.toString().endsWith(".md")),
              Stream.of(
                      "README.md",
                      "README.ru.md",
                      "CONTRIBUTING.md",
                      "SECURITY.md",
                      "lab/README.md",
                      "examples/README.md")
                  .map(Path::of))
          .toList();
    }
  }

  @Test
  void everyLinkLeadsToAPageOrAHeadingThatIsThere() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : pages()) {
      for (var link :
          LINK.matcher(CODE.matcher(Files.readString(page)).replaceAll("")).results().toList()) {
        String target = link.group(1);
        if (!target.contains("://") && !isThere(page, target)) {
          broken.add(page + ": " + target);
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  private static boolean isThere(Path page, String target) throws IOException {
    String[] parts = target.split("#", 2);
    Path file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
    return Files.exists(file)
        && (parts.length == 1 || headings(Files.readString(file)).contains(parts[1]));
  }

  /// As they are called in links.
  private static List<String> headings(String text) {
    return text.lines()
        .filter(line -> line.matches("#{1,6} .*"))
        .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
        .map(line -> line.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
        .toList();
  }

  @Test
  void everyPageIsInTheIndex() throws IOException {
    String index = Files.readString(Path.of("README.md"));
    assertThat(pages())
        .filteredOn(page -> page.startsWith("docs") && page.getNameCount() == 3)
        .hasSizeGreaterThan(20)
        .allSatisfy(page -> assertThat(index).contains("(" + page + ")"));
  }

  @Test
  void bothReadmesHaveTheSameLinks() throws IOException {
    assertThat(found(LINK.pattern(), "README.ru.md").stream().skip(1))
        .containsExactlyElementsOf(found(LINK.pattern(), "README.md").stream().skip(1).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Add a worker",
        "Replace a dead host",
        "certificate has expired",
        "database space exceeded",
        "Resume an interrupted run",
        "Roll back"
      })
  void aCommonTaskIsOnAPageThatTheReadmeLinksTo(String task) throws IOException {
    List<String> linked = new ArrayList<>();
    for (String page : found("\\]\\((docs/guides/[^)#]+)", "README.md")) {
      linked.add(Files.readString(Path.of(page)));
    }
    assertThat(linked).anyMatch(page -> page.contains(task));
  }

  @Test
  void thePageOnJsonListsTheKindsOfStepsAndThePhasesThatThereAre() throws IOException {
    Set<String> kinds = new TreeSet<>();
    try (Stream<Path> files = Files.list(Path.of("src/main/java/io/kubegraft/plan/step"))) {
      for (Path file : files.toList()) {
        Pattern.compile("(?:new Handling|return open)\\(([^,;]*)[,;]")
            .matcher(Files.readString(file))
            .results()
            .forEach(found -> kinds.addAll(between('"', found.group(1))));
      }
    }

    assertThat(listedAs("kind"))
        .as("the row `kind` of docs/reference/json.md")
        .containsExactlyInAnyOrderElementsOf(kinds);
    List<String> phases = Stream.of(Phase.values()).map(Phase::id).toList();
    assertThat(listedAs("phase"))
        .as("the row `phase` of docs/reference/json.md")
        .containsExactlyInAnyOrderElementsOf(phases);
    assertThat(
            new ObjectMapper()
                .readTree(Path.of("docs/plan.schema.json").toFile())
                .findValue("phase")
                .path("enum"))
        .as("the phases in docs/plan.schema.json")
        .map(JsonNode::asText)
        .containsExactlyInAnyOrderElementsOf(phases);
  }

  private static List<String> listedAs(String field) throws IOException {
    String start = "| `" + field + "` |";
    return between(
        '`',
        Files.readAllLines(Path.of("docs/reference/json.md")).stream()
            .filter(line -> line.startsWith(start))
            .findFirst()
            .orElseThrow()
            .substring(start.length()));
  }

  private static List<String> between(char quote, String text) {
    return Pattern.compile("%1$s(.*?)%1$s".formatted(quote))
        .matcher(text)
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  @Test
  void theExampleOfABalancersHookIsReadAsItIsMeant() throws IOException {
    String example =
        Stream.of(Files.readString(Path.of("docs/guides/other-clusters.md")).split("```"))
            .filter(part -> part.contains("kubegraft_balancer_hook="))
            .findFirst()
            .orElseThrow();

    assertThat(Specs.of("[kube_control_plane]\ncp1\n[kube_node]\nw1\n" + example).wishes())
        .hasEntrySatisfying(
            "kubegraft_balancer_hook", it -> assertThat(it.value()).isEqualTo("/opt/lb/pool.sh"));
  }

  @Test
  void theArchitectureIsReadInOneSitting() throws IOException {
    assertThat(Files.size(Path.of("docs/development/architecture.md"))).isLessThanOrEqualTo(12_000);
  }

  @Test
  void theReadmeIsReadInOneSitting() throws IOException {
    assertThat(Files.readAllLines(Path.of("README.md"))).hasSizeLessThanOrEqualTo(LONGEST_README);
    assertThat(Files.readAllLines(Path.of("README.ru.md")))
        .hasSizeLessThanOrEqualTo(LONGEST_README);
  }

  @Test
  void everyPromiseAndRefusalHasAnOwner() throws IOException {
    List<String> owned =
        found("(?m)^\\| (.*?)(?: …)? \\| `\\w+(?:Test|IT)", "docs/development/test-owners.md");

    assertThat(found("(?m)^\\* \\*\\*(.*?)\\*\\*", "README.md")).isNotEmpty().isSubsetOf(owned);
    assertThat(found("(?m)^\\| (?!Condition |---)(.*?) \\|", "docs/reference/refusals.md"))
        .isNotEmpty()
        .allMatch(refusal -> owned.stream().anyMatch(refusal::startsWith));
  }

  @Test
  void everyOwnerExists() throws IOException {
    Set<String> tests = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String type = file.getFileName().toString().replace(".java", "");
        tests.add(type);
        found("(?:void|<DynamicTest>)\\s+(\\w+)\\(", file.toString())
            .forEach(name -> tests.add(type + "#" + name));
      }
    }

    assertThat(found("`(\\w+(?:Test|IT)(?:#\\w+)?)`", "docs/development/test-owners.md"))
        .isNotEmpty()
        .allMatch(tests::contains);
  }

  private static List<String> found(String pattern, String file) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(Path.of(file)))
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
