package io.upm.plugin.mysql.engine;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks at each probe whether the running server can lose acknowledged writes, however its
 * settings were changed. It warns the user, and records on disk what {@link CrashMarker} needs to
 * know after a crash.
 */
final class DurabilityWatch {
  /** Longer than the highest {@code innodb_flush_log_at_timeout}, which is 45 minutes. */
  private static final Duration UNTIL_FLUSHED = Duration.ofHours(1);

  private final InstantSource clock;
  private volatile Instant lastRelaxed;

  DurabilityWatch(InstantSource clock) {
    this.clock = clock;
    this.lastRelaxed = clock.instant();
  }

  /** Records what would make a crash of the running server unsafe. */
  void record(MysqlDataLayout layout, Map<String, String> settings, boolean writable) {
    try {
      if (!relaxed(settings).isEmpty()) {
        lastRelaxed = clock.instant();
        RelaxedDurability.record(layout);
      } else if (clock.instant().isAfter(lastRelaxed.plus(UNTIL_FLUSHED))) {
        RelaxedDurability.clear(layout);
      }
      CrashMarker.recordWritable(layout, writable);
    } catch (IOException e) {
      // A server whose volume rejects a file can't commit either. The next probe tries again.
    }
  }

  /** Returns the warnings as facts of the server's {@link Health}. */
  static Map<String, String> advice(
      Instance instance, MysqlServerState state, Map<String, String> settings) {
    var advice = new TreeMap<String, String>();
    List<String> relaxed = relaxed(settings);
    if (!relaxed.isEmpty()) {
      advice.put(
          Health.ADVICE + "durability",
          "a crash can lose acknowledged writes, because %s: %s"
              .formatted(
                  relaxed.stream()
                      .map(name -> "%s is %s".formatted(name, settings.get(name)))
                      .collect(Collectors.joining(" and ")),
                  howToSet(relaxed.size() > 1 ? "both to 1" : "it to 1")));
    }
    String engine = settings.getOrDefault("default_storage_engine", "InnoDB");
    if (!engine.equalsIgnoreCase("InnoDB")) {
      advice.put(
          Health.ADVICE + "storageEngine",
          "a crash can lose acknowledged writes to new tables, because default_storage_engine is"
              + " %s: %s".formatted(engine, howToSet("it to InnoDB")));
    }
    if (instance.mode().equals(MysqlEngine.SEMI_SYNC)
        && state.semiSync().loaded()
        && !state.semiSync().waitsForever()) {
      advice.put(
          Health.ADVICE + "semiSync",
          "losing the source can lose acknowledged writes, and there is no automatic failover,"
              + " because commits stop waiting for replicas: "
              + howToSet(
                  "rpl_semi_sync_source_timeout to 4294967295 and"
                      + " rpl_semi_sync_source_wait_no_replica to ON"));
    }
    if (instance.mode().equals(MysqlEngine.GROUP_REPLICATION)) {
      // With a source and replicas, the topology re-clones such a server.
      state
          .identity()
          .unsafeCrash()
          .ifPresent(crash ->
              advice.put(
                  Health.ADVICE + "unsafeCrash",
                  "%s: while it is a secondary, run upm rebuild %s"
                      .formatted(crash.description(), instance.identity().unit())));
    }
    return advice;
  }

  private static String howToSet(String what) {
    return "set %s in spec.parameters, and undo any SET GLOBAL or SET PERSIST".formatted(what);
  }

  private static List<String> relaxed(Map<String, String> settings) {
    return RelaxedDurability.SETTINGS.stream()
        .filter(name -> !settings.getOrDefault(name, "1").equals("1"))
        .toList();
  }
}
