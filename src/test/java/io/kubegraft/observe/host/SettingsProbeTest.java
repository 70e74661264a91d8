package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.SettingsFiles;
import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsProbeTest {
  private static final String CONFIG = "/etc/containerd/config.toml";

  private RootedHost host;

  @BeforeEach
  void aNode(@TempDir Path folder) {
    host = new RootedHost("w-1", folder);
    host.tool("systemctl", "echo ExecStart=/usr/local/bin/containerd --config " + CONFIG);
    host.tool(
        "ctr",
        """
        case $* in
          *deprecations*) printf 'ID  LAST OCCURRENCE\\nio.containerd.deprecation/runtime-v1   2026  The\\n' ;;
          *schema1*) printf 'old.example/a:1\\nsha256:ab\\n' ;;
        esac
        """);
  }

  @Test
  void containerdsImportsAreFollowedHoweverTheyAreWrittenAndEndAtACircle() {
    Path far = host.file("/etc/far away.toml", "imports=['" + host.path(CONFIG) + "']");
    host.file("/etc/containerd/conf.d/a.toml", "\timports = [ \"%s\" ]\n".formatted(far));
    host.file("/etc/containerd/off.toml", "");
    host.file(
        CONFIG, "version = 2\nimports = [\n  # \"off.toml\",\n  \"conf.d/*.toml\", # [all]\n]\n");

    SettingsFiles.OfContainerd read = SettingsProbe.containerd(host);

    assertThat(read.config()).contains(host.path(CONFIG).toString());
    assertThat(read.texts().keySet())
        .map(path -> Path.of(path).getFileName().toString())
        .containsExactlyInAnyOrder("config.toml", "a.toml", "far away.toml");
  }

  @Test
  void noPasswordOfARegistryLeavesTheHost() {
    host.file(
        CONFIG,
        "[a.auth]\npassword = \"se\\\"cret\"\nb = {auth='secret', \"IdentityToken\" = \"secret\"}\n");

    assertThat(SettingsProbe.containerd(host).texts().values())
        .containsExactly(
            "[a.auth]\npassword = \"CUT\"\nb = {auth=\"CUT\", \"IdentityToken\" = \"CUT\"}\n");
  }

  @Test
  void aPasswordOfManyLinesIsCutAndWhatFollowsItIsNot() {
    host.file(
        CONFIG,
        "# password = '''\na = 1\npassword = '''\n{\"key\": \"secret\"}\n'''\nb = 2\nauth = \"\"\"secret\"\"\"\n");

    assertThat(SettingsProbe.containerd(host).texts().values())
        .containsExactly("# password = '''\na = 1\npassword = \"CUT\"\nb = 2\nauth = \"CUT\"\n");
  }

  @Test
  void containerdTellsWhatIsInUseAndDeprecated() {
    SettingsFiles.OfContainerd read = SettingsProbe.containerd(host);

    assertThat(read.deprecated()).containsExactly("runtime-v1");
    assertThat(read.schema1()).containsExactly("old.example/a:1");
  }

  @Test
  void aKubeletsFileIsReadWithItsDropIns() {
    Path config = host.file("/etc/kubelet.yaml", "maxPods: 250\nsyncFrequency: 0s\n");
    Path dropIn = host.file("/etc/kubelet.d/10-swap.conf", "failSwapOn: false");
    host.file("/etc/kubelet.d/README", "");

    SettingsFiles read =
        SettingsProbe.read(
            host,
            KubeletProbe.parse(
                "w-1",
                "argument --config=%s\nargument --config-dir=%s\nend"
                    .formatted(config, dropIn.getParent())));

    assertThat(read.kubelet()).containsOnlyKeys("config.yaml", "config.d/10-swap.conf");
    assertThat(read.kubeletValues()).containsOnlyKeys("maxPods");
  }
}
