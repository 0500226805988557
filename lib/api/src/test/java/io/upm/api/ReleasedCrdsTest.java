package io.upm.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/**
 * Compares the CRDs with those in {@code acceptance/released}. The API server would drop the stored
 * values of a removed field.
 */
class ReleasedCrdsTest {
  private static final Path REPOSITORY = Path.of("..", "..");

  @Test
  void noReleasedFieldOrEnumValueIsRemoved() throws IOException {
    var released = new TreeSet<String>();
    var current = new TreeSet<String>();
    try (var files = Files.walk(REPOSITORY.resolve("acceptance/released"))) {
      for (Path archive : files.filter(file -> file.endsWith("crds.zip")).toList()) {
        try (var zip = new ZipFile(archive.toFile())) {
          for (ZipEntry crd : zip.stream().filter(entry -> !entry.isDirectory()).toList()) {
            collectFields(
                new String(zip.getInputStream(crd).readAllBytes(), StandardCharsets.UTF_8),
                released);
            collectFields(Files.readString(REPOSITORY.resolve(crd.getName())), current);
          }
        }
      }
    }

    assertThat(released).contains("UnitSet/v1alpha2.spec.units");
    released.removeAll(current);
    assertThat(released).isEmpty();
  }

  private static void collectFields(String crd, Set<String> fields) throws IOException {
    JsonNode spec = new YAMLMapper().readTree(crd).path("spec");
    for (JsonNode version : spec.path("versions")) {
      String kind = spec.at("/names/kind").asText() + "/" + version.path("name").asText();
      collectFields(kind, version.at("/schema/openAPIV3Schema"), fields);
    }
  }

  private static void collectFields(String path, JsonNode schema, Set<String> fields) {
    if (!schema.isObject()) {
      return;
    }
    schema.path("enum").forEach(value -> fields.add(path + "=" + value.asText()));
    for (var field : schema.path("properties").properties()) {
      fields.add(path + "." + field.getKey());
      collectFields(path + "." + field.getKey(), field.getValue(), fields);
    }
    collectFields(path, schema.path("items"), fields);
    collectFields(path, schema.path("additionalProperties"), fields);
  }
}
