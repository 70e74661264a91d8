package io.kubegraft.cluster.node;

import io.kubegraft.cluster.value.Cidr;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Comparator;

/// A range from which each node gets a block of addresses for its pods.
///
/// @param blockPrefix the size of a block, such as 24
public record AddressPool(Cidr range, int blockPrefix) {
  /// How many blocks touch none of these ranges, which may have any size.
  public int free(Collection<Cidr> taken) {
    if (blockPrefix < range.prefix() || blockPrefix > range.bits()) {
      return 0;
    }
    BigInteger next = block(range.first());
    BigInteger free = BigInteger.ZERO;
    for (Cidr each :
        taken.stream().filter(range::overlaps).sorted(Comparator.comparing(Cidr::first)).toList()) {
      free = free.add(block(each.first()).subtract(next).max(BigInteger.ZERO));
      next = next.max(block(each.last()).add(BigInteger.ONE));
    }
    BigInteger rest = block(range.last()).add(BigInteger.ONE).subtract(next).max(BigInteger.ZERO);
    return free.add(rest).min(BigInteger.valueOf(Integer.MAX_VALUE)).intValueExact();
  }

  private BigInteger block(BigInteger address) {
    return address.shiftRight(range.bits() - blockPrefix);
  }

  /// `10.233.64.0/18 in blocks of /24`
  public String inWords() {
    return range.text() + " in blocks of /" + blockPrefix;
  }
}
