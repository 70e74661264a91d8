package io.kubegraft.plan.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MendTest {
  @ParameterizedTest
  @CsvSource({
    "3 4 1 7, 3, true",
    "3 4 1 7, 3 4, true",
    "3 4 1 7, 3 5, false",
    "30 4, 3, false",
    "3, 3 4, false",
    "3 4, '', false",
    "|/bin/dump %p, |/bin/dump, false"
  })
  void aSettingOfSeveralNumbersMayBeGivenOnlyItsFirst(String found, String wanted, boolean same) {
    assertThat(Kernel.same("kernel.printk", found, wanted)).isEqualTo(same);
  }

  @Test
  void aSettingIsToldWithWhatItWas() {
    assertThat(new Mend.Sysctl("net.ipv4.ip_forward", "0", "1").inWords())
        .isEqualTo("set net.ipv4.ip_forward=1 (from 0)");
    assertThat(new Mend.Sysctl("net.ipv4.ip_local_reserved_ports", "", "30000-32767").inWords())
        .isEqualTo("set net.ipv4.ip_local_reserved_ports=30000-32767 (was empty)");
  }
}
