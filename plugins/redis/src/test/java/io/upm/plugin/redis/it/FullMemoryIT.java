package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.spi.instance.Health;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A real server reports its full memory, and each piece of the advice ends the problem. */
final class FullMemoryIT {
  private static final String ADVICE = Health.ADVICE + "memory";

  static List<String> images() {
    return RedisImages.all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void fullMemoryIsAProblemUntilTheAdviceIsFollowed(String image) {
    try (RedisUnit unit = RedisUnit.running(image, RedisEngine.STANDALONE, 0)) {
      assertThat(unit.probe().facts()).doesNotContainKeys(ADVICE, Health.MINIMUM_MEMORY);
      unit.reconfigure(Map.of("maxmemory", "120mb"));
      fill(unit);
      assertThat(unit.probe().facts().get(ADVICE))
          .contains("maxmemory (120 MiB)", "kubectl -n apps edit unitset db");
      assertThat(unit.probe().facts().get(Health.MINIMUM_MEMORY)).matches("3[23]\\dMi");

      assertThatThrownBy(() -> unit.reconfigure(Map.of("maxmemory", "50mb")))
          .hasMessageContaining("maxmemory would be 50 MiB");

      unit.reconfigure(Map.of("maxmemory", "140mb"));
      awaitHealed(unit);
      fill(unit);
      IntStream.range(0, 10).forEach(key -> unit.call("DEL", "key" + key));
      awaitHealed(unit);
      unit.reconfigure(Map.of("maxmemory", "140mb", "maxmemory-policy", "volatile-lru"));
      fill(unit);
      unit.reconfigure(Map.of("maxmemory", "20mb", "maxmemory-policy", "allkeys-lru"));
      awaitHealed(unit);
      await()
          .untilAsserted(
              () -> assertThat(unit.probe().facts()).doesNotContainKey(Health.MINIMUM_MEMORY));
    }
  }

  private static void fill(RedisUnit unit) {
    assertThatThrownBy(() ->
            IntStream.range(0, 200)
                .forEach(key -> unit.call("SETRANGE", "key" + key, "1000000", "x")))
        .hasMessageContaining("OOM");
    assertThat(unit.probe().facts()).containsKey(ADVICE);
  }

  /**
   * A server may free deleted and evicted keys in the background, and refuses writes until then.
   */
  private static void awaitHealed(RedisUnit unit) {
    await()
        .ignoreExceptionsInstanceOf(IllegalStateException.class)
        .untilAsserted(() -> {
          assertThat(unit.call("SET", "small", "1")).isEqualTo("OK");
          assertThat(unit.probe().facts()).doesNotContainKey(ADVICE);
        });
  }
}
