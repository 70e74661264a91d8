package io.kubegraft.graft.reconfigure;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.Nodes;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.host.ConfigProbe;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import io.kubegraft.settings.ApiServerRules;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.EditRules;
import io.kubegraft.settings.Ledger;
import io.kubegraft.settings.Store;
import io.kubegraft.settings.Subject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Changes one subject on one host: validates, arms the [RollbackTimer], writes, loads, verifies
/// and confirms.
public final class HostReconfiguration {
  private static final Duration PAUSE = Duration.ofMillis(700);
  private final LiveCluster cluster;
  private final Host host;
  private final Reconfigure action;
  private final ConfigFiles original;

  /// Those of the action that are still to be made.
  private final List<Edit> edits;

  private final LiveComponent component;

  public HostReconfiguration(
      LiveCluster cluster, Host host, Reconfigure action, HostConfig config) {
    this.cluster = cluster;
    this.host = host;
    this.action = action;
    this.original = new ConfigFiles(action.store(), config);
    this.edits =
        action.edits().stream()
            .filter(it -> !it.to().isMetBy(original.get(it.to())))
            .map(it ->
                action.mode() == Reconfigure.Mode.NEW_NODE
                    ? new Edit(it.to(), original.get(it.to()), original.get(it.to()))
                    : it)
            .toList();
    this.component =
        action.store() != Store.HOST
            ? this::unwritten
            : switch (action.subject()) {
              case ETCD, API_SERVER, CONTROLLER_MANAGER, SCHEDULER ->
                  new LiveServer(cluster, host, action.subject(), original);
              case KUBELET -> new LiveKubelet(cluster.api(), host, action, original);
              case MIRRORS -> new LiveMirrors(host);
              default -> this::unwritten;
            };
  }

  /// @param checks runs the cluster checks, and throws on a regression
  public static Work work(
      LiveCluster cluster, Host host, Reconfigure action, Consumer<Work.Progress> checks) {
    return Work.of(progress -> {
      try {
        return action.store().isConfigMap()
            ? new MapReconfiguration(cluster.api(), action).apply(host.name(), checks, progress)
            : new HostReconfiguration(cluster, host, action, read(cluster.api(), host, action))
                .apply(checks, progress);
      } catch (IllegalArgumentException e) {
        throw new StepException(
            Code.RECONFIGURE, host.name() + ": " + e.getMessage(), Next.applyWith("--plan"), e);
      }
    });
  }

  private static HostConfig read(KubeApi api, Host host, Reconfigure action) {
    HostConfig config = ConfigProbe.read(host);
    if (action.subject() == Subject.NODE) {
      return api.nodes()
          .named(action.nodeName())
          .map(node -> ConfigFiles.withNode(config, node))
          .orElse(config);
    }
    ConfigFiles files = new ConfigFiles(action.store(), config);
    return config.with(
        ConfigProbe.read(
            host,
            action.values().stream()
                .map(files::path)
                .filter(path -> files.text(path).isEmpty())
                .toList()));
  }

  /// Why this host can't take the edits. It changes nothing.
  ///
  /// @param withBinary false if another host's binary has already judged the same edits
  public Optional<String> rejection(boolean withBinary) {
    Optional<String> why;
    try {
      why =
          action.store() != Store.HOST
              ? Optional.empty()
              : edits.stream()
                  .flatMap(it -> EditRules.forbidden(it).stream())
                  .findFirst()
                  .or(this::ofCluster)
                  .or(() ->
                      withBinary
                          ? component.rejection(edits, original.with(values()))
                          : Optional.empty());
    } catch (IllegalArgumentException e) {
      why = Optional.ofNullable(e.getMessage());
    }
    return why.map(it -> host.name() + ": " + variables() + ": " + Edit.mask(it, edits));
  }

  private Optional<String> ofCluster() {
    return switch (action.subject()) {
      case KUBELET -> new NodeChecks(cluster.api(), action).ofKubelet(edits, original);
      case API_SERVER -> ApiServerRules.harm(edits, original);
      case ETCD ->
          EditRules.quotaTooSmall(
              edits,
              cluster.etcd().state().members().stream()
                  .mapToLong(EtcdMember::dbSize)
                  .max()
                  .orElse(0));
      case NODE -> new NodeChecks(cluster.api(), action).ofLabelsAndTaints(edits);
      default -> Optional.empty();
    };
  }

  private String variables() {
    return edits.stream()
        .map(it -> it.to().variable())
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private List<DesiredValue> values() {
    return edits.stream().map(Edit::to).toList();
  }

  private String apply(Consumer<Work.Progress> checks, Work.Progress progress) {
    if (original.config().unconfirmed()) {
      Refusal refusal = Reconfigure.unconfirmed(host.name());
      throw new StepException(refusal.code(), refusal.what(), refusal.next());
    }
    if (action.subject() == Subject.NODE && action.mode() == Reconfigure.Mode.NEW_NODE) {
      // The join sets the labels and taints.
      write(Ledger.PATH, ledgerWith(action.edits()));
      return "recorded its labels and taints";
    }
    if (edits.isEmpty()) {
      return "no change needed";
    }
    original.requireUnchanged(edits);
    rejection(true)
        .ifPresent(why -> {
          throw new StepException(Code.RECONFIGURE, why, Reconfigure.FIX);
        });
    ConfigFiles edited = original.with(values());
    String ledger = ledgerWith(edits);
    if (action.subject() == Subject.NODE) {
      write(Ledger.PATH, ledger);
      values().forEach(this::setOnNode);
      await(values(), edited, false, progress);
      checkCluster(checks, this::restoreNode, progress);
      return "changed " + variables();
    }
    component.prepare(edits, progress);
    List<String> paths = values().stream().map(original::path).distinct().toList();
    try (RollbackTimer timer =
        RollbackTimer.arm(
            host,
            Stream.concat(paths.stream(), Stream.of(Ledger.PATH)).toList(),
            component.reloadScript())) {
      Rollback.failureOf(
              () -> {
                progress.at("applying; the rollback timer is armed");
                paths.stream()
                    .filter(path -> !path.equals(action.subject().manifest()))
                    .forEach(path ->
                        edited
                            .text(path)
                            .ifPresentOrElse(text -> write(path, text), () -> delete(path)));
                write(Ledger.PATH, ledger);
                component.load(edited);
                await(values(), edited, false, progress);
                component.afterStart(progress);
              })
          .ifPresent(why -> {
            throw failed(why, timer, checks, progress);
          });
      checkCluster(checks, timer::rollBack, progress);
      Rollback.failureOf(timer::confirm)
          .ifPresent(why -> {
            throw failed(why, timer, checks, progress);
          });
    }
    return "changed " + variables();
  }

  private void restoreNode() {
    edits.stream().map(Edit::undo).forEach(this::setOnNode);
    write(Ledger.PATH, Ledger.in(original.config()).text());
  }

  private String ledgerWith(List<Edit> made) {
    return Ledger.in(original.config())
        .with(
            action.store(), made, action.change(), cluster.api().time().instant().getEpochSecond())
        .text();
  }

  /// The component itself works by now, so its log would not explain a regression.
  private void checkCluster(
      Consumer<Work.Progress> checks, Runnable restore, Work.Progress progress) {
    Optional<String> regression = Rollback.failureOf(() -> checks.accept(progress));
    if (regression.isPresent()) {
      throw new StepException(
          Code.REGRESSION,
          Edit.mask(regression.get() + "\n" + rollBack(restore, checks, progress), edits),
          Reconfigure.FIX.then(
              Next.applyWith("--rollback")
                  .as("if the checks still fail: other hosts have the change")));
    }
  }

  private StepException failed(
      String why, RollbackTimer timer, Consumer<Work.Progress> checks, Work.Progress progress) {
    String log = component.log().map(text -> Rollback.log(() -> text)).orElse("");
    String result = rollBack(timer::rollBack, checks, progress);
    return new StepException(
        Code.RECONFIGURE,
        Edit.mask(
            "%s: the change of %s (%s) failed: %s\n%s%s"
                .formatted(host.name(), action.subject().title(), variables(), why, result, log),
            edits),
        Reconfigure.FIX);
  }

  /// @return the result, as a sentence
  private String rollBack(
      Runnable restore, Consumer<Work.Progress> checks, Work.Progress progress) {
    progress.at("rolling back");
    return Rollback.to(
        "the old settings",
        () -> {
          restore.run();
          return Rollback.failureOf(() -> {
            await(edits.stream().map(Edit::undo).toList(), original, true, progress);
            component.afterStart(progress);
            checks.accept(progress);
          });
        });
  }

  private void await(
      List<DesiredValue> values, ConfigFiles files, boolean restored, Work.Progress progress) {
    new Waiting(
            restored ? component.startLimit().plusMinutes(1) : component.startLimit(),
            PAUSE,
            progress)
        .until(
            () -> {
              try {
                return component.missing(values, files, restored).map(why -> Edit.mask(why, edits));
              } catch (KubernetesClientException e) {
                // A denied request is a failed change, too, and must lead to the rollback.
                return Optional.of("an administrator's request fails: " + ApiWords.of(e));
              }
            },
            Code.RECONFIGURE,
            Next.apply());
  }

  /// For values that take effect as soon as they are written.
  private Optional<String> unwritten(
      List<DesiredValue> values, ConfigFiles unusedFiles, boolean unusedRestored) {
    ConfigFiles now = new ConfigFiles(action.store(), read(cluster.api(), host, action));
    return values.stream()
        .filter(it -> !it.isMetBy(now.get(it)))
        .findFirst()
        .map(it -> it.key() + " is " + it.show(now.get(it)));
  }

  private void write(String path, String text) {
    if (path.startsWith("/proc/")) {
      host.must(
          Script.of("set " + path)
              .with("path", path)
              .with("value", text)
              .then("printf '%s\\n' \"$value\" >\"$path\""),
          LiveComponent.LIMIT);
    } else if (original.text(path).isPresent() && !path.equals(Ledger.PATH)) {
      new ManagedFile(host, path, Code.RECONFIGURE).replace(text);
    } else {
      host.write(path, text.getBytes(StandardCharsets.UTF_8), FileMode.root("600"));
    }
  }

  /// An empty directory for a registry would hide the mirrors of `_default`.
  private void delete(String path) {
    host.must(
        Script.of("delete " + path)
            .with("path", path)
            .then(
                "rm -f \"$path\""
                    + (action.subject() == Subject.MIRRORS
                        ? " && { rmdir \"${path%/*}\" 2>/dev/null || :; }"
                        : "")),
        LiveComponent.LIMIT);
  }

  private void setOnNode(DesiredValue value) {
    Nodes nodes = cluster.api().nodes();
    String node = action.nodeName();
    String key = value.key().split(" ", 2)[1];
    if (value.key().startsWith(ConfigFiles.LABEL)) {
      value
          .value()
          .ifPresentOrElse(
              it -> nodes.label(node, Map.of(key, it)), () -> nodes.unlabel(node, key));
    } else {
      value
          .value()
          .ifPresentOrElse(
              it -> nodes.retaint(node, it.isEmpty() ? key : key.replace(":", "=" + it + ":")),
              () -> nodes.untaint(node, key));
    }
  }
}
