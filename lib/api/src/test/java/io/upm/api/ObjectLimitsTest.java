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
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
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

  @Test
  void anObjectWithTooManyValuesIsReadOnlyInPart() {
    String list = list("{\"a\": [%s{}], \"b\": [1]}".formatted("{},".repeat(400_000)));

    List<GrpcCall> calls = read(list);

    assertThat(calls.getFirst().whyUnreadable().orElseThrow())
        .contains("spec.parameters.a", "at most 20000 values");
    assertThat(calls.getFirst().getSpec().targetUnit()).isEqualTo("db-0");
    assertThat(calls.getLast().whyUnreadable()).isEmpty();
    assertThat(
            SERIALIZATION.unmarshal(list, JsonNode.class).at("/items/0/spec/parameters/a").size())
        .isLessThanOrEqualTo(ObjectLimits.MAX_VALUES);
  }

  @Test
  void anObjectIsEitherCompleteOrReportedAroundTheLimitOfValues() {
    for (int count = ObjectLimits.MAX_VALUES - 10; count < ObjectLimits.MAX_VALUES + 3; count++) {
      String parameters = "{\"a\":[%s1]}".formatted("1,".repeat(count - 1));

      GrpcCall call = read(list(parameters)).getFirst();

      // The spec, its four fields and the list are values too.
      assertThat(call.whyUnreadable().isEmpty()).isEqualTo(count + 6 <= ObjectLimits.MAX_VALUES);
      assertThat(
              call.whyUnreadable().isPresent() || SERIALIZATION.asJson(call).contains(parameters))
          .isTrue();
    }
  }

  @Test
  void otherKindsKeepAllTheirValues() {
    String crd =
        "{\"apiVersion\": \"apiextensions.k8s.io/v1\", \"spec\": {\"a\": [%s1]}}"
            .formatted("1,".repeat(50_000));

    assertThat(SERIALIZATION.unmarshal(crd, JsonNode.class).at("/spec/a").size()).isEqualTo(50_001);
  }

  @Test
  void aStoredSpecThatIsTooLargeIsReportedAndStaysComplete() {
    String parameters = "{\"a\":\"%s\"}".formatted("x".repeat(1 << 20));

    GrpcCall call = read(list(parameters)).getFirst();

    assertThat(call.whyUnreadable().orElseThrow()).contains("may have at most 128 KiB");
    assertThat(SERIALIZATION.asJson(call)).contains(parameters);
  }

  @Test
  @Timeout(20)
  void aLongListOfUnknownValuesIsSetAsideAtOnce() {
    String set =
        """
        {"apiVersion": "upm.syntropycloud.io/v1alpha2", "kind": "UnitSet", "metadata": {"name": "db"},
         "spec": {"type": "acme", "units": 1, "topologySpreadConstraints": [%s{}]}}
        """
            .formatted("{\"whenUnsatisfiable\": \"x\"},".repeat(9000));

    assertThat(SERIALIZATION.unmarshal(set, UnitSet.class).whyUnreadable().orElseThrow())
        .contains("spec.topologySpreadConstraints");
  }

  @Test
  void theKeysOfADocumentAreNotKeptAfterItIsRead() {
    byte[] document = "{\"%s\": 1}".formatted("k".repeat(100_000)).getBytes(StandardCharsets.UTF_8);
    Supplier<String> key =
        () ->
            SERIALIZATION
                .unmarshal(new ByteArrayInputStream(document), JsonNode.class)
                .fieldNames()
                .next();

    assertThat(key.get()).isNotSameAs(key.get());
  }
}
