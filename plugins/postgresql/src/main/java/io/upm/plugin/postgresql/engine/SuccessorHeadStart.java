package io.upm.plugin.postgresql.engine;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.time.Duration;

/**
 * Delays the restart of an old primary whose standbys can take over without it. Its start, and then
 * its part in the election, would slow down the promotion that clients wait for.
 */
public final class SuccessorHeadStart {
  private static final Duration DELAY = Duration.ofSeconds(1);

  private SuccessorHeadStart() {}

  /** Call it before the stopped server gets its standby.signal. */
  public static void await(Instance instance) {
    if (instance.mode().equals(PostgresEngine.SYNC)
        && instance.peers().size() > 2
        && !Files.exists(PostgresLayout.of(instance).data().resolve(StandbyStart.STANDBY_SIGNAL))) {
      try {
        Thread.sleep(DELAY);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
