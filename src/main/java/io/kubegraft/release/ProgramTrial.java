package io.kubegraft.release;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Whether a program of a release would start as an older one was started. It is asked itself, so
/// no list of removed flags is needed, and it never gets as far as to start: it only prints its
/// version. A kubelet prints that before it looks at feature gates, so for these it gets a label
/// that no kubelet accepts.
public record ProgramTrial(String name, Launcher launcher) {
  /// Runs the binary, here or on a host, and returns all that it printed.
  public interface Launcher {
    String run(List<String> arguments) throws IOException;
  }

  ProgramTrial(Path program) {
    this(
        String.valueOf(program.getFileName()),
        arguments -> Said.by(program, arguments, Path.of("/")).text());
  }

  private static final String GATES = "feature-gates";
  private static final String VERSION = "--version";
  private static final Pattern ARGUMENT =
      Pattern.compile("--([a-z0-9][\\w-]*)(?:=(.*))?", Pattern.DOTALL);
  private static final Pattern ACCEPTED =
      Pattern.compile("(?m)^Kubernetes v\\d|failed to validate kubelet flags");
  private static final Pattern UNKNOWN_FLAG = Pattern.compile("unknown flag: --([\\w-]+)");
  private static final Pattern BAD_VALUE =
      Pattern.compile("invalid argument \\\\?\"(.*?)\\\\?\" for \\\\?\"(?:-\\w, )?--([\\w-]+)");
  private static final Pattern GATE =
      Pattern.compile("unrecognized feature gate: \\w+|cannot set feature gate [^\"\\n]+");
  private static final Pattern DEPENDS =
      Pattern.compile("\\w+ is enabled, but depends on features that are disabled: \\[[^]]*]");
  private static final List<String> STOPS_A_KUBELET =
      List.of("--config=/nonexistent/kubegraft", "--node-labels=kubernetes.io/kubegraft=");

  private record Flag(String name, String value) {
    /// With its value in one word, so that it can't swallow the `--version` behind it.
    String written() {
      return "--" + name + "=" + value;
    }

    List<String> items() {
      return Arrays.stream(value.split(","))
          .map(String::strip)
          .filter(item -> !item.isEmpty())
          .toList();
    }
  }

  /// @param arguments of the older one's command line
  /// @throws IOException if it does not run here, or says neither yes nor no
  public List<RefusedSetting> refuses(List<String> arguments) throws IOException {
    List<Flag> flags = flags(arguments);
    List<RefusedSetting> refused = new ArrayList<>(ofFlags(flags));
    try {
      for (Flag flag : flags) {
        if (flag.name().equals(GATES)) {
          refused.addAll(ofGates(flag));
        } else if (flag.name().endsWith("able-admission-plugins")) {
          refused.addAll(ofPlugins(flag));
        }
      }
    } catch (IOException e) {
      // One no is an answer, whatever else it leaves open.
      if (refused.isEmpty()) {
        throw e;
      }
    }
    return refused.stream().distinct().toList();
  }

  /// Each flag with its value in one word.
  static List<String> written(List<String> arguments) {
    return flags(arguments).stream().map(Flag::written).toList();
  }

  private static List<Flag> flags(List<String> arguments) {
    List<Flag> flags = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      Matcher flag = ARGUMENT.matcher(arguments.get(i));
      if (flag.matches()) {
        boolean follows = i + 1 < arguments.size() && !arguments.get(i + 1).startsWith("-");
        flags.add(
            new Flag(
                flag.group(1),
                Objects.requireNonNullElse(
                    flag.group(2), follows ? arguments.get(i + 1) : "true")));
      }
    }
    return flags;
  }

  /// It names one at a time.
  private List<RefusedSetting> ofFlags(List<Flag> flags) throws IOException {
    List<Flag> left = new ArrayList<>(flags);
    left.removeIf(flag -> flag.name().equals(GATES));
    List<RefusedSetting> refused = new ArrayList<>();
    while (true) {
      String said = ask(left, List.of(VERSION));
      Matcher unknown = UNKNOWN_FLAG.matcher(said);
      Matcher bad = BAD_VALUE.matcher(said);
      if (unknown.find() && left.removeIf(flag -> flag.name().equals(unknown.group(1)))) {
        refused.add(new RefusedSetting(unknown.group(1), Optional.empty(), unknown.group()));
      } else if (bad.find() && left.remove(new Flag(bad.group(2), bad.group(1)))) {
        refused.add(
            new RefusedSetting(
                bad.group(2),
                Optional.of(bad.group(1)),
                "invalid value: --" + bad.group(2) + "=" + bad.group(1)));
      } else {
        demandYes(said);
        return refused;
      }
    }
  }

  /// All together first: some depend on others.
  private List<RefusedSetting> ofGates(Flag gates) throws IOException {
    List<String> stop =
        name.equals(ReleaseFile.KUBELET.fileName()) ? STOPS_A_KUBELET : List.of(VERSION);
    String ofAll = ask(List.of(gates), stop);
    List<RefusedSetting> refused = new ArrayList<>();
    for (String gate : GATE.matcher(ofAll).find() ? gates.items() : List.<String>of()) {
      Matcher why = GATE.matcher(ask(List.of(new Flag(GATES, gate)), stop));
      if (why.find()) {
        refused.add(new RefusedSetting(GATES, Optional.of(gate), why.group().strip()));
      }
    }
    Matcher depends = DEPENDS.matcher(ofAll);
    if (depends.find()) {
      refused.add(new RefusedSetting(GATES, Optional.of(gates.value()), depends.group()));
    }
    if (refused.isEmpty()) {
      demandYes(ofAll);
    }
    return refused;
  }

  /// An API server looks at them only when it starts, but its help lists all that it has.
  private List<RefusedSetting> ofPlugins(Flag plugins) throws IOException {
    String help = ask(List.of(), List.of("--help"));
    if (!help.contains("--" + plugins.name())) {
      throw new IOException("its help lists no admission plugins");
    }
    return plugins.items().stream()
        .filter(
            plugin -> !Pattern.compile("\\s" + Pattern.quote(plugin) + "[,.]").matcher(help).find())
        .map(plugin ->
            new RefusedSetting(
                plugins.name(), Optional.of(plugin), "unknown admission plugin: " + plugin))
        .toList();
  }

  private static void demandYes(String said) throws IOException {
    if (!ACCEPTED.matcher(said).find()) {
      throw new Said(false, said).notUnderstood();
    }
  }

  private String ask(List<Flag> flags, List<String> stop) throws IOException {
    List<String> arguments = new ArrayList<>(flags.stream().map(Flag::written).toList());
    arguments.addAll(stop);
    return launcher.run(arguments);
  }
}
