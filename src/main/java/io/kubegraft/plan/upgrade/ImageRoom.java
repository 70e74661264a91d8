package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.UpgradeAction.SendRelease;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Whether the images of all passes fit: those of one stay when the next come. Only a note, because
/// containerd may have a disk of its own, and a kubelet deletes old images in time as a rule.
final class ImageRoom {
  /// containerd keeps an image as it came, and unpacked.
  private static final int COPIES = 2;

  private ImageRoom() {}

  /// @param kubelets by inventory name
  static Optional<Note> note(List<Step> steps, Map<String, KubeletSetup> kubelets) {
    Map<String, Long> needs = needs(steps);
    needs
        .entrySet()
        .removeIf(need ->
            Optional.ofNullable(kubelets.get(need.getKey()))
                .filter(host -> host.freeKib() * 1024 < need.getValue())
                .isEmpty());
    return needs.values().stream()
        .max(Long::compare)
        .map(most ->
            new Note(
                ("the images of this upgrade take up to %s, and less is free in /var/lib on %s. Unless"
                        + " containerd has another disk, free space first, or upgrade fewer versions at a time")
                    .formatted(Sizes.inWords(most), Many.names(needs.keySet()))));
  }

  /// In bytes, by host. Each image is sent to one host before others load it.
  private static Map<String, Long> needs(List<Step> steps) {
    Map<String, Long> sizes = new HashMap<>();
    Map<String, Long> needs = new TreeMap<>();
    for (Step step : steps) {
      List<String> images = List.of();
      if (step.action() instanceof SendRelease send) {
        send.files().forEach(file -> file.image().ifPresent(it -> sizes.put(it, file.bytes())));
        images = send.files().stream().flatMap(file -> file.image().stream()).toList();
      } else if (step.action() instanceof Action.LoadImages load) {
        images = load.needed();
      }
      images.forEach(
          it -> needs.merge(step.host(), COPIES * sizes.getOrDefault(it, 0L), Long::sum));
    }
    return needs;
  }
}
