package io.kubegraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VersionTest {
  @Test
  void aVersionIsWrittenWithOrWithoutItsLetter() {
    Version version = new Version(new Minor(1, 37), 2);

    assertThat(Version.parse("v1.37.2")).contains(version);
    assertThat(Version.parse("1.37.2")).contains(version);
    assertThat(version).hasToString("v1.37.2");
    assertThat(Minor.parse("v1.37")).contains(version.minor());
    assertThat(Minor.parse("1.37")).contains(version.minor());
    assertThat(version.minor()).hasToString("1.37");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "latest",
        "1",
        "1.37.",
        "1.37.2.3",
        "1.37.2-rc.0",
        "1.37.2+k3s1",
        "V1.37.2",
        "1.037.2",
        "1.37.02",
        "1..37",
        " 1.37",
        "1.37\n",
        "1.37.2\n",
        "../1.37.2",
        "1.99999999999",
        "1.37.99999999999"
      })
  void whatIsNoReleaseIsNoVersion(String text) {
    assertThat(Version.parse(text)).isEmpty();
    assertThat(Minor.parse(text)).isEmpty();
  }

  @Test
  void versionsAreComparedAsNumbers() {
    assertThat(
            Stream.of("1.37.10", "1.9.11", "1.37.9", "1.38.0")
                .map(Version::parse)
                .flatMap(Optional::stream)
                .sorted())
        .map(Version::toString)
        .containsExactly("v1.9.11", "v1.37.9", "v1.37.10", "v1.38.0");
    assertThat(new Minor(1, 37).next()).isEqualTo(new Minor(1, 38)).isGreaterThan(new Minor(1, 9));
  }
}
