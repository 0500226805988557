package io.upm.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.upm.api.DefaultsStatus;
import io.upm.api.TestManifests;
import io.upm.cli.command.ManifestFile.Manifest;
import io.upm.cli.support.CliException;
import io.upm.runtime.plan.DryRun;
import io.upm.runtime.unitset.SetReferences;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The files that {@code upm plan} reads. */
class ManifestFileTest {
  private static final String HEAD = "apiVersion: v1\nkind: Secret\n";
  private static final String GOOD = HEAD + "metadata: {name: a}\n";

  static Stream<Arguments> mistakes() {
    return Stream.of(
        arguments(HEAD + "metadata:\n\tname: a\n", "line 4, column 1: YAML doesn't allow tabs"),
        arguments(
            GOOD + "type:\u00a0Opaque\ndata: {}\n", "line 4, column 6: this is a non-breaking"),
        arguments(HEAD + "metadata:\n  name:\u00a0a\n", "line 4, column 8: this is a non-breaking"),
        arguments("```yaml\n" + GOOD + "```\n", "line 1, column 1: a Markdown fence"),
        arguments(GOOD + "```\n", "line 4, column 1: a Markdown fence"),
        arguments(GOOD + "data: {a: b\n", "line 5, column 1: invalid YAML: expected ',' or '}'"),
        arguments(
            GOOD + "data: *nothing\n", "line 4, column 7: invalid YAML: found undefined alias"),
        arguments(GOOD + "data: !!int x\n", "invalid YAML"),
        arguments(GOOD + "data: \0\n", "invalid YAML"),
        arguments(GOOD + "---\n" + HEAD, "line 5: metadata.name is missing"),
        arguments("kind: Secret\n", "line 1: apiVersion is missing"),
        arguments("just words\n", "line 1: apiVersion is missing"),
        arguments(HEAD + "metadata: {name: a, labels: [b]}\n", "line 1: metadata is invalid"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aMistakeIsOneLineWithFileAndCause(String text, String expected) {
    assertThatThrownBy(() -> ManifestFile.read("a.yaml", text))
        .isInstanceOf(CliException.class)
        .hasMessageStartingWith("a.yaml")
        .hasMessageContaining(expected)
        .hasMessageNotContaining("\n");
  }

  @Test
  void readsDocumentsListsAndJson() {
    String json =
        "{\n\t\"apiVersion\": \"v1\", \"kind\": \"Secret\", \"metadata\": {\"name\": \"a\"}}";

    assertThat(ManifestFile.read("a", "---\n" + GOOD + "---\n# nothing\n---\n" + GOOD)).hasSize(2);
    assertThat(
            ManifestFile.read(
                "a", "{\"kind\": \"List\", \"items\": [%s, %s]}".formatted(json, json)))
        .hasSize(2);
    assertThat(ManifestFile.read("a", "")).isEmpty();
  }

  @Test
  void valuesHaveTheTypesThatKubectlGivesThem() {
    Manifest manifest =
        ManifestFile.read("a", GOOD + "spec: {a: 17.10, b: 0644, c: off, d: 2026-01-02, e: 12:30}")
            .getFirst();

    assertThat(DryRun.tree(manifest.object()).path("spec"))
        .hasToString("{\"a\":17.1,\"b\":420,\"c\":false,\"d\":\"2026-01-02\",\"e\":\"12:30\"}");
  }

  @Test
  void anUnknownKindIsNamedWithTheNearestOne() {
    var known = Map.of("UnitSet", "upm/v2", "Unit", "upm/v2");

    assertThat(KnownKinds.unknownKindMessage(ofKind("UNITSET"), known))
        .isEqualTo(
            "a.yaml, line 1: the cluster has no kind \"UNITSET\" in v1. Did you mean kind UnitSet with"
                + " apiVersion upm/v2?");
    assertThat(KnownKinds.unknownKindMessage(ofKind("UnitSets"), known))
        .contains("kind UnitSet with");
    assertThat(KnownKinds.unknownKindMessage(ofKind("Cluster"), known))
        .endsWith("kubectl api-resources");
  }

  @Test
  void aSetSeesTheSecretOfTheSameFiles() {
    var planned = new PlannedObjects();
    String secret = HEAD + "metadata: {name: db-secret, namespace: demo}\ndata: {boss: cGFzcw==}";
    planned.add(
        new DryRun.Result(
            Optional.empty(), DryRun.tree(ManifestFile.read("a", secret).getFirst().object())));
    var noCluster = new ConfigBuilder(Config.empty()).withMasterUrl("http://127.0.0.1:1").build();

    try (var client = new KubernetesClientBuilder().withConfig(noCluster).build()) {
      assertThat(
              new SetReferences(client, planned.references())
                  .read(TestManifests.set(), DefaultsStatus.NONE, Optional.empty())
                  .secrets())
          .isEqualTo(Map.of("db-secret", Set.of("boss")));
    }
  }

  private static Manifest ofKind(String kind) {
    return ManifestFile.read("a.yaml", GOOD.replace("Secret", kind)).getFirst();
  }
}
