package io.kubegraft.graft.create;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.layout.LayoutFile;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.observe.host.CreationProbe;
import io.kubegraft.plan.step.CreateAction;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostSetupWorkTest {
  @TempDir private Path root;

  @Test
  void aHostThatChangedSinceThePlanIsNotClaimed() {
    RootedHost host = new RootedHost("h1", root);
    CreateAction.Claim claim = new CreateAction.Claim("ours", CreationProbe.read(host), List.of());
    host.file(CreationState.MARKER, "BOOTSTRAP theirs\n");

    assertThatThrownBy(() -> new HostSetupWork(host).claim(claim))
        .hasMessageContaining("changed since the plan");
    assertThat(CreationProbe.read(host).identity()).isEqualTo("theirs");
  }

  @Tag("integration")
  @Test
  void theEtcdCaIsGeneratedOnceAlsoAfterAKillLeftHalfAKey() {
    RootedHost host = new RootedHost("h1", root);
    String key = LayoutFile.ETCD_CERTIFICATES + "/ca-key.pem";
    host.file(key, "-----BEGIN");

    new HostSetupWork(host).etcdCa();
    String first = host.text(key);
    new HostSetupWork(host).etcdCa();

    assertThat(host.text(key)).contains("-----END").isEqualTo(first);
    assertThat(
            Certificates.in(host.text(LayoutFile.ETCD_CERTIFICATES + "/ca.pem"), "")
                .getFirst()
                .getBasicConstraints())
        .isNotNegative();
  }
}
