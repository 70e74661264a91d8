package io.kubegraft.cluster.certificates;

import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Locale;

/// A rotation that has begun, as the cluster keeps it in a ConfigMap. Each host keeps a mark for
/// each stage that it has finished.
///
/// @param id when it began, such as `20261228t081200`
/// @param back whether the old one stays, and the new one goes
/// @param turn how often that was changed
/// @param used whether anything may have been signed or written with the new one
/// @param reached the last stage that was begun
/// @param absent workers that it has ended without
public record Rotation(
    Rotated what,
    String id,
    boolean back,
    int turn,
    boolean used,
    Stage reached,
    List<String> absent) {

  /// In their order. No rotation has all of them.
  public enum Stage {
    /// The new key is made, and copied to the hosts that have the old one.
    KEYS(1),
    TRUST(1),
    USE(2),
    /// Kubelets and controller managers ask for new tokens.
    TOKENS(2),
    /// It waits for `--finish`.
    READY(2),
    /// Servers get new certificates only now: until here, clients that trust the old CA work.
    SERVE(3),
    DROP(3),
    /// The new encryption key is used under the name of the old one.
    RENAME(3),
    /// Its first name goes.
    TIDY(3),
    /// All is done but on workers that were off.
    LATE(3),
    FORGET(3);

    private final int round;

    Stage(int round) {
      this.round = round;
    }

    public int round() {
      return round;
    }

    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }

    public boolean isBefore(Stage other) {
      return compareTo(other) < 0;
    }
  }

  public Rotation {
    absent = List.copyOf(absent);
  }

  public static Rotation begun(Rotated what, String id) {
    return new Rotation(what, id, false, 0, false, Stage.KEYS, List.of());
  }

  /// The name of its ConfigMap in kube-system.
  public static String configMap(Rotated what) {
    return "kubegraft-rotate-" + what.id();
  }

  public boolean canTurn() {
    return reached.isBefore(Stage.SERVE);
  }

  /// No host goes ahead of the gate, and in round 3 none goes back to a key that is dropped.
  ///
  /// @param ofKey whether the host's file of a shared key is written
  public boolean allows(Stage stage, boolean ofKey) {
    return !reached.isBefore(stage) && (!ofKey || canTurn() || stage == reached);
  }

  /// Whether hosts may differ in what they trust.
  public boolean isUnderWay() {
    return reached.isBefore(Stage.LATE);
  }

  public Rotation toward(boolean old) {
    return old == back ? this : new Rotation(what, id, old, turn + 1, used, Stage.KEYS, absent);
  }

  public Rotation at(Stage stage, List<String> without) {
    return new Rotation(
        what,
        id,
        back,
        turn,
        used || stage == Stage.USE,
        reached.isBefore(stage) ? stage : reached,
        without);
  }

  /// What a host trusts does not depend on the direction.
  public String mark(Stage stage) {
    return marks() + stage.id() + (stage.round() == 1 ? "" : "." + turn);
  }

  /// How all its marks begin.
  public String marks() {
    return what.id() + "." + id + ".";
  }

  /// The end of the name of the copy of the one that stays.
  public String kept() {
    return back ? what.from() : what.to();
  }

  public String dropped() {
    return back ? what.to() : what.from();
  }

  /// Such as `the new CA`.
  public String keptInWords() {
    return (back ? "the old " : "the new ") + what.inWords();
  }

  public String droppedInWords() {
    return (back ? "the new " : "the old ") + what.inWords();
  }

  /// The words of the command that goes on with it.
  public String command() {
    return "certs rotate "
        + what.id()
        + (reached.isBefore(Stage.READY) ? (back ? " --rollback" : "") : " --finish");
  }

  public Next goesOn() {
    return Next.kubegraft(command());
  }

  public String inWords() {
    return "the rotation of the "
        + what.inWords()
        + switch (reached) {
          case READY -> " is waiting for its last round";
          case LATE -> " finished without " + String.join(", ", absent);
          default -> " is in round " + reached.round() + " of 3";
        };
  }
}
