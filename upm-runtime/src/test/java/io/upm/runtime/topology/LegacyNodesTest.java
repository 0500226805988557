package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LegacyNodesTest {
  private static final Map<String, Object> SPEC =
      Map.of(
          "source", Map.of("name", "old-0", "host", "old-0.old"),
          "replica", List.of(Map.of("name", "old-1", "port", 3306)),
          "members", Map.of("shard", List.of(Map.of("name", "old-2"))));

  @Test
  void findsThemWhereverTheyAreNamed() {
    for (String node : List.of("old-0", "old-1", "old-2")) {
      assertThat(LegacyNodes.isNamedIn(SPEC, node::equals)).as(node).isTrue();
    }
    assertThat(LegacyNodes.isNamedIn(SPEC, "new-0"::equals)).isFalse();
    assertThat(LegacyNodes.isNamedIn(Map.of(), name -> true)).isFalse();
  }
}
