package io.kubegraft.graft.node;

import io.kubegraft.cluster.host.SettingsFiles;
import io.kubegraft.graft.step.Diagnosis;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.UnitLog;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.SettingsProbe;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.ContainerdTrial;
import io.kubegraft.release.Said;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Puts a new containerd in the place of the old one on a drained node, and restarts it. Its
/// configuration stays as it is: the new one reads the old format, and the old one must still
/// understand it if it has to come back.
public final class RuntimeUpgrade implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration TO_CHANGE = Duration.ofMinutes(5);
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final Host host;
  private final CompanionAction.Containerd action;
  private final Duration limit;

  public RuntimeUpgrade(Host host, CompanionAction.Containerd action) {
    this(host, action, LIMIT);
  }

  /// @param limit how long a new containerd is waited for, and then the old one
  RuntimeUpgrade(Host host, CompanionAction.Containerd action, Duration limit) {
    this.host = host;
    this.action = action;
    this.limit = limit;
  }

  private static Script script(String title, String calls) {
    return Script.of(title, "graft/node/containerd-programs.sh").then(calls);
  }

  @Override
  public boolean check() {
    return serving().equals(action.to());
  }

  private String serving() {
    return host.must(script("read containerd's version", "serving"), TO_CHANGE).strip();
  }

  @Override
  public String act(Progress progress) {
    String before = serving();
    Output tried =
        host.run(
            script(
                "try the new containerd",
                "new=$(unpack " + Shell.quote(action.source()) + ")\ntry \"$new\"\necho \"$new\""),
            TO_CHANGE);
    String folder = tried.stdout().strip();
    List<String> against = tried.ok() ? losses(folder) : List.of(tried.stderr().strip());
    if (!against.isEmpty()) {
      throw failure(
          "containerd " + action.to() + " would not work there, so nothing was changed",
          String.join("\n", against));
    }
    progress.at("restarting containerd");
    host.must(
        script("replace containerd's binaries", "new_programs " + Shell.quote(folder)), TO_CHANGE);
    Optional<String> failed = restarted(action.to(), progress);
    if (failed.isEmpty()) {
      return before + " → " + action.to();
    }
    String log = Rollback.log(() -> UnitLog.of(host, "containerd", 10));
    progress.at("the new containerd did not start; rolling back");
    String back =
        Rollback.to(
            "containerd " + before,
            () -> {
              host.must(script("roll back containerd's binaries", "old_programs"), TO_CHANGE);
              return restarted(before, progress);
            });
    throw failure("containerd " + action.to() + " did not start: " + failed.get(), back + log);
  }

  /// The plan has asked the same, unless the program does not run where the plan was made.
  private List<String> losses(String folder) {
    SettingsFiles.OfContainerd files = SettingsProbe.containerd(host);
    return files.config().stream()
        .flatMap(config ->
            new ContainerdTrial(config, files.texts())
                .losses((main, texts) -> dump(folder, main, texts)).stream())
        .map("it "::concat)
        .toList();
  }

  private Said dump(String folder, String config, Map<String, String> texts) {
    List<String> words = new ArrayList<>(List.of(folder, config));
    texts.forEach((path, text) -> words.addAll(List.of(path, text)));
    Output output =
        host.run(
            script("show the new containerd its settings", "dump \"$@\"").arguments(words),
            TO_CHANGE);
    return new Said(output.ok(), output.stdout());
  }

  /// @return why it does not serve with that version
  private Optional<String> restarted(String version, Progress progress) {
    return host.run(script("restart containerd", "restart"), TO_CHANGE).ok()
        ? new Waiting(limit, PAUSE, progress)
            .diagnosing(Diagnosis.of(host, Scope.SERVICES).require(List.of("containerd")))
            .timeout(() -> missing(version), next())
        : Optional.of("containerd.service did not start");
  }

  private Optional<String> missing(String version) {
    String runs = serving();
    if (runs.isEmpty()) {
      return Optional.of("containerd does not serve the CRI");
    }
    return runs.equals(version) ? Optional.empty() : Optional.of("containerd " + runs + " runs");
  }

  private StepException failure(String what, String more) {
    return new StepException(Code.UPGRADE, host.name() + ": " + what + "\n" + more, next());
  }

  private Next next() {
    return Next.on(host.name(), "journalctl -u containerd -n 100; ctr deprecations list")
        .thenApply()
        .then(CompanionAction.keep(action.companion()));
  }

  @Override
  public void verify(Progress progress) {
    new Waiting(limit, PAUSE, progress).until(() -> missing(action.to()), Code.UPGRADE, next());
  }
}
