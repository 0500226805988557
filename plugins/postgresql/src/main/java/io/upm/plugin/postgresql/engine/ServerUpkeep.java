package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.postgresql.live.FoundSettings;
import io.upm.plugin.postgresql.metric.PostgresMetrics;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.File;

/**
 * The checks that run with each probe: the certificate, free disk space, and warnings from the
 * server's metrics.
 */
final class ServerUpkeep {
  /** Two WAL segments. */
  private static final long FULL = 32 << 20;

  private final FoundSettings.Follower found;
  private final PostgresMetrics metrics;

  ServerUpkeep(Accounts accounts, PostgresMetrics metrics) {
    this.found = new FoundSettings.Follower(accounts);
    this.metrics = metrics;
  }

  Health tell(Instance instance, Health health) {
    File volume = instance.layout().data().toFile();
    long free = volume.getUsableSpace();
    if (!health.ready()) {
      return free >= FULL || volume.getTotalSpace() == 0
          ? health
          : new Health(
              health.alive(),
              false,
              health.role(),
              "the data volume is full. Increase its size in spec.storages, and don't"
                  + " delete anything in pg_wal",
              health.facts(),
              health.gauges());
    }
    Health told = LastGoodCertificate.advise(instance, metrics.advise(instance, health));
    return found.refresh(instance).map(why -> told.withFact("certificate", why)).orElse(told);
  }
}
