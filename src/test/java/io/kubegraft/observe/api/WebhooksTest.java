package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.upgrade.ApiUse;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhooksTest extends AgainstFakeApi {
  private static final String GROUP = "/apis/admissionregistration.k8s.io/v1/";
  private static final String HOOK =
      """
      {"items": [{"metadata": {"name": "policy"}, "webhooks": [{
        "failurePolicy": "Fail", "namespaceSelector": {}, "objectSelector": {},
        "clientConfig": {"service": {"namespace": "guard", "name": "hook"}},
        "rules": [{"apiGroups": [""], "operations": ["CREATE"], "resources": ["pods"]}]}]}]}
      """;

  private static List<ApiUse.Webhook> read(String hooks) {
    fake.put(GROUP + "mutatingwebhookconfigurations", "{\"items\": []}");
    fake.put(GROUP + "validatingwebhookconfigurations", hooks);
    fake.put(
        "/apis/discovery.k8s.io/v1/namespaces/guard/endpointslices",
        """
        {"items": [{"endpoints": null}, {"endpoints": [
          {"nodeName": "w-1", "conditions": {"ready": true}},
          {"nodeName": "w-2", "conditions": {"ready": false}}]}]}
        """);
    return api.webhooks().ofPods();
  }

  @Test
  void onlyReadyPodsServeAWebhook() {
    assertThat(read(HOOK))
        .containsExactly(
            new ApiUse.Webhook(
                "validatingwebhookconfiguration/policy", "guard/hook", true, Set.of("w-1")));
  }

  @ParameterizedTest
  @CsvSource({"guard, false", "kube-system, true"})
  void itJudgesItselfUnlessItsSelectorLeavesItsOwnNamespaceOut(String leftOut, boolean itself) {
    fake.put("/api/v1/namespaces/guard", "{\"metadata\": {\"labels\": {\"name\": \"guard\"}}}");
    String selector =
        """
        {"matchExpressions": [{"key": "name", "operator": "NotIn", "values": ["%s"]}]}
        """
            .formatted(leftOut);

    assertThat(read(HOOK.replaceFirst("\\{}", selector)))
        .extracting(ApiUse.Webhook::judgesItself)
        .containsExactly(itself);
  }

  @ParameterizedTest
  @CsvSource({"Fail, Ignore", "pods, secrets", "CREATE, UPDATE", "service, url"})
  void whatNoDrainCanTurnAgainstPodsIsLeftOut(String word, String other) {
    assertThat(read(HOOK.replace(word, other))).isEmpty();
  }

  @Test
  void aServiceThatNamesAServerOutsideNeedsNoPods() {
    fake.put("/api/v1/namespaces/guard/services/hook", "{\"spec\": {\"type\": \"ExternalName\"}}");

    assertThat(read(HOOK)).isEmpty();
  }
}
