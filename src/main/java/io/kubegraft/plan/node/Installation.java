package io.kubegraft.plan.node;

import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Bundle;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.plan.step.UpgradeAction.ReleasedFile;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Installs [Bundle]s on hosts. Each file is uploaded once, and later hosts copy it from there.
public final class Installation {
  private final StepList.Section steps;

  /// The step that uploads each file.
  private final Map<ReleasedFile, Step> uploads = new HashMap<>();

  public Installation(StepList steps) {
    this.steps = steps.in(Phase.PREPARE);
  }

  public Step binaries(
      HostSpec host, Bundle bundle, Collection<Bundle.Use> uses, List<Step> after) {
    List<ReleasedFile> files = bundle.binaries(uses);
    return steps.add(
        host.name(),
        new CreateAction.Install(bundle.version(), files.stream().map(ReleasedFile::name).toList()),
        "they match the checksums of their releases",
        transfer(
            host,
            bundle,
            files,
            after,
            (donor, some) ->
                new UpgradeAction.CopyRelease(
                    bundle.version(), donor, host.address().orElse(""), some)));
  }

  /// @return the last step
  public Step images(HostSpec host, Bundle bundle, Collection<Bundle.Use> uses, Step runtime) {
    return transfer(
            host,
            bundle,
            bundle.images(uses),
            List.of(runtime),
            (donor, some) ->
                new Action.LoadImages(
                    donor,
                    bundle.platform(),
                    some.stream().flatMap(file -> file.image().stream()).toList(),
                    List.of(),
                    List.of()))
        .getLast();
  }

  private List<Step> transfer(
      HostSpec host,
      Bundle bundle,
      List<ReleasedFile> files,
      List<Step> after,
      BiFunction<String, List<ReleasedFile>, Action> copy) {
    Map<Optional<Step>, List<ReleasedFile>> bySource =
        files.stream()
            .collect(
                Collectors.groupingBy(
                    file -> Optional.ofNullable(uploads.get(file)),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<Step> last = after;
    for (Map.Entry<Optional<Step>, List<ReleasedFile>> group : bySource.entrySet()) {
      Optional<Step> source = group.getKey();
      Step step =
          steps.add(
              host.name(),
              source
                  .map(it -> copy.apply(it.host(), group.getValue()))
                  .orElse(
                      new CreateAction.Upload(
                          new UpgradeAction.SendRelease(
                              bundle.version(),
                              bundle.directory(),
                              bundle.platform(),
                              group.getValue()))),
              source.isPresent()
                  ? "each file is uploaded only once"
                  : "hosts need no registry or download site",
              Stream.concat(last.stream(), source.stream()).toList());
      group.getValue().forEach(file -> uploads.putIfAbsent(file, step));
      last = List.of(step);
    }
    return last;
  }
}
