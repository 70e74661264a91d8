package io.kubegraft.cluster.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportedTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "6.6.51+rpt-rpi-v8",
        "5.14.0-427.13.1.el9_4.x86_64",
        "6.12.9~bpo12+1-amd64",
        "containerd://1.7.24~ds1",
        "v1.35.4+k0s",
        ""
      })
  void usualVersionsStayAsTheyAre(String version) {
    assertThat(Reported.word(version)).isEqualTo(version);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.1", "2001:DB8::1", "fd00::", "::1", "::ffff:10.0.0.1"})
  void addressesOfBothFamiliesAreAddresses(String address) {
    assertThat(Reported.isAddress(address)).isTrue();
    assertThat(Reported.isAddress(address + "\n")).isFalse();
  }
}
