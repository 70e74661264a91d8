package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.front.HaproxyConfig;
import io.kubegraft.observe.front.HostAddress;
import io.kubegraft.observe.front.KeepalivedConfig;
import io.kubegraft.plan.host.Addresses;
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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The files of a donor's haproxy, keepalived and kube-vip, as a new control plane gets them. They
/// may hold passwords and keys, so they pass through memory only.
final class FrontFiles {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private static final String MANIFESTS = "/etc/kubernetes/manifests/";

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
    Counterparts own = new Counterparts(donor, newcomer, action);
    Map<String, String> parsed = new LinkedHashMap<>();
    List<String> words = new ArrayList<>();
    if (action.parts().contains(ApiFront.HAPROXY)) {
      HaproxyConfig config = HaproxyUpdate.config(donor);
      FrontChange.demandUnderstood(donor, config.unclear(action.servers()));
      parsed.putAll(
          config.ofAnother(own::identity).leadingTo(action.servers(), action.servers()).texts());
    }
    Set<String> ofOthers = new HashSet<>();
    if (action.parts().contains(ApiFront.KEEPALIVED)) {
      KeepalivedConfig whole = KeepalivedUpdate.config(donor, action.addresses());
      KeepalivedConfig config = keepalived(whole.only(action.addresses()), own);
      parsed.putAll(config.texts());
      ofOthers.addAll(whole.texts().keySet());
      config.commands().forEach(command -> words.addAll(mayBeFiles(command)));
    }
    List<Wanted> files = new ArrayList<>();
    parsed.forEach((path, text) -> files.add(new Wanted(path, bytes(text), donor.modeOf(path))));
    Set<String> done = new HashSet<>(parsed.keySet());
    done.addAll(ofOthers);
    List<String> needs = new ArrayList<>();
    for (String line :
        donor
            .must(
                Script.of(
                        "list the files of haproxy and keepalived",
                        "graft/controlplane/front-files.sh")
                    .with("parts", String.join(" ", action.parts()))
                    .arguments(words),
                LIMIT)
            .lines()
            .toList()) {
      String path = line.substring(line.indexOf(' ') + 1);
      if (line.startsWith("needs ")) {
        needs.add(path);
      } else if (done.add(path) && !(line.startsWith("called ") && hasItsOwn(path))) {
        files.add(new Wanted(path, content(path, own), donor.modeOf(path)));
      }
    }
    demand(needs);
    return files;
  }

  boolean donorLeadsToServers() {
    return HaproxyUpdate.config(donor).isOfTheApi(action.servers());
  }

  /// Neither itself nor a name is a peer: keepalived takes only addresses.
  private KeepalivedConfig keepalived(KeepalivedConfig donors, Counterparts own) {
    List<String> itself = own.addresses();
    return donors
        .ofAnother(own::all, own::address)
        .withPeers(
            action.addresses(),
            action.peers(),
            donors.instances(List.of()).stream()
                .flatMap(instance -> instance.peers().orElse(List.of()).stream())
                .filter(peer -> !Addresses.isAddress(peer) || HostAddress.isAmong(peer, itself))
                .toList());
  }

  /// The program, and every absolute path.
  private static List<String> mayBeFiles(List<String> command) {
    return Stream.concat(
            command.stream().limit(1).filter(word -> word.matches("[A-Za-z][\\w.+-]*")),
            command.stream().filter(word -> word.startsWith("/")))
        .toList();
  }

  /// It may be the new host's kubectl, or its certificate.
  private boolean hasItsOwn(String path) {
    return newcomer.run("# look for a file\ntest -e " + Shell.quote(path), LIMIT).ok();
  }

  private void demand(List<String> programs) {
    String missing =
        programs.isEmpty()
            ? ""
            : newcomer
                .must(
                    "# look for executables that keepalived calls\nfor f in "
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
              + " calls executables that are missing here: "
              + missing.replace("\n", ", "),
          Next.words("install them on " + newcomer.name()).thenApply());
    }
  }

  private byte[] content(String path, Counterparts own) {
    byte[] content =
        donor
            .read(path)
            .orElseThrow(() ->
                new StepException(
                    Code.COPY_FAILED, donor.name() + ": " + path + " was deleted", Next.apply()));
    String text = new String(content, StandardCharsets.ISO_8859_1);
    if (path.startsWith(MANIFESTS)) {
      // Only the first control plane has the other one.
      return bytes(
          own.all(text).replace("/etc/kubernetes/super-admin.conf", "/etc/kubernetes/admin.conf"));
    }
    return path.startsWith("/etc/haproxy/") || text.indexOf(0) >= 0
        ? content
        : bytes(own.all(text));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
