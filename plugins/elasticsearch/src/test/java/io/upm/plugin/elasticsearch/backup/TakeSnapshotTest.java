package io.upm.plugin.elasticsearch.backup;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TakeSnapshotTest {
  private static final JsonValue SNAPSHOT = JsonValue.parse("{\"indices\": [\"orders\"]}");

  @Test
  void aSnapshotWithoutAnIndexOfTheClusterFails() {
    Set<String> indices = Set.of("orders/a", "archive/b");

    assertThatThrownBy(() -> TakeSnapshot.requireComplete(SNAPSHOT, indices, indices))
        .hasMessageContaining("such as archive");
  }

  @Test
  void indicesMayComeAndGoMeanwhile() {
    assertThatCode(() ->
            TakeSnapshot.requireComplete(
                SNAPSHOT,
                Set.of("orders/a", "deleted/b", "recreated/c"),
                Set.of("orders/a", "recreated/d", "new/e")))
        .doesNotThrowAnyException();
  }
}
