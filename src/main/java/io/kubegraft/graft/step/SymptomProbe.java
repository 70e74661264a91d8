package io.kubegraft.graft.step;

import io.kubegraft.cluster.host.Reach;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.graft.step.Symptoms.Container;
import io.kubegraft.graft.step.Symptoms.ContainerLog;
import io.kubegraft.graft.step.Symptoms.JournalLine;
import io.kubegraft.graft.step.Symptoms.PodError;
import io.kubegraft.graft.step.Symptoms.Unit;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a host's {@link Symptoms} with symptoms.sh. A line in an unknown format is ignored.
final class SymptomProbe {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private static final Pattern JOURNAL =
      Pattern.compile("(\\d{1,18})\\.\\d+ \\S+ (\\S+)\\[(\\d+)]: (.*)");
  private static final Pattern TIMED = Pattern.compile("(\\d{1,18})(?: (.*))?");
  private static final Pattern POD = Pattern.compile(" pod=\"([\\w-]+)/([\\w.-]+)\"");
  private static final Pattern UID = Pattern.compile(" podUID=\"?([\\w-]+)");
  private static final Pattern MESSAGE = Pattern.compile(" (?:err|message)=\"(.*?)\"(?: pod=\"|$)");
  private static final Pattern CONTAINER_ERROR =
      Pattern.compile(
          "failed to \"(\\w+)\" for \"([^\"]*)\" with (\\w+): \"(.*?)\"(?:, failed to |]?$)");

  private final Map<String, String> values = new HashMap<>();
  private final Map<String, Unit> units = new HashMap<>();
  private final Map<String, Long> manifests = new HashMap<>();
  private final List<PodError> errors = new ArrayList<>();
  private final List<Container> running = new ArrayList<>();
  private final List<ContainerLog> logs = new ArrayList<>();
  private List<String> logLines = new ArrayList<>();
  private long now;
  private long configured;

  private SymptomProbe() {}

  /// @param pods the names of the pods to look at, without their suffixes
  /// @param period how far back to read the kubelet's log
  static Symptoms read(Host host, Collection<String> pods, Duration period) {
    Script script =
        Script.of("look for the cause of a wait", "graft/step/symptoms.sh")
            .with("pods", String.join("|", pods))
            .with("seconds", period.toSeconds());
    SymptomProbe probe = new SymptomProbe();
    for (String line : host.must(script, LIMIT).lines().toList()) {
      String[] words = line.split(" ", 2);
      if (words.length == 2) {
        probe.add(words[0], words[1]);
      }
    }
    probe.errors.sort(Comparator.comparingLong(PodError::time));
    return new Symptoms(
        probe.now,
        probe.configured,
        probe.units,
        probe.manifests,
        probe.errors,
        probe.running,
        probe.logs,
        journalLine(probe.values.getOrDefault("unregistered", "")),
        probe.deadService(host));
  }

  private void add(String tag, String text) {
    switch (tag) {
      case "unit", "journal" -> addUnit(tag, text.split(" ", 2));
      case "error", "rejected" -> journalLine(text).ifPresent(line -> addError(tag, line));
      case "line" -> logLines.add(text.replaceFirst("^\\S+ std(out|err) \\S+ ", ""));
      case "unregistered", "service-host", "service-port" -> values.put(tag, text);
      default -> addTimed(tag, TIMED.matcher(text));
    }
  }

  private void addUnit(String tag, String[] words) {
    if (words.length < 2) {
      return;
    }
    Unit unit = units.get(words[0]);
    if (tag.equals("unit")) {
      units.put(words[0], new Unit(words[1], new ArrayList<>()));
    } else if (unit != null) {
      journalLine(words[1]).ifPresent(unit.journal()::add);
    }
  }

  private void addTimed(String tag, Matcher timed) {
    if (!timed.matches()) {
      return;
    }
    long time = Long.parseLong(timed.group(1));
    String name = Reported.line(timed.group(2));
    switch (tag) {
      case "now" -> now = time;
      case "configured" -> configured = time;
      case "manifest" -> manifests.put(name.replaceAll(".*/|\\.\\w+$", ""), time);
      case "running" -> {
        String[] parts = name.split("_");
        if (parts.length == 3) {
          running.add(new Container(time, parts[1], parts[0], parts[2]));
        }
      }
      case "log" -> {
        logLines = new ArrayList<>();
        if (name.matches(".*/\\d{1,9}\\.log")) {
          logs.add(new ContainerLog(time, name, logLines));
        }
      }
      default -> {}
    }
  }

  private void addError(String tag, JournalLine line) {
    String text = line.text().replaceAll("\\\\+\"", "\"");
    Matcher pod = POD.matcher(text);
    Matcher error = MESSAGE.matcher(text);
    if (!pod.find() || !error.find()) {
      return;
    }
    String container = "";
    String reason = tag.equals("rejected") ? PodError.REJECTED : "";
    String message = error.group(1);
    Matcher detail = CONTAINER_ERROR.matcher(message);
    if (detail.find()) {
      container = detail.group(1).equals("StartContainer") ? Reported.word(detail.group(2)) : "";
      reason = detail.group(3);
      message = detail.group(4);
    }
    Matcher uid = UID.matcher(text);
    errors.add(
        new PodError(
            line.time(),
            pod.group(1),
            pod.group(2),
            uid.find() ? uid.group(1) : "",
            container,
            reason,
            message));
  }

  /// Empty for systemd's own lines, which only repeat that a process has exited.
  private static Optional<JournalLine> journalLine(String text) {
    Matcher line = JOURNAL.matcher(text);
    if (!line.matches() || line.group(2).equals("systemd")) {
      return Optional.empty();
    }
    return Optional.of(
        new JournalLine(Long.parseLong(line.group(1)), line.group(3), line.group(4)));
  }

  private Optional<String> deadService(Host host) {
    String address = values.getOrDefault("service-host", "");
    String port = values.getOrDefault("service-port", "");
    if (!Reported.isAddress(address) || !port.matches("\\d{1,5}")) {
      return Optional.empty();
    }
    String endpoint = (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    Reach reach = Reachability.tried(host, List.of(endpoint)).get(endpoint);
    return reach == null || reach == Reach.OPEN ? Optional.empty() : Optional.of(endpoint);
  }
}
