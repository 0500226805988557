package io.upm.api;

import static io.upm.api.TestManifests.SET;
import static io.upm.api.TestManifests.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionSkewModuleTest {
  private static final KubernetesSerialization TOLERANT = VersionSkewModule.serialization();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spec/future={a: [1]}                   | /spec/future                |
          spec/storages/0/future=1               | /spec/storages/0/future     |
          spec/env/0/future=1                    | /spec/env/0/future          |
          spec/tls={future: 1}                   | /spec/tls/future            |
          status={one: 1, defaults: {future: 2}} | /status/defaults/future     |
          spec/podAntiAffinityPreset=zonal       | /spec/podAntiAffinityPreset |
          spec/updateStrategy={parameterRestart: Nightly}     | /spec/updateStrategy/parameterRestart   | "Nightly" in spec.updateStrategy.parameterRestart
          spec/storages/0/size={min: 1}          | /spec/storages/0/size       | in spec.storages[0].size
          status={readyUnits: many}              | /status/readyUnits          | "many" in status.readyUnits
          status={conditions: [7]}               | /status/conditions          | in status.conditions
          """)
  void readsWhatItKnowsAndWritesTheRestBack(String change, String pointer, String unreadable) {
    JsonNode stored = tree(SET, change);

    UnitSet set = TOLERANT.clone(TOLERANT.unmarshal(stored.toString(), UnitSet.class));

    assertThat(set.getSpec().units()).isEqualTo(3);
    assertThat(json(set).at(pointer)).isEqualTo(stored.requiredAt(pointer));
    if (unreadable == null) {
      assertThat(set.whyUnreadable()).isEmpty();
    } else {
      assertThat(set.whyUnreadable().orElseThrow()).contains(unreadable);
    }
  }

  @Test
  void toleratesAFieldBelowAnAlias() {
    UnitSet set =
        read("spec/storages=", "spec/storage=[{name: data, mountPath: /d, size: 1Gi, future: 1}]");

    assertThat(set.whyUnreadable()).isEmpty();
    assertThat(json(set).at("/spec/storages/0/future").asInt()).isOne();
  }

  @Test
  void anUnknownPhaseHaltsACallButNotAUnit() {
    JsonNode stored = tree("{metadata: {name: a}, future: 1, status: {phase: Archived}}");

    assertThat(TOLERANT.convertValue(stored, GrpcCall.class).whyUnreadable()).isPresent();
    assertThat(TOLERANT.convertValue(stored, Unit.class).whyUnreadable()).isEmpty();
  }

  @Test
  void aDesiredObjectGetsUnknownFieldsButNoUnreadableValues() {
    UnitSet desired = TestManifests.set();

    desired.preserveSpecOf(read("spec/future=1", "spec/podAntiAffinityPreset=zonal"));

    assertThat(json(desired).path("spec").fieldNames())
        .toIterable()
        .contains("future")
        .doesNotContain("podAntiAffinityPreset");
  }

  @Test
  void fieldsFollowTheirItemsAndAreRemovedWithThem() {
    var fields =
        new UnknownFields(
            tree(
                "{source: {name: a, x: 1}, replica: [{name: b, x: 2}, {name: c, x: 3}, {name: d, x: 4}]}"),
            tree("{source: {name: a}, replica: [{name: b}, {name: c}, {name: d}]}"));

    JsonNode next =
        fields.addTo(tree("{source: {name: b}, replica: [{name: d}, {name: e}, {name: a}]}"));

    assertThat(next)
        .isEqualTo(
            tree(
                "{source: {name: b, x: 2}, replica: [{name: d, x: 4}, {name: e}, {name: a, x: 1}]}"));
  }

  private static UnitSet read(String... changes) {
    return TOLERANT.convertValue(tree(SET, changes), UnitSet.class);
  }

  private static JsonNode json(UnitSet set) {
    return TOLERANT.convertValue(set, JsonNode.class);
  }
}
