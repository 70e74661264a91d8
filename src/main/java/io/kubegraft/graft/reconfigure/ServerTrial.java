package io.kubegraft.graft.reconfigure;

import io.kubegraft.problem.Shell;
import io.kubegraft.release.ProgramTrial;
import io.kubegraft.release.RefusedSetting;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.Flags;
import io.kubegraft.settings.PodManifest;
import io.kubegraft.settings.Subject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks new flags with the binary that runs on a host, and the files that they name.
record ServerTrial(Host host, Subject subject, List<DesiredValue> values, ConfigFiles edited) {
  private static final Pattern INPUT_FILE =
      Pattern.compile(
          "--(?!log-file)([\\w-]*(?:file|config|certificate|certificate-authority|-key))=(/.*)");

  /// etcd only warns of an unknown variable, so each is passed as its flag.
  Optional<String> ofEtcd() {
    Output output =
        ask(
            Stream.concat(
                    values.stream()
                        .filter(it ->
                            Flags.isKey(it.key()) && !it.key().equals("ETCD_UNSUPPORTED_ARCH"))
                        .flatMap(it ->
                            it
                                .value()
                                .map(value -> "--" + Flags.name(it.key()) + "=" + value)
                                .stream()),
                    Stream.of("--version"))
                .toList());
    return output.ok()
        ? Optional.empty()
        : Optional.of("etcd rejects it: " + output.stdout().lines().findFirst().orElse(""));
  }

  Optional<String> ofPod(PodManifest before) {
    PodManifest after = edited.manifest(subject);
    List<String> added =
        after.flags().words().stream().filter(it -> !before.flags().words().contains(it)).toList();
    List<String> needed = new ArrayList<>();
    for (String word : after.flags().words()) {
      Matcher file = INPUT_FILE.matcher(word);
      if (file.matches()
          && (added.contains(word)
              || !before.hostPath(file.group(2)).equals(after.hostPath(file.group(2))))) {
        Optional<String> path = after.hostPath(file.group(2));
        if (path.isEmpty()) {
          return Optional.of(
              "%s names a file that is not mounted in the pod; add its directory to %s_extra_volumes"
                  .formatted(word, subject.title().substring("kube-".length()).replace('-', '_')));
        }
        needed.add(path.get());
      }
    }
    return needed.stream()
        .filter(path ->
            edited.text(path).isEmpty()
                && !host.run("test -f " + Shell.quote(path), LiveComponent.LIMIT).ok())
        .findFirst()
        .map(path -> path + " does not exist on this host")
        .or(() -> refusedFlags(added));
  }

  private Optional<String> refusedFlags(List<String> flags) {
    try {
      return new ProgramTrial(subject.title(), arguments -> ask(arguments).stdout())
          .refuses(flags).stream()
              .map(RefusedSetting::words)
              .reduce((all, why) -> all + "; " + why)
              .map(why -> subject.title() + " rejects it: " + why);
    } catch (IOException _) {
      // An unfamiliar answer is no verdict: the canary decides.
      return Optional.empty();
    }
  }

  private Output ask(List<String> arguments) {
    return LiveComponent.inspect(host, "ask_binary", subject.title(), arguments);
  }
}
