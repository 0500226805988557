package io.upm.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the CRDs with those of the last release in {@code hack/upm/previous-release}, which it
 * reads from Git. The API server would drop the stored values of a removed field.
 */
class ReleasedCrdsTest {
  private static final Path REPOSITORY = Path.of("..");

  @Test
  void noReleasedFieldOrEnumValueIsRemoved() throws IOException, InterruptedException {
    String commit =
        Pattern.compile("COMMIT=(\\p{XDigit}{40})")
            .matcher(Files.readString(REPOSITORY.resolve("hack/upm/previous-release")))
            .results()
            .toList()
            .getLast()
            .group(1);
    Optional<String> files = git("ls-tree", "-r", "--name-only", commit);
    assumeTrue(files.isPresent(), "The checkout lacks the release. Run: git fetch --unshallow");
    var released = new TreeSet<String>();
    var current = new TreeSet<String>();
    for (String file : files.orElseThrow().lines().toList()) {
      if (file.matches("(plugins/[^/]+/)?crds/[^/]+\\.yaml")) {
        collectFields(git("show", commit + ":" + file).orElseThrow(), released);
        collectFields(Files.readString(REPOSITORY.resolve(file)), current);
      }
    }

    assertThat(released).contains("UnitSet/v1alpha2.spec.units");
    released.removeAll(current);
    assertThat(released).isEmpty();
  }

  /** Returns the output, or empty if the command has failed. */
  private static Optional<String> git(String... arguments)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
            .directory(REPOSITORY.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return process.waitFor() == 0 ? Optional.of(output) : Optional.empty();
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
