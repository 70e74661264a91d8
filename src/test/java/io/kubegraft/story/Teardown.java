package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/// The last chapters of both chains.
final class Teardown {
  private Teardown() {}

  static void aNewKubeconfigWorks(
      Lab lab, Kubegraft kubegraft, String controlPlane, String inventory) {
    String text = kubegraft.run("kubeconfig", "--valid-for", "2h", "-i", inventory).mustBeOk();
    assertThat(text).contains("server: https://10.200.70.");
    assertThat(
            lab.must(
                controlPlane,
                "cat >/run/new.conf <<'END'\n"
                    + text
                    + """
                    END
                    kubectl --kubeconfig /run/new.conf auth can-i '*' '*'
                    sed -n 's/ *client-certificate-data: //p' /run/new.conf | base64 -d | openssl x509 -noout -checkend 7500 || true
                    """))
        .contains("yes", "Certificate will expire");
    assertThat(
            LocalProgram.run(
                    List.of(
                        "grep",
                        "-rlF",
                        text.split("client-key-data: ", -1)[1].substring(60, 120),
                        kubegraft.lastRun().resolve("..").toString()))
                .exit())
        .as("the key is in no run directory")
        .isEqualTo(1);
  }

  static void aKilledResetResumes(
      Lab lab, Kubegraft kubegraft, String name, List<String> hosts, String inventory) {
    assertThat(kubegraft.run("reset", "--confirm", "another", "-i", inventory).oneLine())
        .contains("the cluster is " + name, "the namespaces default");
    String[] reset = {"reset", "--confirm", name, "-i", inventory};
    kubegraft.killedAt("etcd-delete", "", reset);
    kubegraft.run(reset).mustBeOk();
    for (String host : hosts) {
      assertThat(
              lab.must(
                  host,
                  "pgrep -lx 'kubelet|etcd|kube-apiserver'; ls -A /etc/kubernetes /var/lib/etcd /etc/ssl/etcd 2>/dev/null | grep -v ':$' | grep .; true"))
          .isEmpty();
    }
    kubegraft.run("reset", "--plan", "--detailed-exitcode", "-i", inventory).mustBeOk();
  }
}
