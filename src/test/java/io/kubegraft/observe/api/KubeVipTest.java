package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeVipTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kube-vip | env: [{name: address, value: 10.0.0.100}]                 | 10.0.0.100
          kube-vip | env: [{name: vip_address, value: "10.0.0.100,fd00::1"}]   | 10.0.0.100 fd00::1
          kube-vip | args: [manager, --address, api.example.org]               | api.example.org
          kube-vip | command: [/kube-vip, manager, --vip=10.0.0.100]           | 10.0.0.100
          kube-vip | env: [{name: svc_enable, value: "true"}, {name: address}] | ''
          kube-vip | env: [{name: address, value: $(VIP)}]                     | ''
          agent    | env: [{name: address, value: 10.0.0.100}]                 | ''
          """)
  void aDaemonSetMovesTheAddressesThatItsKubeVipIsGiven(
      String image, String settings, String addresses) {
    DaemonSet set =
        new KubernetesSerialization()
            .unmarshal(
                """
                metadata: {namespace: kube-system, name: any}
                spec:
                  template:
                    spec:
                      containers:
                      - name: main
                        image: registry.example.org/%s:v1
                        %s
                """
                    .formatted(image, settings),
                DaemonSet.class);

    assertThat(String.join(" ", FromApi.daemonSet(set).kubeVip().stream().sorted().toList()))
        .isEqualTo(addresses);
  }
}
