package io.kubegraft.graft.image;

import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.copy.SteadyWrites;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.plan.step.UpgradeAction.CopyRelease;
import io.kubegraft.plan.step.UpgradeAction.ReleasedFile;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import java.util.List;
import java.util.stream.Collectors;

/// Copies the programs of a release from a host that has them.
public final class ReleaseCopy implements Work {
  private final CopyRoutes routes;
  private final Host donor;
  private final Host host;
  private final CopyRelease action;
  private final StagedPrograms programs;

  public ReleaseCopy(CopyRoutes routes, Host donor, Host host, CopyRelease action) {
    this.routes = routes;
    this.donor = donor;
    this.host = host;
    this.action = action;
    this.programs = new StagedPrograms(host, action.version(), action.files());
  }

  @Override
  public boolean check() {
    return programs.missing().isEmpty();
  }

  @Override
  public String act(Progress progress) {
    List<ReleasedFile> missing = programs.missing();
    long total = missing.stream().mapToLong(ReleasedFile::bytes).sum();
    String folder = Shell.quote(UpgradeAction.folder(action.version()));
    routes.copy(
        goods(),
        donor,
        "# send the binaries of the release\ntar -C "
            + folder
            + " -cf - "
            + Shell.words(missing.stream().map(ReleasedFile::name).toList()),
        host,
        StagedPrograms.receiving("receive the binaries of the release", action.version())
            .then(SteadyWrites.during("tar -C \"$folder\" -xpf - && cat >/dev/null"))
            .text(),
        passed -> progress.at("binaries", Math.min(passed, total), total));
    return Sizes.inWords(total);
  }

  @Override
  public void verify(Progress progress) {
    programs.demandAll();
    routes.has(goods(), host);
  }

  private String goods() {
    return action.version()
        + ": "
        + action.files().stream().map(ReleasedFile::name).collect(Collectors.joining(" "));
  }
}
