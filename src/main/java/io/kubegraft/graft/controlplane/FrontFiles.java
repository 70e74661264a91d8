package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.copy.Rewrite;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.ControlPlaneAction.ShareAddress;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The files of a donor's haproxy, keepalived and kube-vip, as a new control plane gets them. They
/// may hold passwords and keys, so they pass through memory only.
final class FrontFiles {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private static final String MANIFESTS = "/etc/kubernetes/manifests/";
  private static final Pattern BIND = Pattern.compile("(?m)^\\s*bind\\s.*$");

  private final Host donor;
  private final Host newcomer;
  private final ShareAddress action;

  FrontFiles(Host donor, Host newcomer, ShareAddress action) {
    this.donor = donor;
    this.newcomer = newcomer;
    this.action = action;
  }

  /// One file as it shall be.
  static final class Wanted {
    private final String path;
    private final byte[] content;
    private final FileMode mode;

    private Wanted(String path, byte[] content, FileMode mode) {
      this.path = path;
      this.content = content;
      this.mode = mode;
    }

    String path() {
      return path;
    }

    boolean isManifest() {
      return path.startsWith(MANIFESTS);
    }

    boolean isOn(Host host) {
      return host.read(path).filter(there -> Arrays.equals(there, content)).isPresent();
    }

    void write(Host host) {
      host.write(path, content, mode);
    }
  }

  List<Wanted> wanted() {
    Rewrite rewrite = new Rewrite(action.from(), action.to());
    String from = interfaceOf(donor, action.from().address());
    String to = interfaceOf(newcomer, action.to().address());
    List<Wanted> files = new ArrayList<>();
    List<String> needs = new ArrayList<>();
    for (String line :
        donor
            .must(
                Script.of(
                        "list the files of haproxy and keepalived",
                        "graft/controlplane/front-files.sh")
                    .arguments(action.parts()),
                LIMIT)
            .lines()
            .toList()) {
      if (line.startsWith("needs ")) {
        needs.add(line.substring("needs ".length()));
        continue;
      }
      byte[] content =
          donor
              .read(line)
              .orElseThrow(() ->
                  new StepException(
                      Code.COPY_FAILED, donor.name() + ": " + line + " was deleted", Next.apply()));
      files.add(new Wanted(line, own(line, content, rewrite, from, to), donor.modeOf(line)));
    }
    demand(needs);
    return files;
  }

  private void demand(List<String> programs) {
    String missing =
        programs.isEmpty()
            ? ""
            : newcomer
                .must(
                    "# look for programs that keepalived calls\nfor f in "
                        + Shell.words(programs)
                        + "; do command -v \"$f\" >/dev/null || echo \"$f\"; done",
                    LIMIT)
                .strip();
    if (!missing.isEmpty()) {
      throw new StepException(
          Code.VIRTUAL_ADDRESS,
          newcomer.name()
              + ": keepalived of "
              + donor.name()
              + " calls programs that are missing here: "
              + missing.replace("\n", ", "),
          Next.words("install them on " + newcomer.name()).thenApply());
    }
  }

  private byte[] own(String path, byte[] content, Rewrite rewrite, String from, String to) {
    String text = new String(content, StandardCharsets.UTF_8);
    if (path.equals(HaproxyConfig.PATH)) {
      String bound =
          BIND.matcher(text)
              .replaceAll(line -> Matcher.quoteReplacement(rewrite.apply(line.group())));
      return bytes(new HaproxyConfig(bound).leadingTo(action.servers()));
    }
    if (path.equals(KeepalivedConfig.PATH)) {
      String own = KeepalivedConfig.ofNewcomer(text, rewrite, it -> withInterface(it, from, to));
      return bytes(
          new KeepalivedConfig(own).withPeers(action.peers(), List.of(action.to().address())));
    }
    // Only the first control plane has the other one.
    return path.startsWith(MANIFESTS)
        ? bytes(
            withInterface(rewrite.apply(text), from, to)
                .replace("/etc/kubernetes/super-admin.conf", "/etc/kubernetes/admin.conf"))
        : path.startsWith("/etc/haproxy/") ? content : bytes(rewrite.apply(text));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static String withInterface(String text, String from, String to) {
    return Pattern.compile("(?<![A-Za-z0-9_.-])" + Pattern.quote(from) + "(?![A-Za-z0-9_.-])")
        .matcher(text)
        .replaceAll(Matcher.quoteReplacement(to));
  }

  /// Whether the host has one of the addresses now.
  static boolean hasAny(Host host, List<String> addresses) {
    return !addresses.isEmpty()
        && !host.must(
                "# look for the virtual address\nfor a in "
                    + Shell.words(addresses)
                    + "; do ip -o addr show to \"$a\"; done",
                LIMIT)
            .isBlank();
  }

  /// The network interface that has the address.
  static String interfaceOf(Host host, String address) {
    String found =
        host.must(
                "# find the interface of an address\nip -o addr show to "
                    + Shell.quote(address)
                    + " | sed -n '1s/^[0-9]*: *\\([^ ]*\\).*/\\1/p'",
                LIMIT)
            .strip();
    if (found.isEmpty()) {
      throw new StepException(
          Code.VIRTUAL_ADDRESS,
          host.name() + ": no network interface has the address " + address,
          Next.on(host.name(), "ip addr"));
    }
    return found;
  }
}
