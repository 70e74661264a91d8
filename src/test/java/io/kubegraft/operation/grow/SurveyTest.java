package io.kubegraft.operation.grow;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.observe.host.ModelProbe;
import io.kubegraft.plan.grow.HostsToRead;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SurveyTest {
  private final LocalHost mute = new LocalHost("sh").editing(_ -> "echo bindir /usr/local/bin");

  @Test
  void aDonorThatDoesNotTellWhatMakesItANodeIsOneThatCannotBeReadAndEndsNothing() {
    HostsToRead toRead = new HostsToRead(Set.of(), Set.of("k8s-node6"), Set.of(), Set.of());

    Survey.Told told =
        Survey.told(
            mute,
            toRead,
            () -> ModelProbe.read(mute, "node6"),
            () -> new HostProbe().look(mute, HostProbe.Ask.standard()),
            false);

    assertThat(told.node()).isEmpty();
    assertThat(told.trouble())
        .hasValueSatisfying(problem ->
            assertThat(problem.what())
                .startsWith("k8s-node6: reading the configuration of the node stopped"));
  }

  @Test
  void aHostIsAskedForNothingThatNoPlanNeeds() {
    HostsToRead toRead = new HostsToRead(Set.of(), Set.of(), Set.of(), Set.of());

    Survey.Told told =
        Survey.told(
            mute,
            toRead,
            () -> ModelProbe.read(mute, "node6"),
            () -> new HostProbe().look(mute, HostProbe.Ask.standard()),
            false);

    assertThat(told.trouble()).isEmpty();
    assertThat(told.facts()).isEmpty();
    assertThat(told.node()).isEmpty();
    assertThat(told.etcd()).isEmpty();
    assertThat(told.controlPlane()).isEmpty();
  }
}
