package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A site goes from 1.35 to 1.36. Its workers have containerd 1.7, which trusts the site's registry
/// only by a table of TLS settings: containerd 2 would ignore that. One worker is mended as the
/// plan advises, the other is not, and every node pulls afterwards.
@Story(minutes = 8, covers = "Containerd|RuntimeUpgrade|containerd-|^lab/.*site")
class OldContainerdIT {
  private static final String REGISTRY = "registry.site.test:5000";
  private static final String CA = "/etc/ssl/site/registry-ca.pem";
  private static final String KEPT = "k8s-node4";
  private static final String MENDED = "k8s-node5";
  private static final Path CONFIG =
      Path.of("lab/files/host-containerd-1.7/common/etc/containerd/config.toml");

  @TempDir Path state;
  @TempDir Path releases;
  @TempDir Path old;

  @Test
  void itsTableOfTlsSettingsIsFoundInThePlanAndEveryNodePullsAfterwards(Lab lab) {
    lab.site();
    lab.release("1.36", releases);
    lab.programs("containerd-1.7", old);
    for (String worker : List.of(KEPT, MENDED)) {
      goBack(lab, worker);
      assertPulls(lab, worker);
    }
    lab.kubectl("wait", "--for=condition=Ready", "nodes", "--all", "--timeout=2m");
    lab.must(Lab.CONTROL_PLANE, "kubectl wait --for=condition=Ready pods -A --all --timeout=3m");
    Kubegraft kubegraft = new Kubegraft(lab, state);

    LocalProgram.Ended plan = kubegraft.run(upgrade("--plan"));

    plan.mustBeOk();
    assertThat(plan.oneLine())
        .contains("would ignore registry.configs.%s.tls".formatted(REGISTRY))
        .contains("/etc/containerd/certs.d/HOST/hosts.toml");
    lab.must(
        MENDED,
        """
        set -e
        cd /etc/containerd
        mkdir -p certs.d/%1$s
        printf '[host."https://%1$s"]\\nca = "%2$s"\\n' >certs.d/%1$s/hosts.toml
        sed -i -e '/registry.configs/d' -e 's|ca_file.*|config_path = "/etc/containerd/certs.d"|' config.toml
        systemctl restart containerd
        """
            .formatted(REGISTRY, CA));

    kubegraft.start(upgrade("--yes")).await(Duration.ofMinutes(25)).mustBeOk();

    assertThat(lab.kubectl("get", "nodes", "-ojsonpath={..kubeletVersion}"))
        .matches("(v1\\.36\\.\\d+ ?){3}");
    assertThat(lab.kubectl("get", "nodes", "-ojsonpath={..containerRuntimeVersion}"))
        .matches("\\S+/2\\.3\\S+ \\S+/1\\.7\\S+ \\S+/2\\.3\\S+");
    lab.nodes().forEach(node -> assertPulls(lab, node));
  }

  private String[] upgrade(String how) {
    return new String[] {
      "upgrade",
      "--to=1.36",
      "--programs=" + releases,
      "--delete-emptydir-data",
      how,
      "-i",
      "examples/1-start.ini"
    };
  }

  /// Pods of containerd 2 go first: 1.7 can't take their shims over.
  private void goBack(Lab lab, String worker) {
    lab.install(Path.of("lab/files/site/guest/remove-pods.sh"), worker, "/root/remove-pods");
    lab.must(worker, "bash /root/remove-pods");
    lab.must(worker, "crictl --timeout 30s rmp --force --all && systemctl stop containerd");
    for (String program : List.of("containerd", "containerd-shim-runc-v2", "ctr")) {
      lab.install(old.resolve(program), worker, "/usr/local/bin/" + program);
    }
    String config =
        LocalProgram.read(CONFIG)
            .replace("@PAUSE@", "3.10.1")
            .replaceFirst(
                "config_path = .*",
                "[plugins.\"io.containerd.grpc.v1.cri\".registry.configs.\"%s\".tls]\nca_file = \"%s\""
                    .formatted(REGISTRY, CA));
    lab.must(
        worker,
        """
        set -e
        cat >/etc/containerd/config.toml <<'END'
        %s
        END
        rm -r /etc/containerd/certs.d /usr/local/share/ca-certificates/site-ca.crt
        update-ca-certificates --fresh
        systemctl start containerd kubelet
        """
            .formatted(config));
  }

  private static void assertPulls(Lab lab, String node) {
    lab.must(node, "crictl pull %1$s && crictl rmi %1$s".formatted(REGISTRY + "/shop:1"));
  }
}
