package io.upm.plugin.redis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.client.RedisInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotMigrationTest {
  /** The server keeps a second copy in memory of the keys that it is sending. */
  @ParameterizedTest
  @CsvSource({"0, 0, 50", "1000000, 10000, 50", "4000000000, 1000, 4", "4000000000, 10, 1"})
  void fewLargeKeysAreMovedTogether(long bytes, long keys, int most) {
    RedisInfo info =
        RedisInfo.parse("used_memory_dataset:%d\ndb0:keys=%d,expires=0".formatted(bytes, keys));

    assertThat(SlotMigration.keysPerCommand(info)).isEqualTo(most);
  }
}
