package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.OPEN;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITHOUT_WATCH;

import io.kubegraft.cluster.host.Staged;
import java.util.List;
import java.util.Optional;

/// What only `--stage` does, or does otherwise than the real run.
public sealed interface StageAction extends Action {
  /// Notes on a new host which of these paths it does not have: they are ours to delete.
  record Begin(String version, List<String> paths) implements StageAction {
    public Begin {
      paths = List.copyOf(paths);
    }

    @Override
    public Handling handling() {
      return new Handling("stage", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "record which files the host gets, in " + Staged.FILES;
    }
  }

  /// Only the files that the action lists, and these without credentials.
  record RuntimeFiles(CopyNodeFiles copy) implements StageAction {
    @Override
    public Handling handling() {
      return copy.handling();
    }

    @Override
    public String inWords() {
      return copy.inWords() + "; no key, no password";
    }

    @Override
    public List<PlannedFile> writes() {
      return copy.writes();
    }

    @Override
    public List<String> others() {
      return copy.others();
    }
  }

  /// One that only a registry's password would get is named, and left to the real run.
  record Images(LoadImages load) implements StageAction {
    @Override
    public Handling handling() {
      return load.handling();
    }

    @Override
    public String inWords() {
      return load.inWords();
    }

    @Override
    public String headline() {
      return load.headline();
    }

    @Override
    public List<String> details() {
      return load.details();
    }

    @Override
    public List<String> others() {
      return load.others();
    }
  }

  /// Its images are not pinned: that would set those free that the cluster runs until its upgrade.
  record Release(UpgradeAction.SendRelease send) implements StageAction {
    @Override
    public Handling handling() {
      return send.handling();
    }

    @Override
    public String inWords() {
      return send.inWords();
    }

    @Override
    public List<PlannedFile> writes() {
      return send.writes();
    }
  }

  record End(String version) implements StageAction {
    @Override
    public Handling handling() {
      return new Handling("staged", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public Optional<String> planSummary(Extent extent) {
      return Optional.of("stage " + extent.changedHosts() + " for " + version);
    }

    @Override
    public String inWords() {
      return "record that the host is staged for " + version;
    }
  }
}
