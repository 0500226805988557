package io.upm.operations.planner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.EngineTraits;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EngineMigrationTest {
  private static final JsonMapper JSON = new JsonMapper();

  /** As UPM 0.4.0 writes and reads them. */
  private static final Map<String, String> ANNOTATIONS =
      Map.of(
          "upm.syntropycloud.io/editions",
          """
          [{"name":"fork","displayName":"Fork","defaultVersion":"1.1","series":["fork-1"]}]\
          """,
          "upm.syntropycloud.io/traits",
          """
          {"databaseTerm":"topic","verifiableBackups":[],"series":{"1":{"since":"1.0","targets":[{"series":"1","instead":""}]}},\
          "accounts":{"ADM_USER":"boss"},"backupActions":{},"requiredSettings":[{"mode":"","variable":"OF","description":"Its database.",\
          "relatedEngine":"acme","relatedModes":[],"sharesAccounts":true,"listedIn":""}]}\
          """);

  @Test
  void opensTheAnnotationsAndWritesThemUnchanged() {
    KnownEngine engine = read(Map.of("type", "acme"));

    assertThat(engine.editionNames()).containsExactly("fork");
    assertThat(engine.traits().map(EngineTraits::databaseTerm)).contains("topic");
    assertThat(EngineMigration.annotate(Map.of(), engine.spec())).isEqualTo(ANNOTATIONS);
  }

  @Test
  void prefersTheFields() {
    KnownEngine engine = read(Map.of("type", "acme", "traits", Map.of("databaseTerm", "index")));

    assertThat(engine.editions()).isEmpty();
    assertThat(engine.traits().map(EngineTraits::databaseTerm)).contains("index");
  }

  private static KnownEngine read(Map<String, Object> spec) {
    return KnownEngine.of(
        JSON.valueToTree(Map.of("metadata", Map.of("annotations", ANNOTATIONS), "spec", spec)));
  }
}
