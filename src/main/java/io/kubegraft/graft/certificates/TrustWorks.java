package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.graft.rolling.WorkloadGate;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.ConfigMaps;
import io.kubegraft.observe.api.Rotations;
import io.kubegraft.observe.call.Kubeconfig;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.CaReaders;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.problem.Code;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Does the steps of a {@link TrustAction}. How far a rotation is, each reads from the cluster.
public record TrustWorks(
    Fleet fleet, LiveCluster cluster, WorkloadGate workloads, Host host, ServerRestart servers) {

  private static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("yyyyMMdd't'HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /// @param doing has its proof in it
  /// @param holds what must be seen afterwards
  private record Checked(
      Consumer<Progress> doing, String result, BooleanSupplier holds, StepException otherwise)
      implements Work {
    @Override
    public String act(Progress progress) {
      doing.accept(progress);
      return result;
    }

    @Override
    public void verify(Progress progress) {
      if (!holds.getAsBoolean()) {
        throw otherwise;
      }
    }
  }

  public Work workFor(TrustAction action) {
    Rotations rotations = cluster.api().rotations();
    return switch (action) {
      case TrustAction.Begin(Rotated what, boolean back) ->
          checked(action, _ -> begin(what, back), () -> rotation(what).back() == back);
      case TrustAction.Keys keys ->
          marked(
              action,
              keys.what(),
              Stage.KEYS,
              (rotation, _) ->
                  new NewKeys(host, fleet.host(keys.donor().host()), keys, rotation).run());
      case TrustAction.Gate gate ->
          checked(
              action,
              _ -> new RotationGate(fleet, cluster, gate, rotation(gate.what())).pass(),
              () -> !rotation(gate.what()).reached().isBefore(gate.stage()));
      case TrustAction.Turn turn ->
          marked(
              action,
              turn.what(),
              turn.stage(),
              (rotation, progress) -> turn(turn, rotation, progress));
      case TrustAction.Spread spread ->
          new LongerCas(
              fleet,
              host,
              spread.cas(),
              progress ->
                  load(
                      new CertificateFiles(fleet::host, host, spread.readers().batch()),
                      spread.readers(),
                      spread.through(),
                      progress));
      case TrustAction.Publish(String path, boolean frontProxy) ->
          checked(
              action,
              progress -> publish(path, frontProxy, progress),
              () ->
                  frontProxy
                      || cluster
                          .api()
                          .configMaps()
                          .clusterInfoCas()
                          .equals(Optional.of(files().encoded(path))));
      case TrustAction.RestartPods pods -> new PodEvictions(cluster.api(), workloads, host, pods);
      case TrustAction.TokenSecrets secrets ->
          new TokenSigning(
              cluster.api().accountTokens(),
              new TrustFiles(fleet.host(secrets.source().host())),
              secrets.source().path(),
              rotation(Rotated.SERVICE_ACCOUNT_KEY));
      case TrustAction.Rewrite(TrustAction.Pair source, Stage before) ->
          new Reencryption(
              cluster, fleet.host(source.host()), source, rotation(Rotated.ENCRYPTION_KEY), before);
      case TrustAction.Forget(Rotated what, TrustAction.Pair own) ->
          checked(
              action, _ -> forget(what, own), () -> host.read(own.key() + what.from()).isEmpty());
      case TrustAction.RenewalTimer(boolean suspend) ->
          Work.of(_ -> {
            files()
                .call(
                    suspend ? "suspend_timer" : "resume_timer", List.of(HostTrust.TIMER_SUSPENDED));
            return suspend ? "suspended" : "resumed";
          });
      case TrustAction.End(Rotated what) ->
          checked(
              action,
              _ -> rotations.delete(Rotation.configMap(what)),
              () -> rotations.of(what).isEmpty());
    };
  }

  private Work checked(TrustAction action, Consumer<Progress> doing, BooleanSupplier holds) {
    return new Checked(
        doing,
        switch (action) {
          case TrustAction.Gate gate ->
              gate.stage() == Stage.READY
                  ? "round 2 is finished"
                  : "round " + gate.stage().round() + " continues";
          case TrustAction.Turn _ -> "in use";
          case TrustAction.Forget _, TrustAction.End _ -> "deleted";
          default -> "written";
        },
        holds,
        files()
            .failure(
                Code.ROTATION,
                "something else has undone this in the meantime: " + action.headline()));
  }

  /// The host's mark comes last, and says that all before it was proven.
  private Work marked(
      TrustAction action, Rotated what, Stage stage, BiConsumer<Rotation, Progress> doing) {
    return checked(
        action,
        progress -> {
          Rotation rotation = rotation(what);
          doing.accept(rotation, progress);
          files().call("mark", List.of(rotation.mark(stage)));
        },
        () ->
            files()
                .run("ls $marks", List.of())
                .lines()
                .anyMatch(rotation(what).mark(stage)::equals));
  }

  private TrustFiles files() {
    return new TrustFiles(host);
  }

  private Rotation rotation(Rotated what) {
    return cluster
        .api()
        .rotations()
        .of(what)
        .orElseThrow(() ->
            files()
                .failure(
                    Code.ROTATION,
                    "ConfigMap kube-system/" + Rotation.configMap(what) + " is gone"));
  }

  private void begin(Rotated what, boolean back) {
    Rotations rotations = cluster.api().rotations();
    Rotation rotation =
        rotations.of(what).orElse(Rotation.begun(what, ID.format(cluster.api().time().instant())));
    if (!rotation.canTurn()) {
      throw files().failure(Code.ROTATION, "round 3 has started in the meantime");
    }
    // Pods that have both CAs need nothing more; those with a token of the other key do.
    rotations.save(rotation.toward(back), !what.isCa() && rotation.back() != back);
  }

  private void turn(TrustAction.Turn turn, Rotation rotation, Progress progress) {
    boolean ofKey = !turn.what().isCa() && turn.stage() != Stage.TOKENS;
    if (!rotation.allows(turn.stage(), ofKey)) {
      throw files()
          .failure(
              Code.ROTATION,
              "nothing was changed: "
                  + rotation.inWords()
                  + ", and this step belongs to another stage");
    }
    if (turn.what().isCa()) {
      CaTurn ca = new CaTurn(fleet::host, host, turn, rotation);
      ca.changeFiles();
      load(ca.certificates(), turn.readers(), turn.through(), progress);
      ca.awaitServers(progress);
    } else if (ofKey) {
      new KeyTurn(host, turn.own().orElseThrow(), turn.stage(), rotation, servers).run(progress);
    } else {
      load(
          new CertificateFiles(fleet::host, host, turn.batch()),
          turn.readers(),
          turn.through(),
          progress);
    }
  }

  private void load(
      CertificateFiles files, CaReaders readers, List<String> through, Progress progress) {
    if (!files.batch().isEmpty()) {
      Work renewal = CertificateRenewal.inTime(files, through);
      renewal.act(progress);
      renewal.verify(progress);
    }
    servers.of(readers, progress);
  }

  private void publish(String path, boolean frontProxy, Progress progress) {
    ConfigMaps maps = cluster.api().configMaps();
    maps.setClientCas(
        frontProxy ? "requestheader-client-ca-file" : "client-ca-file", files().text(path));
    if (!frontProxy) {
      cluster.api().rotations().delete(Rotations.EXTENSION);
      String cas = files().encoded(path);
      maps.changeClusterInfo(text -> Kubeconfig.trusting(text, cas));
      // A controller manager ends with the only API server, and the next one waits for its lease.
      new RootCa(maps, host, CertificateProbe.read(host, List.of()).trust().rootCa())
          .await(progress);
    }
  }

  private void forget(Rotated what, TrustAction.Pair own) {
    files()
        .call(
            "rm -f",
            Stream.of(own.key(), own.path())
                .filter(path -> !path.isEmpty())
                .flatMap(
                    path -> Stream.of(path + Rotated.SIGNER, path + what.from(), path + what.to()))
                .toList());
  }
}
