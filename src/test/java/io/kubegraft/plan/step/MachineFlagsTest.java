package io.kubegraft.plan.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineFlagsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          A="--v=2 --provider-id=aws:///a/i-1 --x"          | A="--v=2 --x"
          A="--provider-id hcloud://7"                      | A=""
          A="--provider-id='hcloud://7' --x"                | A=" --x"
          A="--provider-id=\\"hcloud://7\\""                | A=""
          providerID: "openstack:///1" # mine               | providerID: "" # mine
          providerID : vsphere://4a                         | providerID : ""
          {"providerID":"x://1","a":1}                      | {"providerID":"","a":1}
          A="--node-labels=topology.kubernetes.io/zone=a"   | A=""
          A="--node-labels=rack=7,env=prod,pool=a --x"      | A="--node-labels=env=prod --x"
          A="--node-labels 'env=prod,example.com/region=n'" | A="--node-labels 'env=prod'"
          A="--node-labels=a.io/instance-type=m5,ozone=1"   | A="--node-labels=ozone=1"
          """)
  void nothingThatNamesTheMachineIsLeftAndAllElseIs(String donors, String left) {
    assertThat(MachineFlags.without(donors, Set.of("pool"))).isEqualTo(left);
  }
}
