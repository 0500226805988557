package io.upm.operations.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.UnitSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SetEditTest {
  private static final String SHORT =
      """
      metadata: {name: db}
      spec: {type: toy, units: 1, storageSize: 1Gi, parameters: {Max-Connections: 5}}
      status: {defaults: {memory: 1Gi, cpu: 100m, volume: data}}
      """;

  private static final String LONG =
      """
      metadata: {name: db, resourceVersion: "7"}
      spec:
        type: toy
        units: 1
        image: mine:1.0
        resources: {limits: {cpu: "1", memory: 1Gi}}
        storages: [{name: log, mountPath: /l, size: 1Gi}, {name: data, mountPath: /d, size: 2Gi}]
      """;

  private static final String PROXY =
      """
      metadata:
        name: db-proxy
        ownerReferences: [{kind: UnitSet, name: db, uid: u, controller: true}]
      spec: {type: pool, units: 2}
      """;

  @Test
  void changingTheCpuKeepsTheDefaultMemory() {
    SetEdit edit = edit(SHORT);
    edit.cpu("2");

    assertPatch(
        edit, "spec: {resources: {limits: {memory: 1Gi}, requests: {cpu: '2', memory: 1Gi}}}");
  }

  @Test
  void anExistingCpuLimitFollowsTheRequest() {
    SetEdit edit = edit(LONG);
    edit.cpu("2");

    assertPatch(edit, "spec: {resources: {limits: {cpu: '2', memory: 1Gi}, requests: {cpu: '2'}}}");
  }

  @Test
  void aShortManifestStaysShort() {
    SetEdit edit = edit(SHORT);
    edit.storageSize(Optional.empty(), "5Gi");

    assertPatch(edit, "spec: {storageSize: 5Gi}");
  }

  @Test
  void onlyTheDataVolumeOfAListGrows() {
    SetEdit edit = edit(LONG);
    edit.storageSize(Optional.empty(), "5Gi");

    assertThat(edit.patch().at("/spec/storages").findValuesAsText("size"))
        .containsExactly("1Gi", "5Gi");
    assertThat(edit.patch().at("/metadata/resourceVersion").asText()).isEqualTo("7");
    assertThatThrownBy(() -> edit.storageSize(Optional.of("wal"), "5Gi"))
        .hasMessageContaining("log, data");
  }

  @Test
  void aParameterReplacesItsOtherSpelling() {
    SetEdit edit = edit(SHORT);
    edit.parameter("max_connections", "9");

    assertPatch(edit, "spec: {parameters: {Max-Connections: null, max_connections: '9'}}");
    assertThatThrownBy(() -> edit.removeParameter("other")).hasMessageContaining("Max-Connections");
  }

  @Test
  void anOwnImageMustChangeWithTheVersion() {
    SetEdit edit = edit(LONG);

    assertThatThrownBy(() -> edit.version("2.0")).hasMessageContaining("--image");
    edit.image("mine:2.0");
    edit.version("2.0");
    assertPatch(edit, "spec: {image: 'mine:2.0', version: '2.0'}");
  }

  @Test
  void changesOfAProxyGoToItsDatabase() {
    SetEdit edit = edit(PROXY);
    edit.units(3);

    assertThat(edit.editedSet()).isEqualTo("db");
    assertPatch(edit, "spec: {proxy: {units: 3}}");
    assertThatThrownBy(() -> edit.image("mine:1")).hasMessageContaining("is the proxy of db");
  }

  private static SetEdit edit(String yaml) {
    return new SetEdit(Serialization.unmarshal(yaml, UnitSet.class));
  }

  private static void assertPatch(SetEdit edit, String yaml) {
    assertThat(edit.patch()).isEqualTo(Serialization.unmarshal(yaml, JsonNode.class));
  }
}
