package io.kubegraft.graft.node;

import io.kubegraft.graft.RootedHost;
import java.time.Duration;

/// A host on which cloud-init has `manage_etc_hosts: true`. Jinja renders the template, as it does
/// for cloud-init.
public final class CloudInit {
  public static final String TEMPLATE = "/etc/cloud/templates/hosts.debian.tmpl";

  private CloudInit() {}

  public static void manages(RootedHost host, String lines) {
    host.file(
        TEMPLATE,
        "## template:jinja\n# Written from %s at every boot.\n127.0.1.1 {{fqdn}} {{hostname}}\n%s"
            .formatted(TEMPLATE, lines));
    boot(host);
  }

  /// @return /etc/hosts afterwards
  public static String boot(RootedHost host) {
    host.must(
        """
        # boot
        sed 1d %s | /usr/bin/python3 -c 'import jinja2, sys
        print(jinja2.Template(sys.stdin.read()).render(fqdn="vm.example", hostname="vm"))' >/etc/hosts
        """
            .formatted(TEMPLATE),
        Duration.ofMinutes(1));
    return host.text("/etc/hosts");
  }

  public static boolean canBoot(RootedHost host) {
    return host.run("/usr/bin/python3 -c 'import jinja2'", Duration.ofMinutes(1)).ok();
  }
}
