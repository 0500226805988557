package io.upm.plugin.mysql.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.ServerReader;
import org.junit.jupiter.api.Test;

class ReceiverProgressTest {
  private static final long STALL = ServerReader.STALL.toNanos();

  private final ReceiverProgress progress = new ReceiverProgress();

  @Test
  void onlyAnUnchangedPositionIsAStall() {
    assertThat(progress.hasStalledAt("binlog.1:4", STALL)).isFalse();
    assertThat(progress.hasStalledAt("binlog.1:4", 2 * STALL - 1)).isFalse();
    assertThat(progress.hasStalledAt("binlog.1:4", 2 * STALL)).isTrue();
    assertThat(progress.hasStalledAt("binlog.1:900", 9 * STALL)).isFalse();
  }
}
