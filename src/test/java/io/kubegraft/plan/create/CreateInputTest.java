package io.kubegraft.plan.create;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.inventory.UnsupportedVariable;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.layout.Blueprints;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CreateInputTest {
  private static CreateInput input(String ini, String variables) {
    Inventory inventory = Blueprints.read(ini, variables);
    Blueprint blueprint = Blueprint.of(inventory, Blueprint.DEFAULT_VERSION, Optional.empty());
    return new CreateInput(
        blueprint, UnsupportedVariable.in(inventory, blueprint.spec(), blueprint.settings()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kube_pods_subnet: 10.233.0.0/16 | overlaps kube_service_addresses
          kube_pods_subnet: 10.8.0.0/23, kube_network_plugin: flannel | has room for 2 of the 3 nodes
          kube_service_addresses: 10.9.0.0/30 | /12 to /28
          kube_version: 1.99.0 | creates clusters of 1.31 to
          containerd_version: 1.7.20 | 2.0 or newer
          kube_network_plugin: custom_cni | neither custom_cni_manifests
          kube_proxy_remove: true | needs kube-proxy
          loadbalancer_apiserver: {port: 6443} | must have an address
          etcd_deployment_type: kubeadm | can't be changed later
          kube_vip_enabled: true, kube_vip_address: 10.0.0.50 | must have the address of kube_vip_address
          ipv6_stack: true | can't be changed later
          kube_api_anonymous_auth: false | would weaken security
          calico_wireguard_enabled: true | would weaken security
          """)
  void aSettingThatCannotWorkIsRefused(String variables, String because) {
    Plans.assertRefused(Plan.refused(input(Blueprints.THREE_HOSTS, variables).refusals()), because);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kube_version: '1.35'",
        "kube_proxy_mode: ebpf",
        "kube_pods_subnet: 10.300.0.0/16",
        "dns_domain: 'a b'",
        "etcd_extra_vars: {A: \"1\\nB=2\"}"
      })
  void aMalformedValueIsAnInventoryError(String variables) {
    assertThatThrownBy(() -> Blueprints.of(variables))
        .isInstanceOf(InventoryException.class)
        .hasMessageContaining(variables.substring(0, variables.indexOf(':')));
  }

  @Test
  void anEvenEtcdIsRefused() {
    assertThat(input(Blueprints.inventory("h1", "h1 h2", ""), "").refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.ETCD_EVEN);
  }

  @Test
  void onlyVariablesThatAskForSomethingElseAreListed() {
    CreateInput input =
        input(
            Blueprints.THREE_HOSTS,
            "metallb_enabled: true, argocd_enabled: false, container_manager: containerd, cilium_enable_hubble: true, team: blue");

    assertThat(input.refusals()).isEmpty();
    assertThat(input.notes().getFirst().lines())
        .singleElement()
        .asString()
        .startsWith("metallb_enabled");
  }

  @Test
  void aRebuildAcceptsWhatItsBackupCarries() {
    Inventory inventory =
        Blueprints.read(
            Blueprints.THREE_HOSTS,
            "calico_ipip_mode: Always, tls_min_version: VersionTLS13, bin_dir: /opt/bin");
    Blueprint blueprint =
        Blueprint.of(
            inventory,
            Blueprint.DEFAULT_VERSION,
            Optional.of(Blueprints.backup(Blueprints.kubeadmFiles())));

    assertThat(
            new CreateInput(
                    blueprint,
                    UnsupportedVariable.in(inventory, blueprint.spec(), blueprint.settings()))
                .refusals())
        .singleElement()
        .extracting(Refusal::what)
        .asString()
        .contains("bin_dir");
  }
}
