package io.upm.operations.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.CloneSpec;
import io.upm.api.UnitSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloneObstacleTest {
  @ParameterizedTest
  @CsvSource({
    "false,      ,      ,       , ''",
    "false,      , noon , BUCKET, ''",
    "false,      ,      , BUCKET, via",
    "false, 12:00,      ,       , until",
    "true , 12:00,      , BUCKET, ''",
    "true ,      , night,       , backup"
  })
  void namesTheChoiceThatTheSourceCannotSatisfy(
      boolean scheduled,
      @Nullable String until,
      @Nullable String backup,
      CloneSpec.@Nullable Method via,
      String field) {
    UnitSet source =
        Serialization.unmarshal(
            "metadata: {name: orders}\nspec: {type: acme%s}"
                .formatted(scheduled ? ", backup: {store: s3}" : ""),
            UnitSet.class);

    assertThat(
            CloneObstacle.find(source, until, backup, via, "noon"::equals)
                .map(CloneObstacle::field)
                .orElse(""))
        .isEqualTo(field);
  }
}
