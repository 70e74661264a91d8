package io.kubegraft.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.value.Cidr;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressPoolTest {
  @ParameterizedTest
  @CsvSource({
    "10.233.64.0/18, 24, '', 64",
    "10.233.64.0/22, 24, 10.233.64.0/24 10.233.66.0/24, 2",
    "10.233.65.7/22, 24, 10.233.64.0/24 10.233.64.0/24 10.9.0.0/24 fd00::/64, 3",
    // Blocks from a time when their size was another.
    "10.233.64.0/22, 24, 10.233.64.0/25 10.233.64.128/25 10.233.66.0/23, 1",
    // The range of Services inside, and around.
    "10.0.0.0/16, 24, 10.0.128.0/17 10.0.130.0/24, 128",
    "10.0.0.0/16, 24, 10.0.0.0/8, 0",
    "10.0.0.0/24, 16, '', 0",
    "fd85::/112, 120, fd85::100/120, 255",
    "fd85::/48, 122, '', 2147483647"
  })
  void aBlockIsFreeUnlessAnythingTouchesIt(String range, int size, String taken, int free) {
    assertThat(new AddressPool(Cidr.parse(range).orElseThrow(), size).free(Cidr.all(taken)))
        .isEqualTo(free);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "usePodCidr", "10.0.0.0/33", "10.0.0.256", "cafe"})
  void whatIsNoRangeIsNone(String text) {
    assertThat(Cidr.parse(text)).isEmpty();
  }
}
