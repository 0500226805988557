package io.upm.plugin.mysql.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.Limits;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MallocArenasTest {
  @Test
  void theArenasGrowWithTheMemoryLimit() {
    assertThat(MallocArenas.environment(gibibytes(1), Map.of()))
        .containsEntry("MALLOC_ARENA_MAX", "1");
    assertThat(MallocArenas.environment(gibibytes(64), Map.of()))
        .containsEntry("MALLOC_ARENA_MAX", "17");
  }

  @Test
  void nothingIsSetWithoutALimitOrWithTheUsersValue() {
    assertThat(MallocArenas.environment(Limits.NONE, Map.of())).isEmpty();
    assertThat(MallocArenas.environment(gibibytes(1), Map.of("MALLOC_ARENA_MAX", "8"))).isEmpty();
  }

  private static Limits gibibytes(long count) {
    return new Limits(count * MemoryPlan.GIB, 0);
  }
}
