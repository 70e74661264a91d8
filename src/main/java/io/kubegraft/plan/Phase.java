package io.kubegraft.plan;

import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.RecoveryAction;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.UpgradeAction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The parts of a plan, in the order in which a person would do them by hand. Where hosts are
/// removed the order is that of their steps: whoever is down leaves etcd first.
///
/// A step needs only steps of earlier parts, or steps that stand before it in its own. A run need
/// not wait for a whole part: each step begins when those that it names are done.
public enum Phase {
  PREPARE("Prepare", true),
  ETCD("etcd", false),
  CONTROL_PLANES("Control planes", false),
  WORKERS("Workers", true),
  SERVICES("Services", true),
  PROXIES("Local proxies", true),
  SHARED_ADDRESS("Load balancing of the API", false),
  API_SERVERS("Existing API servers", false),
  ENDPOINT("The API's new address", true),
  FINISH("Finish and check", true),
  RELEASE("Programs and images of", true),
  ETCD_UPGRADE("etcd to", false),
  CONTROL_PLANE_UPGRADE("Control planes to", false),
  DNS_UPGRADE("CoreDNS to", false),
  NODE_UPGRADE("Kubelets to", true),
  CORDON("Cordon", true),
  DRAIN("Drain", true),
  STAYING_API_SERVERS("API servers that stay", false),
  ETCD_REMOVAL("Remove from etcd", false),
  REFERENCES("Configuration that names removed hosts", true),
  DELETE("Delete", true),
  CLEAN("Clean the hosts", true);

  private final String title;
  private final boolean sideBySide;

  Phase(String title, boolean sideBySide) {
    this.title = title;
    this.sideBySide = sideBySide;
  }

  public String title() {
    return title;
  }

  /// How programs call it: `control-planes`.
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Whether hosts leave by it, or others follow.
  public boolean removes() {
    return compareTo(CORDON) >= 0;
  }

  /// Whether its hosts need not wait for each other.
  public boolean sideBySide() {
    return sideBySide;
  }

  /// Whether its hosts take turns all the same: each gets all of its steps before the next one.
  public boolean inTurn() {
    return this == NODE_UPGRADE;
  }

  /// The steps of each part that has any, in the order of the plan.
  ///
  /// Some kinds of steps are there when hosts are added and when they are removed, in other places:
  /// a plan that does both tells the one whole before the other.
  public static Map<Part, List<Step>> parts(Plan plan) {
    Map<Part, List<Step>> parts = new LinkedHashMap<>();
    if (plan.steps().stream().anyMatch(step -> step.action() instanceof UpgradeAction)) {
      // What names no version belongs to the step that follows.
      Deque<Part> each = new ArrayDeque<>();
      Part next = new Part(FINISH, "");
      String version = "";
      for (Step step : plan.steps().reversed()) {
        if (step.action() instanceof UpgradeAction upgrade) {
          version = upgrade.version();
          if (isLeftover(step)) {
            next = new Part(FINISH, "");
          } else if (!(upgrade instanceof UpgradeAction.EndV2)) {
            next = part(upgrade);
          }
        }
        each.push(step.action() instanceof Action.LoadImages ? new Part(RELEASE, version) : next);
      }
      for (Step step : plan.steps()) {
        parts.computeIfAbsent(each.pop(), _ -> new ArrayList<>()).add(step);
      }
    } else {
      phases(plan).forEach((phase, steps) -> parts.put(new Part(phase, ""), steps));
    }
    return parts;
  }

  /// Of an upgrade that was cut off before.
  private static boolean isLeftover(Step step) {
    return step.action() instanceof UpgradeAction.Uncordon && step.after().isEmpty();
  }

  private static Part part(UpgradeAction action) {
    Phase phase = ofUpgrade(action);
    return new Part(
        phase,
        action instanceof CompanionAction own && phase != NODE_UPGRADE
            ? own.to()
            : action.version());
  }

  private static Phase ofUpgrade(UpgradeAction action) {
    return switch (action) {
      case UpgradeAction.SendRelease _, UpgradeAction.CopyRelease _ -> RELEASE;
      case CompanionAction.Member _, UpgradeAction.EndV2 _ -> ETCD_UPGRADE;
      case UpgradeAction.ControlPlane _ -> CONTROL_PLANE_UPGRADE;
      case CompanionAction.Dns _ -> DNS_UPGRADE;
      case UpgradeAction.Cordon _,
          CompanionAction.Containerd _,
          CompanionAction.Runc _,
          UpgradeAction.Drain _,
          UpgradeAction.Kubelet _,
          UpgradeAction.Uncordon _,
          UpgradeAction.Check _ ->
          NODE_UPGRADE;
    };
  }

  private static Map<Phase, List<Step>> phases(Plan plan) {
    Set<String> controlPlanes =
        plan.steps().stream()
            .filter(step -> step.action() instanceof ControlPlaneAction.JoinControlPlane)
            .map(Step::host)
            .collect(Collectors.toSet());
    Set<String> fronts =
        plan.steps().stream()
            .filter(step -> step.action() instanceof ControlPlaneAction.ShareAddress)
            .flatMap(step -> step.action().others().stream())
            .collect(Collectors.toSet());
    boolean removalFirst = plan.steps().stream().flatMap(Phase::removes).findFirst().orElse(false);
    boolean removes = removalFirst;
    boolean moves =
        plan.steps().stream()
            .anyMatch(step -> step.action() instanceof ControlPlaneAction.FollowEndpoint);
    Map<Phase, List<Step>> adding = new EnumMap<>(Phase.class);
    Map<Phase, List<Step>> removing = new LinkedHashMap<>();
    for (Step step : plan.steps()) {
      removes = removes(step).findFirst().orElse(removes);
      (removes ? removing : adding)
          .computeIfAbsent(
              removes
                  ? ofRemoval(step.action())
                  : moves
                      ? ofEndpoint(step.action())
                      : fronts.contains(step.host())
                              && step.action() instanceof ControlPlaneAction.HaproxyServers
                          ? SHARED_ADDRESS
                          : of(step.action(), controlPlanes.contains(step.host())),
              _ -> new ArrayList<>())
          .add(step);
    }
    Map<Phase, List<Step>> parts = new LinkedHashMap<>(removalFirst ? removing : adding);
    parts.putAll(removalFirst ? adding : removing);
    return parts;
  }

  /// Whether a step begins, or goes on with, removing or adding; empty if it may belong to both.
  private static Stream<Boolean> removes(Step step) {
    return switch (step.action()) {
      case RemovalAction _ -> Stream.of(true);
      case Action.Prepare _ -> Stream.of(false);
      case Action _ -> Stream.of();
    };
  }

  /// Where everybody is led to another address of the API.
  private static Phase ofEndpoint(Action action) {
    return action instanceof ControlPlaneAction.NameApiServer ? API_SERVERS : ENDPOINT;
  }

  private static Phase ofRemoval(Action action) {
    return switch (action) {
      case RemovalAction.Cordon _ -> CORDON;
      case RemovalAction.Drain _,
          RemovalAction.ForgetNode _,
          RemovalAction.LeaveAddress _,
          ControlPlaneAction.HaproxyServers _,
          ControlPlaneAction.KeepalivedPeers _,
          ControlPlaneAction.Balancer _ ->
          DRAIN;
      case RemovalAction.StopControlPlane _,
          RemovalAction.RemoveMember _,
          RemovalAction.CleanMember _,
          EtcdAction _ ->
          ETCD_REMOVAL;
      case ControlPlaneAction.UpdateApiServer _ -> STAYING_API_SERVERS;
      case RemovalAction.DeleteNode _ -> DELETE;
      case RemovalAction.CleanHost _ -> CLEAN;
      case Action _ -> REFERENCES;
    };
  }

  private static Phase of(Action action, boolean ofNewControlPlane) {
    return switch (action) {
      case Action.Prepare _,
          Action.InstallPackages _,
          Action.CopyNodeFiles _,
          Action.StartRuntime _,
          Action.LoadImages _,
          EtcdAction.Certificates _,
          EtcdAction.CopyEtcd _,
          ControlPlaneAction.CopyShared _ ->
          PREPARE;
      case EtcdAction.Preflight _,
          EtcdAction.Snapshot _,
          EtcdAction.AddLearner _,
          EtcdAction.Promote _,
          EtcdAction.TakeBack _,
          EtcdAction.PeerList _ ->
          ETCD;
      case ControlPlaneAction.KubeadmConfig _,
          ControlPlaneAction.ClusterInfo _,
          ControlPlaneAction.JoinControlPlane _,
          ControlPlaneAction.Balancer _ ->
          CONTROL_PLANES;
      case Action.AddLocalProxy _ -> ENDPOINT;
      case Action.OwnName _, Action.FollowSiblings _ ->
          ofNewControlPlane ? CONTROL_PLANES : WORKERS;
      case Action.Join _ -> WORKERS;
      case Action.EnableService _ -> SERVICES;
      case ControlPlaneAction.MarkOutdated mark -> mark.outdated() ? PROXIES : FINISH;
      case ControlPlaneAction.FollowEndpoint _, ControlPlaneAction.KubeProxy _ -> ENDPOINT;
      case ControlPlaneAction.UpdateProxy _,
          ControlPlaneAction.HaproxyServers _,
          ControlPlaneAction.Kubeconfigs _ ->
          PROXIES;
      case ControlPlaneAction.KeepalivedPeers _, ControlPlaneAction.ShareAddress _ ->
          SHARED_ADDRESS;
      case ControlPlaneAction.UpdateApiServer _, ControlPlaneAction.NameApiServer _ -> API_SERVERS;
      case RecoveryAction.StandAside _,
          RecoveryAction.CopyData _,
          RecoveryAction.BecomeAlone _,
          RecoveryAction.RestoreSnapshot _ ->
          ETCD;
      case RecoveryAction.Follow _ -> API_SERVERS;
      case Action.Finish _, Action.RequestServing _, Action.VerifyNode _ -> FINISH;
      case RemovalAction _ -> ofRemoval(action);
      case UpgradeAction upgrade -> ofUpgrade(upgrade);
    };
  }
}
