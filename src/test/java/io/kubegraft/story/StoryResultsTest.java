package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.observe.host.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoryResultsTest {
  private static final StoryClass ETCD = new StoryClass("EtcdIT", "CareStory", 1, "graft/etcd/");
  private static final List<StoryClass> STORIES =
      List.of(
          new StoryClass("ChainIT", "Object", 1, ""),
          ETCD,
          new StoryClass("NodeIT", "Object", 1, "graft/node/"));

  @TempDir Path root;
  private Checkout checkout;
  private StoryResults results;

  @BeforeEach
  void everyStoryHasPassed() throws IOException {
    assumeTrue(LocalHost.has("git"), "git is not installed");
    checkout = new Checkout(root);
    results = new StoryResults(checkout);
    git("init -q -b main");
    git("config user.name test");
    git("config user.email test@example.org");
    git("config commit.gpgsign false");
    write("pom.xml", "  <version>1.2.3-SNAPSHOT</version>");
    write(".gitattributes", Files.readString(Path.of(".gitattributes")));
    write("src/main/graft/etcd/Old.java", "class Old {}");
    write(StoryResults.FILE, "");
    commit();
    STORIES.forEach(story -> ran(story.name(), true, 0));
    commit();
  }

  @ParameterizedTest
  @CsvSource({
    "src/main/graft/etcd/A.java, ChainIT EtcdIT",
    "src/main/view/A.java, ChainIT",
    "lab/lab, ChainIT",
    "lab/README.md, ''",
    "bench/figures, ''",
    "src/test/graft/etcd/ATest.java, ''",
    StoryClass.SOURCES + "NodeIT.java, NodeIT",
    StoryClass.SOURCES + "CareStory.java, ChainIT EtcdIT"
  })
  void aFixRerunsTheChainsAndTheStoriesThatCoverIt(String path, String rerun) throws IOException {
    write(path, "fixed");
    assertThat(pending()).isEqualTo(rerun);
    commit();
    assertThat(pending()).isEqualTo(rerun);
  }

  @Test
  void aMovedFileAffectsTheStoriesOfItsOldPath() {
    git("mv src/main/graft/etcd/Old.java src/main/Old.java");
    assertThat(pending()).isEqualTo("ChainIT EtcdIT");
  }

  @Test
  void aPassCountsForItsOwnReleaseOnly() throws IOException {
    write("pom.xml", "  <version>1.2.3</version>");
    assertThat(pending()).isEqualTo("ChainIT");
    write("pom.xml", "  <version>1.2.4-SNAPSHOT</version>");
    assertThat(results.whyPending(ETCD)).contains("has not run for 1.2.4");
  }

  @Test
  void aPassOnACommitOutsideTheHistoryDoesNotCount() {
    ran("EtcdIT", true, 1);
    git("commit --amend -m other");
    assertThat(results.whyPending(ETCD).orElseThrow()).contains("not in this branch's history");
  }

  @Test
  void uncommittedSourcesHaveNoCommitToRecord() throws IOException {
    write("src/main/New.java", "");
    assertThat(checkout.commit()).isEmpty();
  }

  @Test
  void resultsOfTwoMachinesMergeWithoutConflictAndTheNewestWins() {
    git("checkout -b other");
    ran("EtcdIT", false, 2);
    ran("NodeIT", false, 1);
    commit();
    git("checkout main");
    ran("EtcdIT", true, 1);
    ran("NodeIT", true, 2);
    commit();
    git("merge --no-edit other");

    assertThat(pending()).isEqualTo("EtcdIT");
  }

  @Test
  void aDamagedLineIsNamed() throws IOException {
    write(StoryResults.FILE, "EtcdIT passed\n");
    assertThatThrownBy(this::pending).hasMessageContainingAll(StoryResults.FILE, "EtcdIT passed");
  }

  @Test
  void aResultKeepsTheOriginOfItsAddons() {
    assertThat(results.latest().values())
        .extracting(StoryResults.Result::addons)
        .containsExactly("", "kubegraft fetch; a@1", "");
  }

  @ParameterizedTest
  @CsvSource({
    "src/main/graft/StackedJoin.java, false, 'AddWorkerIT,KubeadmChainIT'",
    "src/main/layout/A.java, true, KubesprayChainIT",
    "src/main/run/A.java, true, 'AddWorkerIT,KubeadmChainIT'",
    "src/main/run/A.java, false, KubesprayChainIT",
    "src/test/layout/ATest.java, true, 'AddWorkerIT,KubeadmChainIT'"
  })
  void theChangedFilesSelectTheChainOrElseTheOlderPassDoes(
      String path, boolean kubeadmIsBuilt, String stories) throws IOException {
    ran("KubeadmChainIT", true, 1);
    ran("KubesprayChainIT", true, 2);
    write(path, "changed");

    assertThat(selection(kubeadmIsBuilt).stories()).isEqualTo(stories);
  }

  @Test
  void aChangeSelectsAChainOnlyUntilThatChainPasses() throws IOException {
    ran("KubeadmChainIT", true, 1);
    ran("KubesprayChainIT", true, 2);
    write("src/main/graft/StackedJoin.java", "");
    commit();
    ran("KubeadmChainIT", true, 3);

    assertThat(selection(true).chain()).isEqualTo(ChainSelection.Chain.KUBESPRAY);
  }

  @Test
  void aCheckoutWithoutHistoryGetsAChain() throws IOException {
    ran("KubesprayChainIT", true, 2);
    Files.move(root.resolve(".git"), root.resolve("history"));

    assertThat(selection(true).chain()).isEqualTo(ChainSelection.Chain.KUBESPRAY);
  }

  private ChainSelection.Choice selection(boolean kubeadmIsBuilt) {
    return new ChainSelection(checkout, List.of(results), kubeadmIsBuilt).choose();
  }

  private String pending() {
    return STORIES.stream()
        .filter(story -> results.whyPending(story).isPresent())
        .map(StoryClass::name)
        .collect(Collectors.joining(" "));
  }

  private void ran(String story, boolean passed, int second) {
    results.add(
        new StoryResults.Result(
            story,
            passed,
            checkout.version(),
            checkout.commit().orElseThrow(),
            60,
            Instant.ofEpochSecond(second),
            story.equals("EtcdIT") ? "kubegraft fetch; a@1" : ""));
  }

  private void commit() {
    git("add -A");
    git("commit -m change");
  }

  private void git(String words) {
    checkout.git(words.split(" ")).mustBeOk();
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }
}
