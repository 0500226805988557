package io.upm.plugin.postgresql.engine;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.UnloggedRows;
import io.upm.records.catalog.OmittedRows;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports in the health of a replicated primary whether its unlogged tables have rows, which no
 * standby has. A probe waits only briefly for the check, because a database may have millions of
 * files.
 */
public final class UnloggedRowsWatch {
  private static final String HAS_ROWS = "unloggedRows";
  private static final String OMITTED = "omitted";
  private static final String NAMESPACE = "namespace";
  private static final String SET = "set";

  private static final Duration MAX_WAIT = Duration.ofMillis(100);

  /** Keeps a slow check below 1 % of a CPU. */
  private static final int PAUSE_FACTOR = 100;

  private final UnloggedRows files = new UnloggedRows();
  private @Nullable Thread check;
  private volatile boolean hasRows;
  private volatile long nextCheckNanos = System.nanoTime();

  /**
   * What a ready primary reports.
   *
   * @param omitted the kinds of data that its set's annotation gives up
   */
  public record Report(boolean hasRows, List<String> omitted, String namespace, String set) {
    /** Returns empty for any other server, and for an agent with an older plugin. */
    public static Optional<Report> of(Health health) {
      Map<String, String> facts = health.facts();
      return Optional.ofNullable(facts.get(HAS_ROWS))
          .filter(_ -> health.ready())
          .map(hasRows ->
              new Report(
                  Boolean.parseBoolean(hasRows),
                  OmittedRows.parseKinds(facts.getOrDefault(OMITTED, "")),
                  facts.getOrDefault(NAMESPACE, ""),
                  facts.getOrDefault(SET, "")));
    }

    /** Returns the command that gives up further kinds, which are separated by commas. */
    public String commandToOmit(String kinds) {
      return "kubectl annotate --overwrite unitset %s -n %s upm.io/omit=%s"
          .formatted(
              set, namespace, omitted.isEmpty() ? kinds : String.join(",", omitted) + "," + kinds);
    }
  }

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
    return health
        .withFact(HAS_ROWS, Boolean.toString(hasRows))
        .withFact(OMITTED, String.join(",", StandbyCodec.decodeOmitted(instance.settings())))
        .withFact(NAMESPACE, instance.identity().namespace())
        .withFact(SET, instance.identity().set());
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
