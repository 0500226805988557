package io.upm.plugin.postgresql.engine;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.UnloggedRows;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Reports in the health of a replicated primary whether its unlogged tables have rows, which no
 * standby has. A probe waits only briefly for the check, because a database may have millions of
 * files.
 */
public final class UnloggedRowsWatch {
  /** The health fact of a primary whose unlogged tables have rows. */
  public static final String PRESENT = "unloggedRows";

  /** The health fact with what the user can do about them. It is absent if they are given up. */
  public static final String REMEDY = "unloggedRowsRemedy";

  private static final Duration MAX_WAIT = Duration.ofMillis(100);

  /** Keeps a slow check below 1 % of a CPU. */
  private static final int PAUSE_FACTOR = 100;

  private final UnloggedRows files = new UnloggedRows();
  private @Nullable Thread check;
  private volatile boolean hasRows;
  private volatile long nextCheckNanos = System.nanoTime();

  synchronized Health report(Instance instance, Health health) {
    if (!PostgresEngine.isReplicated(instance.mode()) || !health.role().equals("primary")) {
      return health;
    }
    if ((check == null || !check.isAlive()) && System.nanoTime() - nextCheckNanos >= 0) {
      check = Thread.ofVirtual().name("unlogged-rows").start(() -> checkFiles(instance));
      try {
        check.join(MAX_WAIT);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    if (!hasRows) {
      return health;
    }
    Health reported = health.withFact(PRESENT, "true");
    return UnloggedRows.areGivenUp(instance)
        ? reported
        : reported.withFact(REMEDY, UnloggedRows.remedy(instance));
  }

  private void checkFiles(Instance instance) {
    long began = System.nanoTime();
    try {
      hasRows = files.existIn(instance);
    } catch (PluginException e) {
      // The last answer stays. The probe itself reports a server without its data directory.
    }
    long took = System.nanoTime() - began;
    nextCheckNanos = took < MAX_WAIT.toNanos() ? began : began + took * PAUSE_FACTOR;
  }
}
