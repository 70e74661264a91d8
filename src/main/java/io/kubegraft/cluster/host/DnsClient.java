package io.kubegraft.cluster.host;

/// Programs that decide which DNS servers a host asks. Kubespray tells each of them that a host has
/// to ask the cluster's DNS.
public enum DnsClient {
  RESOLVED("systemd-resolved", "/etc/systemd/resolved.conf.d/kubespray.conf"),
  NETWORK_MANAGER("NetworkManager", "/etc/NetworkManager/conf.d/dns.conf"),
  DHCLIENT("dhclient", "/etc/dhcp/dhclient.conf");

  private final String program;
  private final String file;

  DnsClient(String program, String file) {
    this.program = program;
    this.file = file;
  }

  public String program() {
    return program;
  }

  /// The file that has Kubespray's settings.
  public String file() {
    return file;
  }
}
