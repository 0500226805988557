package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.postgresql.live.FoundSettings;
import io.upm.plugin.postgresql.metric.PostgresMetrics;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.File;

/** What is looked after with each probe: certificate, volume, and the server's figures. */
final class ServerUpkeep {
  /** A file of WAL, and as much again. */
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
              "the data volume is full: raise its size in spec.storages, and delete nothing in pg_wal",
              health.facts(),
              health.gauges());
    }
    Health told = LastGoodCertificate.advise(instance, metrics.advise(instance, health));
    return found.refresh(instance).map(why -> told.withFact("certificate", why)).orElse(told);
  }
}
