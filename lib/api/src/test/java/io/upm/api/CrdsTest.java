package io.upm.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the CRDs in {@code /crds} match the Java types. {@code -Dupm.crds.update=true}
 * regenerates them.
 */
class CrdsTest {
  private static final Path CRDS = Path.of("..", "..", "crds");
  private static final YAMLMapper YAML =
      YAMLMapper.builder()
          .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
          .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
          .disable(YAMLGenerator.Feature.SPLIT_LINES)
          .build();

  /**
   * Kubernetes documents its own types. This maps each field of such a type to its path in {@code
   * kubectl explain}.
   */
  private static final Map<String, String> FOREIGN =
      Map.ofEntries(
          Map.entry("spec.tolerations", "pod.spec.tolerations"),
          Map.entry("spec.extraContainers", "pod.spec.containers"),
          Map.entry("spec.networkPolicy.clients", "networkpolicy.spec.ingress.from"),
          Map.entry("status.defaults.networkPolicy.clients", "networkpolicy.spec.ingress.from"),
          Map.entry("status.defaults.networkPolicy.monitoring", "networkpolicy.spec.ingress.from"),
          Map.entry("spec.networkPolicy.monitoring", "networkpolicy.spec.ingress.from"),
          Map.entry("spec.env", "pod.spec.containers.env"),
          Map.entry("spec.extraVolume.volume", "pod.spec.volumes"),
          Map.entry("spec.topologySpreadConstraints.labelSelector", "deployment.spec.selector"),
          Map.entry("spec.template.spec", "pod.spec"),
          Map.entry("spec.volumeClaimTemplates.spec", "persistentvolumeclaim.spec"));

  private static final Map<String, String> FOREIGN_IN_TEMPLATES =
      Map.of(
          "spec.pod.containers",
          "pod.spec.containers",
          "spec.pod.initContainers",
          "pod.spec.initContainers",
          "spec.pod.volumes",
          "pod.spec.volumes",
          "spec.pod.volumeMounts",
          "pod.spec.containers.volumeMounts",
          "spec.pod.securityContext",
          "pod.spec.securityContext",
          "spec.pod.tolerations",
          "pod.spec.tolerations",
          "spec.pod.topologySpreadConstraints.labelSelector",
          "deployment.spec.selector");

  /** Lists with map keys: each key is unique, and several field managers can share such a list. */
  private static final Map<String, List<String>> KEYED =
      Map.of(
          "storages", List.of("name"),
          "emptyDir", List.of("name"),
          "grants", List.of("database"),
          "imagePullSecrets", List.of("name"),
          "resizePolicy", List.of("resourceName"),
          "topologySpreadConstraints", List.of("topologyKey", "whenUnsatisfiable"));

  /** The objects whose field "resources" is a {@link ResourceSpec}. */
  private static final List<String> RESOURCE_SPECS =
      List.of("/spec", "/spec/properties/verify", "/spec/properties/backup/properties/verify");

  private static final Map<String, String> CONDITION =
      Map.of(
          "type", "What the condition is about.",
          "status", "True, False or Unknown.",
          "reason", "Why, as one word.",
          "message", "Why, as a sentence; says what to do when something has to be done.",
          "lastTransitionTime", "When the status changed last.",
          "observedGeneration", "Generation of the spec that the condition is about.");

  static Stream<Class<? extends HasMetadata>> kinds() {
    return Stream.of(
        Unit.class,
        UnitSet.class,
        Project.class,
        Plugin.class,
        GrpcCall.class,
        Backup.class,
        BackupSchedule.class,
        BackupStore.class,
        Database.class,
        DatabaseUser.class,
        FailoverRecord.class,
        SharedPodTemplate.class,
        Recovery.class,
        Upgrade.class,
        Clone.class,
        EngineResource.class);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void areUpToDate(Class<? extends HasMetadata> kind) throws IOException {
    String text =
        "# Generated from %s; edit that.\n".formatted(kind.getName())
            + YAML.writeValueAsString(crd(kind));
    Path file = CRDS.resolve(crd(kind).path("metadata").path("name").asText() + ".yaml");
    if (Boolean.getBoolean("upm.crds.update")) {
      Files.createDirectories(CRDS);
      Files.writeString(file, text, StandardCharsets.UTF_8);
    }
    assertThat(file)
        .as("run the tests of upm-api with -Dupm.crds.update=true and look at the difference")
        .hasContent(text);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void describeEveryField(Class<? extends HasMetadata> kind) throws IOException {
    JsonNode schema = schema(crd(kind));
    var silent = new ArrayList<String>();
    for (String part : List.of("spec", "status")) {
      collectSilent(part, schema.path("properties").path(part), silent);
    }

    assertThat(silent).isEmpty();
  }

  @Test
  void theProxyOfAStoreMayHaveAnyValidPort() throws IOException {
    String rule =
        YAML
            .readTree(CRDS.resolve("backupstores.upm.syntropycloud.io.yaml").toFile())
            .findValuesAsText("rule")
            .stream()
            .filter(text -> text.contains("self.proxy.trim().matches"))
            .findFirst()
            .orElseThrow();
    var url = Pattern.compile(rule.substring(rule.indexOf('\'') + 1, rule.lastIndexOf('\'')));

    assertThat(
            IntStream.range(1, 100_000)
                .filter(port -> url.matcher("http://proxy:" + port).matches() != (port <= 65_535))
                .limit(3))
        .isEmpty();
  }

  @Test
  void aCloneIsListedWithTheNamespaceOfItsSource() throws IOException {
    assertThat(crd(Clone.class).findValuesAsText("jsonPath"))
        .contains(".spec.unitSet", ".spec.namespace");
  }

  @Test
  void scaleBySubresource() throws IOException {
    JsonNode scale =
        crd(UnitSet.class).path("spec").path("versions").path(0).path("subresources").path("scale");

    assertThat(scale.path("specReplicasPath").asText()).isEqualTo(".spec.units");
    assertThat(scale.path("statusReplicasPath").asText()).isEqualTo(".status.units");
    assertThat(scale.path("labelSelectorPath").asText()).isEqualTo(".status.selector");
  }

  private static void collectSilent(String path, JsonNode schema, List<String> silent) {
    for (Map.Entry<String, JsonNode> field : properties(schema).properties()) {
      String name = path + "." + field.getKey();
      if (!field.getValue().hasNonNull("description")) {
        silent.add(name);
      }
      collectSilent(name, field.getValue(), silent);
    }
  }

  private static JsonNode schema(JsonNode crd) {
    return crd.path("spec").path("versions").path(0).path("schema").path("openAPIV3Schema");
  }

  /** Returns the generated CRD, with the printer columns in declaration order. */
  private static ObjectNode crd(Class<? extends HasMetadata> kind) throws IOException {
    var output = new Output();
    new CRDGenerator().withOutput(output).customResourceClasses(List.of(kind)).generate();
    ObjectNode crd = (ObjectNode) YAML.readTree(output.only());
    ObjectNode version = (ObjectNode) crd.path("spec").path("versions").path(0);
    List<String> order =
        Arrays.stream(kind.getAnnotationsByType(AdditionalPrinterColumn.class))
            .map(AdditionalPrinterColumn::name)
            .toList();
    var columns = new ArrayList<JsonNode>();
    version.path("additionalPrinterColumns").forEach(columns::add);
    columns.sort(Comparator.comparing(column -> order.indexOf(column.path("name").asText())));
    version.putArray("additionalPrinterColumns").addAll(columns);
    if (kind != Project.class) {
      ((ObjectNode) schema(crd)).putArray("required").add("spec");
    }
    JsonNode properties = schema(crd).path("properties");
    KEYED.forEach((list, keys) -> {
      if (properties.path("spec").path("properties").path(list) instanceof ObjectNode items) {
        items.put("x-kubernetes-list-type", "map");
        keys.forEach(items.withArrayProperty("x-kubernetes-list-map-keys")::add);
      }
    });
    LegacyOperatorFields.keep(kind, properties);
    if (kind == UnitSet.class) {
      ((ObjectNode) properties.path("status"))
          .putObject("default")
          .put("observedGeneration", UnitSet.NEVER_OBSERVED);
      removeType(properties.at("/spec/properties/version"));
      // The generator finds the rule of a record component twice: on the field and on the accessor.
      ((ArrayNode) properties.at("/spec/properties/units/x-kubernetes-validations")).remove(1);
    }
    for (String owner : RESOURCE_SPECS) {
      for (JsonNode amounts : properties.at(owner + "/properties/resources/properties")) {
        removeType(amounts.path("additionalProperties"));
      }
    }
    describe("spec", properties.path("spec"), "");
    describe("status", properties.path("status"), "");
    return crd;
  }

  /** For fields whose deserializer reads any value, so that our validation can explain it. */
  private static void removeType(JsonNode field) {
    ((ObjectNode) field)
        .remove(List.of("type", "anyOf", "x-kubernetes-int-or-string"))
        .put("x-kubernetes-preserve-unknown-fields", true);
  }

  /**
   * Describes the fields of Kubernetes' own types.
   *
   * @param explained where {@code kubectl explain} has the schema; empty for a type of ours
   */
  private static void describe(String path, JsonNode schema, String explained) {
    JsonNode properties = properties(schema);
    for (Map.Entry<String, JsonNode> field : properties.properties()) {
      String name = path + "." + field.getKey();
      String next =
          explained.isEmpty()
              ? FOREIGN.getOrDefault(name, FOREIGN_IN_TEMPLATES.getOrDefault(name, ""))
              : explained + "." + field.getKey();
      if (!explained.isEmpty()) {
        ((ObjectNode) field.getValue()).put("description", "See: kubectl explain " + next);
      } else if (path.equals("status.conditions")) {
        ((ObjectNode) field.getValue()).put("description", CONDITION.get(field.getKey()));
      }
      describe(name, field.getValue(), next);
    }
  }

  private static JsonNode properties(JsonNode schema) {
    return schema.has("items")
        ? schema.path("items").path("properties")
        : schema.path("properties");
  }

  /** Collects the generator's output in memory. */
  private static final class Output implements CRDGenerator.CRDOutput<OutputStream> {
    private final Map<String, ByteArrayOutputStream> files = new TreeMap<>();

    @Override
    public OutputStream outputFor(String name) {
      return files.computeIfAbsent(name, key -> new ByteArrayOutputStream());
    }

    @Override
    public java.net.URI crdURI(String name) {
      return java.net.URI.create("file:///memory/" + name);
    }

    @Override
    public void close() {}

    String only() {
      assertThat(files).hasSize(1);
      return files.values().iterator().next().toString(StandardCharsets.UTF_8);
    }
  }
}
