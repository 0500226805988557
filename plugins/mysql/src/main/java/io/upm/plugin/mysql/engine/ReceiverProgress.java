package io.upm.plugin.mysql.engine;

import io.upm.plugin.mysql.client.ServerReader;

/** Remembers between probes since when a replica's receiver has been at its position. */
final class ReceiverProgress {
  private String lastPosition = "";
  private long sinceNanos;

  /** Records a reading, and returns whether the position is unchanged for long enough. */
  synchronized boolean hasStalledAt(String position, long nowNanos) {
    if (!position.equals(lastPosition)) {
      lastPosition = position;
      sinceNanos = nowNanos;
    }
    return nowNanos - sinceNanos >= ServerReader.STALL.toNanos();
  }
}
