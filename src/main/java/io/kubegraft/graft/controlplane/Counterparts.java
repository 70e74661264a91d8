package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.copy.Rewrite;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.front.HostAddress;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.step.ControlPlaneAction.ShareAddress;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a new control plane has in the place of its donor's name, addresses and network interfaces:
/// its node's for the donor's node's, and otherwise what it has in the same network.
final class Counterparts {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]+");

  private final Host newcomer;
  private final ShareAddress action;
  private final Rewrite rewrite;
  private final List<HostAddress> own;
  private final Map<String, String> links = new HashMap<>();

  Counterparts(Host donor, Host newcomer, ShareAddress action) {
    this.newcomer = newcomer;
    this.action = action;
    this.rewrite = new Rewrite(action.from(), action.to());
    this.own = fixed(newcomer);
    for (HostAddress its : fixed(donor)) {
      if (isNodes(its.address()) || !links.containsKey(its.link())) {
        of(its.address()).ifPresent(mine -> links.put(its.link(), mine.link()));
      }
    }
  }

  private List<HostAddress> fixed(Host host) {
    return HostAddress.of(host).stream()
        .filter(it -> !HostAddress.isAmong(it.address(), action.addresses()))
        .toList();
  }

  private boolean isNodes(String donors) {
    return HostAddress.isAmong(donors, List.of(action.from().address()));
  }

  private Optional<HostAddress> of(String donors) {
    return own.stream()
        .filter(it ->
            isNodes(donors)
                ? HostAddress.isAmong(it.address(), List.of(action.to().address()))
                : Addresses.inOneNetwork(it.address(), donors, it.prefix()))
        .findFirst();
  }

  /// All that the new host has.
  List<String> addresses() {
    return own.stream().map(HostAddress::address).toList();
  }

  String address(String donors) {
    return of(donors)
        .orElseThrow(() ->
            new StepException(
                Code.VIRTUAL_ADDRESS,
                "%s: no network interface has an address that corresponds to %s, the VRRP source address of %s"
                    .formatted(newcomer.name(), donors, action.donor()),
                Next.on(newcomer.name(), "ip -o addr").thenPlan()))
        .address();
  }

  /// A text with the new host's name and its node's address.
  String identity(String text) {
    return rewrite.apply(text);
  }

  /// The same, and with its interfaces.
  String all(String text) {
    return NAME.matcher(identity(text))
        .replaceAll(
            word -> Matcher.quoteReplacement(links.getOrDefault(word.group(), word.group())));
  }
}
