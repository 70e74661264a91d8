package io.kubegraft.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.diagram.Diagram;
import io.kubegraft.diagram.Machine;
import io.kubegraft.diagram.State;
import io.kubegraft.plan.PlannedStory;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.run.RunFolder;
import io.kubegraft.view.Golden;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportTest {
  static final Problem JOIN_FAILED =
      new Problem(
          Code.JOIN,
          """
          kubeadm join on k8s-node3 failed with exit status 1: could not validate the API server
            [preflight] Running pre-flight checks
            error execution phase preflight: no JWS signature in the ConfigMap cluster-info\
          """,
          Next.on("k8s-node3", "journalctl -u kubelet -n 50").thenApply());

  private static final Pattern STYLE = Pattern.compile("<style>.*?</style>", Pattern.DOTALL);
  private static final Pattern PICTURE = Pattern.compile("<figure>.*?</figure>", Pattern.DOTALL);
  private static final int MEGABYTE = 1 << 20;

  @TempDir private Path root;

  private String page(Played run) throws IOException {
    return page(run.in(root));
  }

  private static String page(Path folder) {
    return Report.render(RunReader.read(folder), ZoneOffset.UTC);
  }

  @Test
  void thePictureOfAnUpgradeHasTheVersionThatEachNodeHasReached() throws IOException {
    KeptRun run =
        RunReader.read(
            Played.of(PlannedStory.upgrade()).failing("new-kubelet/w-2", JOIN_FAILED).in(root));
    RunContext setting = run.setting().orElseThrow();

    Diagram after = Pictures.after(run, setting.before(), setting.planned());

    assertThat(setting.planned().machines()).allMatch(it -> it.version().equals("v1.36.3"));
    assertThat(after.version()).isEqualTo("v1.36.3");
    assertThat(after.machines())
        .filteredOn(it -> it.version().equals("v1.35.4"))
        .map(Machine::host)
        .containsExactly("w-2", "w-3");
  }

  @Test
  void aNewNodeIsDrawnWithItsStatusAndVersionLikeItsSiblings() throws IOException {
    KeptRun run = RunReader.read(Played.of(PlannedStory.workers(1)).in(root));
    RunContext setting = run.setting().orElseThrow();

    assertThat(Pictures.after(run, setting.before(), setting.planned()).machines())
        .hasSize(setting.before().machines().size() + 1)
        .map(machine -> machine.status() + " " + machine.version())
        .containsOnly("Ready " + setting.before().machines().getLast().version());
  }

  @Test
  void thePageOfARunOfWhichOneHostFailed() throws IOException {
    String page = page(Played.of(PlannedStory.workers(2)).failing("join/k8s-node21", JOIN_FAILED));

    // Style and pictures are looked at, not read; the diagram has tests of its own.
    String text = PICTURE.matcher(STYLE.matcher(page).replaceAll("")).replaceAll("<figure/>");
    Golden.check("report", text.replace(root.toString(), "/runs"));
  }

  @Test
  void theStoryFitsIntoAMegabyteAndTellsOfEveryServer() throws IOException {
    String page = page(Played.of(PlannedStory.allAtOnce()));

    assertThat(page.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(MEGABYTE / 2);
    assertThat(page)
        .contains(
            "API server of k8s-node3",
            "etcd client that tries the next",
            "kube-apiserver on k8s-node1",
            "1 voter → 3 voters; quorum 2, tolerates 1 failure");
  }

  @Test
  void twoHundredHostsFitIntoAMegabyteAndThoseThatFailedAreShown() throws IOException {
    String page =
        page(Played.of(PlannedStory.workers(200)).failing("join/k8s-node219", JOIN_FAILED));

    assertThat(page.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(MEGABYTE);
    assertThat(page).contains("✘ join", "160 more hosts", "all of their steps are done");
    assertThat(linksWithoutEnd(page)).isEmpty();
  }

  @Test
  void aNodeThatWasRemovedIsInThePictureBeforeAndNotInTheOneAfter() throws IOException {
    String page = page(Played.of(PlannedStory.removal()));

    assertThat(page).contains("<h1>Remove 1 worker", "<dt>Removed</dt>");
    assertThat(Pattern.compile("data-host=\"k8s-node5\"").matcher(page).results()).hasSize(1);
  }

  @Test
  void aNodeThatCouldNotBeRemovedIsStillToBeRemoved() throws IOException {
    String page =
        page(
            Played.of(PlannedStory.removal())
                .failing(
                    "drain/k8s-node5",
                    new Problem(Code.DRAIN, "1 pod is not gone yet", Next.apply())));

    assertThat(page).contains("machine leaving", "✘ drain");
  }

  @Test
  void whatWasSeenAfterTheRunIsShownAndNotWhatThePlanCouldForesee() throws IOException {
    PlannedStory story = PlannedStory.removal();
    Diagram seen =
        Diagram.of(story.spec(), story.state(), Optional.empty()).with("k8s-node4", State.OFF);

    String page = page(Played.of(story).seen(seen));

    assertThat(Pattern.compile("data-host=\"k8s-node5\"").matcher(page).results()).hasSize(2);
    assertThat(page).contains("machine off");
  }

  @Test
  void everythingThatAPageLinksToIsOnIt() throws IOException {
    String page = page(Played.of(PlannedStory.allAtOnce()).failing("join/k8s-node3", JOIN_FAILED));

    assertThat(page).contains("href=\"#KG-JOIN\"");
    assertThat(linksWithoutEnd(page)).isEmpty();
  }

  private static List<String> linksWithoutEnd(String page) {
    return Pattern.compile("href=\"#([^\"]*)\"")
        .matcher(page)
        .results()
        .map(link -> link.group(1))
        .filter(id -> !page.contains("id=\"" + id + "\""))
        .distinct()
        .toList();
  }

  @Test
  void nothingIsLoadedFromAnywhere() throws IOException {
    String page = page(Played.of(PlannedStory.allAtOnce()));

    assertThat(page)
        .doesNotContain("<script", "<link", "<img", "@import", "url(")
        .contains("default-src 'none'".replace("'", "&#39;"));
    assertThat(
            Pattern.compile("(?:src|href)=\"([^#\"][^\"]*)\"")
                .matcher(page)
                .results()
                .map(MatchResult::group))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<script>alert(1)</script>",
        "\"><img src=x onerror=alert(1)>",
        "' onmouseover='alert(1)",
        "</style><script>alert(1)</script>",
        "</title></svg><script>alert(1)</script>"
      })
  void whatHostsAndPeopleSayIsTextAndNeverMarkup(String hostile) throws IOException {
    String harmless =
        page(Played.of(PlannedStory.workers(2)).failing("join/k8s-node21", JOIN_FAILED));
    Path folder =
        Played.of(PlannedStory.workers(2))
            .by(hostile)
            .failing(
                "join/k8s-node21", new Problem(Code.JOIN, hostile, Next.on("k8s-node21", hostile)))
            .in(root);
    // In the place of each host's name and of what each step said, wherever they are written.
    for (String file : List.of(RunFolder.JOURNAL, RunFolder.PROOF, RunFolder.SETTING)) {
      String json = hostile.replace("\"", "\\\"").replace("/", "\\/");
      Path path = folder.resolve(file);
      Files.writeString(
          path,
          Files.readString(path)
              .replace("k8s-node20", json)
              .replace("all of it", json)
              .replace("v1.20.2", json));
    }

    String page = page(folder);

    assertThat(page).contains(HtmlWriter.escaped(hostile));
    assertThat(tags(page)).isEqualTo(tags(harmless));
  }

  /// The names of all elements and of their attributes that occur.
  private static List<String> tags(String page) {
    return Pattern.compile("<[a-zA-Z]+|(?<=\" |<[a-zA-Z]{1,14} )[a-zA-Z-]+(?==\")")
        .matcher(STYLE.matcher(page).replaceAll(""))
        .results()
        .map(MatchResult::group)
        .distinct()
        .sorted()
        .toList();
  }

  @Test
  void aRunThatWasCutOffHasAPageThatTellsWhereAndWhatNow() throws IOException {
    Path folder = Played.of(PlannedStory.allAtOnce()).cutAfter(Duration.ofSeconds(20)).in(root);
    KeptRun run = RunReader.read(folder);
    String page = page(folder);

    assertThat(run.ending()).isEqualTo(Ending.CUT_OFF);
    assertThat(run.atWork())
        .isNotEmpty()
        .allSatisfy(step -> assertThat(page).contains(step.id().replace("/", " on ")));
    assertThat(run.felt()).isNotEmpty();
    assertThat(page)
        .contains(
            "aborted",
            "Aborted after",
            "kubegraft apply -i examples/4-add-etcd.ini",
            "the run did not finish");
  }

  @Test
  void aRunWhoseProcessIsThereIsRunning() throws IOException {
    try (RunFolder folder = RunFolder.create(root, Played.START)) {
      assertThat(RunReader.read(folder.path()).ending()).isEqualTo(Ending.RUNNING);
    }
  }

  @Test
  void aRunThatNeverHadAPlanDidNothingAndHasAPageThatSaysSo() throws IOException {
    Path folder;
    try (RunFolder run = RunFolder.create(root, Played.START)) {
      folder = run.path();
    }

    assertThat(RunReader.read(folder).ending()).isEqualTo(Ending.NOTHING);
    assertThat(page(folder)).contains("nothing done");
  }

  @Test
  void thePageIsWrittenWholeBesideWhatItIsMadeFrom() throws IOException {
    Path folder = Played.of(PlannedStory.workers(1)).in(root);

    Path page = Report.write(folder);

    assertThat(page).isEqualTo(folder.resolve("report.html"));
    assertThat(Files.readString(page)).startsWith("<!DOCTYPE html>").endsWith("</html>\n");
    assertThat(folder.resolve("report.html.part")).doesNotExist();
  }
}
