package io.upm.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.ObjectLimits.Excess;
import org.junit.jupiter.api.Test;

class SizeLimitsTest {
  private static final JsonNode NEW = MissingNode.getInstance();

  @Test
  void acceptsASpecAtTheLimitAndNamesTheLargestFieldBeyondIt() {
    assertThat(SizeLimits.firstExcess(withSpecOf(SizeLimits.MAX_SPEC_BYTES), NEW)).isEmpty();
    assertThat(SizeLimits.firstExcess(withSpecOf(SizeLimits.MAX_SPEC_BYTES + 1), NEW))
        .contains(
            new Excess(
                "spec.parameters.sql", "the spec has 129 KiB, and may have at most 128 KiB"));
  }

  @Test
  void aStoredObjectOverTheLimitAllowsSmallEditsAndShrinkingButNoGrowth() {
    JsonNode stored = withSpecOf(500_000);

    assertThat(SizeLimits.firstExcess(withSpecOf(500_100), stored)).isEmpty();
    assertThat(SizeLimits.firstExcess(withSpecOf(300_000), stored)).isEmpty();
    assertThat(SizeLimits.firstExcess(withSpecOf(510_000), stored)).isPresent();
  }

  @Test
  void countsTheBytesOfLabelsAndAnnotations() {
    ObjectNode object = withSpecOf(100);
    object.withObject("/metadata/annotations").put("note", "数".repeat(60_000));

    assertThat(SizeLimits.firstExcess(object, NEW).map(Excess::field)).contains("metadata");
  }

  @Test
  void aBackupToolCanRestoreALargeEngine() {
    assertThat(SizeLimits.firstExcess(withSpecOf(140 << 10).put("kind", "Engine"), NEW)).isEmpty();
  }

  private static ObjectNode withSpecOf(int bytes) {
    ObjectNode object = JsonNodeFactory.instance.objectNode().put("kind", "UnitSet");
    ObjectNode parameters = object.withObject("/spec/parameters").put("sql", "");
    parameters.put("sql", "x".repeat(bytes - (int) SizeLimits.bytes(object.path("spec"))));
    return object;
  }
}
