package io.kubegraft.cluster.value;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A range of addresses of one family.
///
/// @param bits of an address: 32 or 128
/// @param text as it was written
public record Cidr(BigInteger first, int prefix, int bits, String text) {
  private static final Pattern FORM = Pattern.compile("([0-9A-Fa-f.:]+)(?:/([0-9]{1,3}))?");

  /// `10.0.0.0/8`, or one address. Nothing is looked up.
  public static Optional<Cidr> parse(String text) {
    Matcher form = FORM.matcher(text.strip());
    if (!form.matches()) {
      return Optional.empty();
    }
    try {
      byte[] address = InetAddress.ofLiteral(form.group(1)).getAddress();
      int bits = address.length * Byte.SIZE;
      int prefix = form.group(2) == null ? bits : Integer.parseInt(form.group(2));
      return Optional.of(new BigInteger(1, address))
          .filter(_ -> prefix <= bits)
          .map(number -> number.shiftRight(bits - prefix).shiftLeft(bits - prefix))
          .map(first -> new Cidr(first, prefix, bits, form.group()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// Those of a list with commas or spaces.
  public static List<Cidr> all(String list) {
    return Stream.of(list.split("[,\\s]+")).flatMap(each -> parse(each).stream()).toList();
  }

  public boolean isIpv6() {
    return bits > 32;
  }

  public BigInteger last() {
    return first.add(BigInteger.ONE.shiftLeft(bits - prefix)).subtract(BigInteger.ONE);
  }

  /// Of two ranges that overlap, one lies in the other.
  public boolean overlaps(Cidr other) {
    return bits == other.bits
        && first.compareTo(other.last()) <= 0
        && other.first.compareTo(last()) <= 0;
  }

  public boolean contains(String address) {
    return parse(address).filter(this::overlaps).isPresent();
  }
}
