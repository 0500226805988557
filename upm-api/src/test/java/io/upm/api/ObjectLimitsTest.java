package io.upm.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.DefaultKubernetesResourceList;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectLimitsTest {
  private static final KubernetesSerialization SERIALIZATION = VersionSkewModule.serialization();

  @ParameterizedTest
  @ValueSource(ints = {99, 500, 1100, 9990})
  void aDeepObjectIsReportedAndLeavesTheRestOfItsListReadable(int depth) {
    for (String value :
        List.of(objects(depth), "{\"a\":" + "[".repeat(depth) + "]".repeat(depth) + "}")) {
      List<GrpcCall> calls = read(list(value));

      assertThat(SERIALIZATION.clone(calls.getFirst()).whyUnreadable().orElseThrow())
          .isEqualTo(
              "GrpcCall shop/odd can't be read, because spec.parameters.a exceeds a limit: values may be nested at most 100 levels deep.");
      assertThat(calls.getFirst().getSpec().targetUnit()).isEqualTo("db-0");
      assertThat(calls.getLast().whyUnreadable()).isEmpty();
    }
  }

  @Test
  void anObjectAtTheLimitIsComplete() {
    GrpcCall call = read(list(objects(98))).getFirst();

    assertThat(call.whyUnreadable()).isEmpty();
    assertThat(SERIALIZATION.asJson(call)).contains(objects(98));
  }

  @Test
  void aLongKeyIsReportedWithoutBeingQuoted() {
    assertThat(read(list("{\"%s\":1}".formatted("k".repeat(60_000)))).getFirst().whyUnreadable())
        .contains(
            "GrpcCall shop/odd can't be read, because spec.parameters exceeds a limit: a key may have at most 10000 characters.");
  }

  @Test
  void genericObjectsAndTreesHaveTheSameLimits() {
    String list = list(objects(9990));

    assertThat(SERIALIZATION.unmarshal(list, GenericKubernetesResourceList.class).getItems())
        .map(object -> ObjectLimits.firstExcess(object.getAdditionalProperties()).isPresent())
        .containsExactly(true, false);
    assertThat(
            SERIALIZATION
                .unmarshal(list, JsonNode.class)
                .path("items")
                .valueStream()
                .flatMap(object -> ObjectLimits.whyUnreadable(object).stream()))
        .singleElement()
        .asString()
        .startsWith("GrpcCall shop/odd");
  }

  private static String objects(int depth) {
    return "{\"a\":".repeat(depth) + "1" + "}".repeat(depth);
  }

  private static String list(String parameters) {
    String call =
        """
        {"apiVersion": "upm.syntropycloud.io/v1alpha1", "kind": "GrpcCall",
         "metadata": {"name": "%s", "namespace": "shop"},
         "spec": {"action": "backup", "parameters": %s, "targetUnit": "db-0", "type": "acme"}}
        """;
    return "{\"items\": %s}"
        .formatted(
            Stream.of(call.formatted("odd", parameters), call.formatted("plain", "{}")).toList());
  }

  private static List<GrpcCall> read(String list) {
    return SERIALIZATION
        .unmarshal(
            new ByteArrayInputStream(list.getBytes(StandardCharsets.UTF_8)),
            new TypeReference<DefaultKubernetesResourceList<GrpcCall>>() {})
        .getItems();
  }
}
