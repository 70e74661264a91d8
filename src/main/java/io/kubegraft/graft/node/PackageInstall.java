package io.kubegraft.graft.node;

import io.kubegraft.graft.step.PackageLock;
import io.kubegraft.graft.step.ProxyVariables;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.Action.InstallPackages;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Installs what the donor's package manager installed there, at exactly the same versions. A
/// version that the newcomer's repositories no longer have is a failure, never a newer one.
public final class PackageInstall implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration INSTALL_LIMIT = Duration.ofMinutes(10);

  private final Host newcomer;
  private final InstallPackages action;
  private final ProxyVariables proxy;

  public PackageInstall(Host newcomer, InstallPackages action, ProxyVariables proxy) {
    this.proxy = proxy;
    this.newcomer = newcomer;
    this.action = action;
  }

  @Override
  public boolean check() {
    return action.packages().entrySet().stream().allMatch(this::isInstalled)
        && (action.held().isEmpty() || areHeld());
  }

  private boolean areHeld() {
    return proxy
        .run(
            newcomer,
            """
            # look which packages are held
            held=$( { apt-mark showhold || with_proxy dnf -q versionlock list ||
              with_proxy yum -q versionlock list; } 2>/dev/null)
            for p in %s; do echo "$held" | grep -q -x -e "$p" -e "$p-[0-9].*" -e "[0-9]*:$p-[0-9].*" || exit 1; done
            """
                .formatted(Shell.words(action.held())),
            LIMIT)
        .ok();
  }

  private boolean isInstalled(Map.Entry<String, String> wanted) {
    String script =
        Script.of("read the installed version", "graft/node/package-version.sh")
            .with("name", wanted.getKey())
            .text();
    String found = newcomer.run(script, LIMIT).stdout().strip();
    return wanted.getValue().isEmpty()
        ? found.startsWith("installed ")
        : found.equals("installed " + wanted.getValue());
  }

  @Override
  public String act(Progress progress) {
    progress.at("installing packages");
    String script =
        Script.of("install packages", "graft/node/packages-install.sh")
            .with("deb", words("="))
            .with("held", String.join(" ", action.held()))
            .with("rpm", words("-"))
            .with("names", String.join(" ", new TreeSet<>(action.packages().keySet())))
            .text();
    Output output =
        new PackageLock(newcomer)
            .whenFree(progress, () -> proxy.run(newcomer, script, INSTALL_LIMIT));
    if (!output.ok()) {
      throw new StepException(
          Code.PACKAGE,
          newcomer.name()
              + ": its package manager can't install "
              + inWords()
              + (action.packages().values().stream().allMatch(String::isEmpty)
                  ? ""
                  : " (versions are those on its donor; kubegraft installs no others)")
              + (output.tail().isEmpty() ? "" : ":\n" + output.tail()),
          Next.words(
                  "add a package repository that has them, on "
                      + newcomer.name()
                      + ", or install them there by hand")
              .thenApply()
              .then(
                  action.packages().containsKey("kubelet")
                      ? Next.on(newcomer.name(), "rm -r /var/lib/apt/lists/* /var/cache/dnf/*")
                          .as("alternatively: the next apply copies them from the donor")
                      : Next.none())
              .then(
                  Next.kubegraft("plan --donor HOST")
                      .as(
                          "or use a donor with the OS release of "
                              + newcomer.name()
                              + ", or one whose runtime is not from a package")));
    }
    hold(progress);
    return action.packages().keySet().stream().sorted().collect(Collectors.joining(", "));
  }

  /// As on the donor: the next update of the host would bring another Kubernetes.
  private void hold(Progress progress) {
    if (action.held().isEmpty()) {
      return;
    }
    String script =
        Script.of("hold packages", "graft/node/packages-hold.sh")
            .arguments(List.copyOf(action.held()))
            .text();
    Output output =
        new PackageLock(newcomer)
            .whenFree(progress, () -> proxy.run(newcomer, script, INSTALL_LIMIT));
    if (!output.ok()) {
      throw output.failure(newcomer.name());
    }
  }

  private String inWords() {
    return action.packages().entrySet().stream()
        .map(entry -> (entry.getKey() + " " + entry.getValue()).strip())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private String words(String separator) {
    List<String> words =
        action.packages().entrySet().stream()
            .map(entry ->
                entry.getValue().isEmpty()
                    ? entry.getKey()
                    : entry.getKey() + separator + entry.getValue())
            .sorted()
            .toList();
    return String.join(" ", words);
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      List<String> missing =
          action.packages().entrySet().stream()
              .filter(it -> !isInstalled(it))
              .map(Map.Entry::getKey)
              .sorted()
              .toList();
      throw new StepException(
          Code.PACKAGE,
          newcomer.name()
              + ": its package manager reported no error, but "
              + (missing.isEmpty()
                  ? "does not hold " + String.join(", ", action.held())
                  : "has not installed " + String.join(", ", missing)),
          Next.on(newcomer.name(), "dpkg -l || rpm -qa"));
    }
  }
}
