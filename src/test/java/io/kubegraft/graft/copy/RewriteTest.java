package io.kubegraft.graft.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.step.Identity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RewriteTest {
  private final Rewrite rewrite =
      new Rewrite(
          new Identity(List.of("k8s-node1", "n1"), List.of("10.0.0.1", "192.168.0.1")),
          new Identity(List.of("k8s-node9"), List.of("10.0.0.9")));

  @Test
  void aNameAsAWholeWordBecomesTheNewcomers() {
    assertThat(rewrite.apply("--hostname-override=k8s-node1\"\n"))
        .isEqualTo("--hostname-override=k8s-node9\"\n");
  }

  @Test
  void aLongerNameThatBeginsWithTheDonorsStays() {
    assertThat(rewrite.apply("k8s-node10 k8s-node1-b my-k8s-node1 k8s-node1_x"))
        .isEqualTo("k8s-node10 k8s-node1-b my-k8s-node1 k8s-node1_x");
  }

  @Test
  void aNameWithADomainIsTheSameHost() {
    assertThat(rewrite.apply("10.0.0.1 k8s-node1.cluster.local k8s-node1"))
        .isEqualTo("10.0.0.9 k8s-node9.cluster.local k8s-node9");
  }

  @Test
  void anAddressAsAWholeWordBecomesTheNewcomers() {
    assertThat(rewrite.apply("address: \"10.0.0.1\"\nlisten 10.0.0.1:8080\nfrom 10.0.0.1/32."))
        .isEqualTo("address: \"10.0.0.9\"\nlisten 10.0.0.9:8080\nfrom 10.0.0.9/32.");
  }

  @Test
  void aLongerAddressThatBeginsOrEndsWithTheDonorsStays() {
    assertThat(rewrite.apply("10.0.0.14 110.0.0.1 10.0.0.1.5"))
        .isEqualTo("10.0.0.14 110.0.0.1 10.0.0.1.5");
  }

  @Test
  void whereAllHostsAreListedTheNewcomerJoinsTheDonor() {
    assertThat(rewrite.apply("Environment=\"NO_PROXY=127.0.0.1,10.0.0.1,10.0.0.2\"\n"))
        .isEqualTo("Environment=\"NO_PROXY=127.0.0.1,10.0.0.1,10.0.0.9,10.0.0.2\"\n");
    assertThat(rewrite.apply("IPAddressAllow=10.0.0.1 10.0.0.2"))
        .isEqualTo("IPAddressAllow=10.0.0.1 10.0.0.9 10.0.0.2");
  }

  @Test
  void aProxyOnTheDonorStaysTheProxyAndOnlyTheListChanges() {
    String unit =
        "Environment=\"HTTP_PROXY=http://10.0.0.1:3128\" \"HTTPS_PROXY=http://k8s-node1:3128\""
            + " \"NO_PROXY=localhost,10.0.0.1%s\" \"NODE=%s\"\n"
            + "Environment=https_proxy=10.0.0.1:3128\n";

    String rewritten = rewrite.apply(unit.formatted("", "10.0.0.1"));

    assertThat(rewritten).isEqualTo(unit.formatted(",10.0.0.9", "10.0.0.9"));
    assertThat(rewrite.traces(rewritten)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no_proxy=\"a, 10.0.0.1%s, b\"",
        "export NO_PROXY='10.0.0.1/32%s'",
        "NO_PROXY=10.0.0.1:6443%s HTTP_PROXY=10.0.0.1:3128",
        "{\"httpProxy\": \"http://10.0.0.1:3128\", \"noProxy\": \"10.0.0.1%s\"}",
        "- name: NO_PROXY\n  value: 10.0.0.1%s\n"
      })
  void theListIsFoundHoweverItIsWritten(String text) {
    assertThat(rewrite.apply(text.formatted(""))).isEqualTo(text.formatted(",10.0.0.9"));
    assertThat(rewrite.traces(text.formatted(""))).isEmpty();
  }

  @Test
  void aListOfThousandsOfHostsIsRewritten() {
    String list = "NO_PROXY=" + "10.1.1.1, ".repeat(5000) + "10.0.0.1";
    assertThat(rewrite.apply(list)).isEqualTo(list + ",10.0.0.9");
  }

  @Test
  void aRegistryOnTheDonorIsNoTraceAndIsNotRewritten() {
    Rewrite withRegistries =
        new Rewrite(
            new Identity(List.of("k8s-node1"), List.of("10.0.0.1")),
            new Identity(List.of("k8s-node9"), List.of("10.0.0.9")),
            List.of("10.0.0.1:5000", "k8s-node1"));
    String text =
        """
        sandbox_image = "k8s-node1/pause:3.10"
        [registry.mirrors."k8s-node1"]
        endpoint = ["http://10.0.0.1:5000", "https://k8s-node1"]
        """;

    assertThat(withRegistries.apply(text)).isEqualTo(text);
    assertThat(withRegistries.traces(text + "address = \"10.0.0.1:1338\"\nname = \"k8s-node1\""))
        .containsExactly("10.0.0.1 (line 4)", "k8s-node1 (line 5)");
  }

  @Test
  void aListThatNamesTheNewcomerAlreadyStays() {
    assertThat(rewrite.apply("no_proxy=10.0.0.1,10.0.0.9")).isEqualTo("no_proxy=10.0.0.1,10.0.0.9");
  }

  @Test
  void whatIsRewrittenLeavesNoTrace() {
    String text = "a k8s-node1 b n1 c 10.0.0.1 d 192.168.0.1\n";
    assertThat(rewrite.traces(text)).hasSize(4);
    assertThat(rewrite.traces(rewrite.apply(text))).isEmpty();
  }

  @Test
  void aTraceIsNamedWithItsLine() {
    assertThat(rewrite.traces("one\ntwo 10.0.0.1\n")).containsExactly("10.0.0.1 (line 2)");
  }

  @Test
  void anAddressOfTheSecondFamilyBecomesTheNewcomersOrIsATrace() {
    Identity donor = new Identity(List.of("a"), List.of("10.0.0.1", "fd00::1"));
    Rewrite dual = new Rewrite(donor, new Identity(List.of("b"), List.of("10.0.0.2", "fd00::2")));
    Rewrite single = new Rewrite(donor, new Identity(List.of("b"), List.of("10.0.0.2")));
    assertThat(dual.apply("--node-ip=10.0.0.1,fd00::1")).isEqualTo("--node-ip=10.0.0.2,fd00::2");
    assertThat(single.traces(single.apply("--node-ip=10.0.0.1,fd00::1")))
        .containsExactly("fd00::1 (line 1)");
  }

  @Test
  void aFileThatCarriesNoIdentityIsOnlyGivenTheNewcomerInItsLists() {
    String text = "mirror = http://10.0.0.1:5000\nNO_PROXY=10.0.0.1\n";
    assertThat(rewrite.withNewcomerInLists(text))
        .isEqualTo("mirror = http://10.0.0.1:5000\nNO_PROXY=10.0.0.1,10.0.0.9\n");
    assertThat(rewrite.traces(rewrite.withNewcomerInLists(text)))
        .containsExactly("10.0.0.1 (line 1)");
  }

  @Test
  void twiceIsTheSameAsOnce() {
    String once = rewrite.apply("k8s-node1 10.0.0.1\nNO_PROXY=10.0.0.1\n");
    assertThat(rewrite.apply(once)).isEqualTo(once);
  }

  @Test
  void lineEndsAreKept() {
    assertThat(rewrite.apply("a\r\nb\n\nc")).isEqualTo("a\r\nb\n\nc");
  }
}
