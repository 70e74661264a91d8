package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a pod of kube-vip says of its virtual addresses.
final class KubeVip {
  private static final Pattern FLAG = Pattern.compile("(?<!\\S)--(?:address|vip)[= ](\\S+)");

  private KubeVip() {}

  /// Addresses or names; none if the pod runs something else, or has them from a file.
  static Set<String> addresses(PodSpec pod) {
    return pod.getContainers().stream()
        .filter(it -> (it.getName() + " " + it.getImage()).contains("kube-vip"))
        .flatMap(KubeVip::given)
        .flatMap(list -> Stream.of(list.split(",")))
        .map(String::strip)
        .filter(address -> address.matches("[A-Za-z0-9.:-]+"))
        .collect(Collectors.toSet());
  }

  private static Stream<String> given(Container container) {
    return Stream.concat(
        container.getEnv().stream()
            .filter(it -> "address".equals(it.getName()) || "vip_address".equals(it.getName()))
            .map(EnvVar::getValue)
            .filter(Objects::nonNull),
        FLAG.matcher(
                String.join(" ", container.getCommand())
                    + " "
                    + String.join(" ", container.getArgs()))
            .results()
            .map(flag -> flag.group(1)));
  }
}
