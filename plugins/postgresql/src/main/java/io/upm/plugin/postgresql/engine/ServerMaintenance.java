package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.postgresql.live.DerivedSettings;
import io.upm.plugin.postgresql.metric.PostgresMetrics;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.File;

/**
 * The checks that run with each probe: the certificate, free disk space, and warnings from the
 * server's metrics.
 */
final class ServerMaintenance {
  /** Two WAL segments. */
  private static final long MIN_FREE_BYTES = 32 << 20;

  private final DerivedSettings.Reloader derivedSettings;
  private final PostgresMetrics metrics;

  ServerMaintenance(Accounts accounts, PostgresMetrics metrics) {
    this.derivedSettings = new DerivedSettings.Reloader(accounts);
    this.metrics = metrics;
  }

  Health report(Instance instance, Health health) {
    File volume = instance.layout().data().toFile();
    long free = volume.getUsableSpace();
    if (!health.ready()) {
      return free >= MIN_FREE_BYTES || volume.getTotalSpace() == 0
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
    Health withWarnings =
        LastGoodCertificate.advise(instance, metrics.addWarnings(instance, health));
    return derivedSettings
        .refresh(instance, health.role())
        .map(reason -> withWarnings.withFact("certificate", reason))
        .orElse(withWarnings);
  }
}
