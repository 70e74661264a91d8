package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

/// Workers at the site with containerd 1.7, which trusts the site's registry only by a table of TLS
/// settings. containerd 2 would ignore that table.
record OldContainerd(Lab lab) {
  private static final String REGISTRY = "registry.site.test:5000";
  private static final String CA = "/etc/ssl/site/registry-ca.pem";
  private static final Path CONFIG =
      Path.of("lab/files/host-containerd-1.7/common/etc/containerd/config.toml");

  /// Pods of containerd 2 go first: 1.7 can't take their shims over.
  void install(String worker, Path binaries) {
    lab.install(Path.of("lab/files/site/guest/remove-pods.sh"), worker, "/root/remove-pods");
    lab.must(worker, "bash /root/remove-pods");
    lab.must(worker, "crictl --timeout 30s rmp --force --all && systemctl stop containerd");
    for (String program : List.of("containerd", "containerd-shim-runc-v2", "ctr")) {
      lab.install(binaries.resolve(program), worker, "/usr/local/bin/" + program);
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
    lab.must(worker, "crictl pull %1$s && crictl rmi %1$s".formatted(REGISTRY + "/shop:1"));
  }

  void assertNamedIn(LocalProgram.Ended plan) {
    assertThat(plan.oneLine())
        .contains("would ignore registry.configs.%s.tls".formatted(REGISTRY))
        .contains("/etc/containerd/certs.d/HOST/hosts.toml");
  }

  /// As the plan advises.
  void moveTlsSettings(String worker) {
    lab.must(
        worker,
        """
        set -e
        cd /etc/containerd
        mkdir -p certs.d/%1$s
        printf '[host."https://%1$s"]\\nca = "%2$s"\\n' >certs.d/%1$s/hosts.toml
        sed -i -e '/registry.configs/d' -e 's|ca_file.*|config_path = "/etc/containerd/certs.d"|' config.toml
        systemctl restart containerd
        """
            .formatted(REGISTRY, CA));
  }
}
