package io.kubegraft.plan.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The file from which the kubelet's unit takes an operator's flags, read as systemd reads it:
/// which flags arrive, and where more of them can stand. Kubespray has one of its own; the packages
/// of Kubernetes read another, which need not be there.
///
/// @param text of the file
/// @param unit the kubelet's unit with its drop-ins, as `systemctl cat` shows them
public record KubeletEnv(String text, String unit) {
  private static final String KUBESPRAYS = "/etc/kubernetes/kubelet.env";

  private static final Set<String> PATHS =
      Set.of(KUBESPRAYS, "/etc/default/kubelet", "/etc/sysconfig/kubelet");

  /// Kubespray's own place for the node's name, and never for much more; and the packages' one for
  /// whatever the operator wants.
  private static final List<String> FOR_MORE = List.of("KUBELET_HOSTNAME", "KUBELET_EXTRA_ARGS");

  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?m)^[ \\t]*([A-Za-z_][A-Za-z0-9_]*)=" // the name
              + "(\"(?:[^\"\\\\]|\\\\[\\s\\S])*\"|'[^']*'|[^\"'\\\\\\n]*)" // its value
              + "[ \\t]*$");
  private static final Pattern EXPANSION = Pattern.compile("\\$\\{?([A-Za-z_][A-Za-z0-9_]*)}?");

  /// Of two such flags the last one counts, and Kubespray up to 2.24 writes a host's own taints
  /// behind the place where ours stand.
  private static final Pattern TAINTS = Pattern.compile("[ \\t]*--register-with-taints=[^\\s\"']*");

  private static final Pattern OURS =
      Pattern.compile("(?:\\s*--(?:node-labels|register-with-taints)=[^\\s\"']*)+\\s*$");

  /// What kubeadm writes by itself on each host, and what is true of one node only.
  private static final Pattern NOT_PASSED_ON =
      Pattern.compile(
          "--(container-runtime(-endpoint)?|pod-infra-container-image|network-plugin"
              + "|register-with-taints|node-labels|provider-id)\\b.*");

  /// Whether it is such a file.
  public static boolean isAt(String path) {
    return PATHS.contains(path);
  }

  /// Which of them the unit reads; of several the last one counts.
  public String path() {
    return files().reduce((_, last) -> last).orElse(KUBESPRAYS);
  }

  private Stream<String> files() {
    return unit.lines()
        .map(String::strip)
        .filter(line -> line.startsWith("EnvironmentFile="))
        .map(line -> line.replaceFirst("EnvironmentFile=-?", ""))
        .filter(PATHS::contains);
  }

  /// The variable at the end of which a node's labels and taints can stand, so that they reach the
  /// kubelet: one that is there for more, set or not; else the last that the unit passes on and the
  /// file sets. Empty where the unit takes nothing from this file.
  public Optional<String> carrier() {
    // All that Kubespray's kubelet is told stands there: an empty one is a broken one.
    if (files().findAny().isEmpty() || (path().equals(KUBESPRAYS) && text.isBlank())) {
      return Optional.empty();
    }
    Map<String, Value> set = assignments();
    List<String> words = words();
    Optional<String> free =
        FOR_MORE.stream()
            .filter(name -> words.contains("$" + name) && isEditable(set, name))
            .findFirst();
    if (free.isPresent()) {
      return free;
    }
    return words.stream()
        .filter(word -> word.startsWith("$") && !word.startsWith("${"))
        .map(word -> word.substring(1))
        .filter(name -> set.containsKey(name) && isEditable(set, name))
        .reduce((_, last) -> last);
  }

  /// Not set at all will do: it is ours to set then, unless the unit itself sets it.
  private boolean isEditable(Map<String, Value> set, String name) {
    long times = Pattern.compile("(?m)^[ \\t]*" + name + "=").matcher(text).results().count();
    return set.containsKey(name) ? times == 1 : times == 0 && !unit.contains(name + "=");
  }

  /// The same with the flags that the donor got when it joined (`kubeletExtraArgs`). They stand in
  /// kubeadm-flags.env, which `kubeadm join` writes anew on a newcomer. They come first, as there.
  public KubeletEnv withKubeadms(String flags) {
    String passed =
        Stream.of(flags.strip().split("\\s+(?=--)"))
            .filter(flag -> flag.startsWith("--") && !NOT_PASSED_ON.matcher(flag).matches())
            .collect(Collectors.joining(" "));
    return startingWith(passed);
  }

  /// The same with the provider ID of the machine that it is for, unless that is empty.
  public KubeletEnv withProviderId(String id) {
    return id.isEmpty() ? this : startingWith("--provider-id=" + id);
  }

  private KubeletEnv startingWith(String passed) {
    Optional<String> carrier = carrier();
    if (passed.isEmpty() || carrier.isEmpty()) {
      return this;
    }
    return new KubeletEnv(
        Optional.ofNullable(assignments().get(carrier.get()))
            .map(value -> replaced(value, (passed + " " + value.inner()).strip()))
            .orElseGet(() -> with(carrier.get(), passed)),
        unit);
  }

  /// The name that its node is told to have; without one it is the host's own.
  public Optional<String> nodeName() {
    return flag("hostname-override");
  }

  /// The addresses that its node is told to have, one for each family.
  public List<String> nodeIps() {
    return flag("node-ip").map(ips -> List.of(ips.split(","))).orElse(List.of());
  }

  private Optional<String> flag(String name) {
    Map<String, Value> set = assignments();
    String command =
        EXPANSION
            .matcher(String.join(" ", words()))
            .replaceAll(it ->
                Matcher.quoteReplacement(
                    Optional.ofNullable(set.get(it.group(1))).map(Value::read).orElse("")));
    return Pattern.compile("(?:^|\\s)--" + name + "(?:=|\\s+)([^\\s\"']+)")
        .matcher(command)
        .results()
        .map(it -> it.group(1))
        .reduce((_, last) -> last);
  }

  /// The text with these labels and taints to register with, no other labels in that place and no
  /// other taints anywhere. Empty where they would not arrive.
  public Optional<String> registeringWith(Map<String, String> labels, List<String> taints) {
    KubeletEnv bare = new KubeletEnv(TAINTS.matcher(text).replaceAll(""), unit);
    return carrier().map(name -> bare.with(name, flags(labels, taints)));
  }

  private String with(String name, String flags) {
    Optional<Value> found = Optional.ofNullable(assignments().get(name));
    if (found.isEmpty()) {
      String end = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
      return flags.isEmpty() ? text : text + end + name + "=\"" + flags + "\"\n";
    }
    Value value = found.get();
    String inner = OURS.matcher(value.inner()).replaceFirst("");
    boolean same = flags.isEmpty() && inner.equals(value.inner());
    if (same) {
      return text;
    }
    return replaced(value, flags.isEmpty() ? inner : inner.isBlank() ? flags : inner + " " + flags);
  }

  private String replaced(Value value, String inner) {
    String quote = value.quote().isEmpty() ? "\"" : value.quote();
    return text.substring(0, value.start()) + quote + inner + quote + text.substring(value.end());
  }

  private static String flags(Map<String, String> labels, List<String> taints) {
    List<String> flags = new ArrayList<>();
    if (!labels.isEmpty()) {
      flags.add(
          "--node-labels="
              + String.join(
                  ",",
                  new TreeMap<>(labels)
                      .entrySet().stream()
                          .map(label -> label.getKey() + "=" + label.getValue())
                          .toList()));
    }
    if (!taints.isEmpty()) {
      flags.add(
          "--register-with-taints="
              + String.join(",", taints.stream().map(KubeletEnv::asFlag).toList()));
    }
    return String.join(" ", flags);
  }

  /// The flag wants `key=value:Effect`, the `=` also where there is no value.
  private static String asFlag(String taint) {
    int colon = taint.lastIndexOf(':');
    return taint.contains("=") ? taint : taint.substring(0, colon) + "=" + taint.substring(colon);
  }

  /// Of the command that counts: the last that is not empty.
  private List<String> words() {
    return unit.replaceAll("\\\\\\n", " ")
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("ExecStart="))
        .map(line -> line.substring("ExecStart=".length()).strip())
        .filter(line -> !line.isEmpty())
        .reduce((_, last) -> last)
        .map(line -> List.of(line.split("\\s+")))
        .orElse(List.of());
  }

  private Map<String, Value> assignments() {
    Map<String, Value> found = new TreeMap<>();
    Matcher matcher = ASSIGNMENT.matcher(text);
    while (matcher.find()) {
      found.put(matcher.group(1), new Value(matcher.start(2), matcher.end(2), matcher.group(2)));
    }
    return found;
  }

  /// @param start in the text; `end` likewise
  /// @param raw as it is written
  private record Value(int start, int end, String raw) {
    String quote() {
      return raw.startsWith("\"") ? "\"" : raw.startsWith("'") ? "'" : "";
    }

    String inner() {
      return quote().isEmpty() ? raw.strip() : raw.substring(1, raw.length() - 1);
    }

    /// As it arrives: lines that go on are one.
    String read() {
      return inner().replace("\\\n", "");
    }
  }
}
