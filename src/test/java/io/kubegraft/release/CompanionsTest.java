package io.kubegraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompanionsTest {
  private static String way(Companions companions, String name, String running, String kubernetes) {
    return companions
        .way(
            Companion.parse(name).orElseThrow(),
            Version.parse(running).orElseThrow(),
            Minor.parse(kubernetes).orElseThrow())
        .stream()
        .map(Version::numbers)
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "etcd, 3.5.16, 1.31, 3.5.35",
    "etcd, 3.4.23, 1.35, 3.5.35 3.6.16",
    "etcd, 3.5.31, 1.35, 3.5.35 3.6.16",
    "etcd, 3.5.32, 1.35, 3.6.16",
    "etcd, 3.6.4, 1.34, ''",
    "etcd, 3.7.0, 1.37, ''",
    "containerd, 1.7.23, 1.35, ''",
    "containerd, 1.6.20, 1.36, ''",
    "containerd, 1.7.23, 1.36, 2.3.8",
    "containerd, 2.0.6, 1.36, 2.3.8",
    "containerd, 2.1.5, 1.37, 2.2.9 2.3.8",
    "containerd, 2.2.1, 1.37, 2.3.8",
    "runc, 1.1.14, 1.36, 1.4.3",
    "coredns, 1.11.1, 1.32, 1.11.3",
    "coredns, 1.11.1, 1.33, 1.12.0",
    "coredns, 1.11.1, 1.34, 1.12.1",
    "coredns, 1.11.1, 1.35, 1.12.4",
    "coredns, 1.11.1, 1.36, 1.14.2",
    "coredns, 1.11.1, 1.37, 1.14.6",
    "coredns, 1.13.1, 1.35, ''"
  })
  void eachTakesTheStepsThatItsMakersAllowAndNeverGoesBack(
      String name, String running, String kubernetes, String expected) {
    assertThat(way(Companions.USUAL, name, running, kubernetes)).isEqualTo(expected);
  }

  @Test
  void whatIsKeptStaysAndAChosenPatchReplacesOursOfItsMinorVersion() {
    Companions own =
        new Companions(
            Set.of(Companion.RUNC), Map.of(Companion.ETCD, Version.parse("3.6.10").orElseThrow()));

    assertThat(way(own, "runc", "1.1.14", "1.36")).isEmpty();
    assertThat(way(own, "etcd", "3.5.16", "1.36")).isEqualTo("3.5.35 3.6.10");
    assertThat(own.words()).containsExactly("--keep runc", "--with etcd=3.6.10");
  }

  @Test
  void everyVersionFromTheLabsDefaultOnIsOneThatItRuns() throws IOException {
    StringBuilder modules = new StringBuilder();
    try (Stream<Path> groups = Files.list(Path.of("lab/programs"))) {
      for (Path group : groups.toList()) {
        modules.append(Files.readString(group.resolve("go.mod")));
      }
    }
    for (String kubernetes : Set.of("1.35", "1.36", "1.37")) {
      for (CompanionFile file : Companions.USUAL.files(Minor.parse(kubernetes).orElseThrow())) {
        assertThat(modules)
            .containsPattern("require \\S*" + file.companion() + "\\S* " + file.version() + "\n");
      }
    }
  }

  @Test
  void theCoreDnsOfAnEarlierFetchIsLookedForAndNotFetched() {
    CompanionFile earlier =
        CompanionFile.image(Companion.COREDNS, Version.parse("1.14.6").orElseThrow());

    assertThat(Companions.USUAL.sought(new Minor(1, 36))).contains(earlier);
    assertThat(Companions.USUAL.files(new Minor(1, 36))).doesNotContain(earlier);
  }
}
