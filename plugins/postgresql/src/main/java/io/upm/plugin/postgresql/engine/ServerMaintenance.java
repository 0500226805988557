package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.FileCache;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PublicCaFile;
import io.upm.plugin.postgresql.live.DerivedSettings;
import io.upm.plugin.postgresql.metric.PostgresMetrics;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.File;
import java.util.List;
import java.util.Map;

/**
 * The checks that run with each probe: the certificate, free disk space, and warnings from the
 * server's metrics.
 */
final class ServerMaintenance {
  /** Two WAL segments. */
  private static final long MIN_FREE_BYTES = 32 << 20;

  /** A full volume may have kept the last refresh from saving a copy of the certificate. */
  private static final int PROBES_PER_REFRESH = 60;

  private final DerivedSettings.Reloader derivedSettings;
  private final PostgresMetrics metrics;
  private final PublicCaFile publicCas = new PublicCaFile();
  private final FileCache<Map<String, String>> settingsFacts = new FileCache<>();
  private List<Object> settingsInputs = List.of();
  private long probes;

  ServerMaintenance(Accounts accounts, PostgresMetrics metrics) {
    this.derivedSettings = new DerivedSettings.Reloader(accounts);
    this.metrics = metrics;
  }

  Health report(Instance instance, Health health) {
    File volume = instance.layout().data().toFile();
    if (!health.ready()) {
      return volume.getUsableSpace() >= MIN_FREE_BYTES || volume.getTotalSpace() == 0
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
    Health reported = metrics.addWarnings(instance, health);
    for (var fact : refreshIfChanged(instance, health.role(), volume.getTotalSpace()).entrySet()) {
      reported = reported.withFact(fact.getKey(), fact.getValue());
    }
    return reported;
  }

  /** Returns the problems with the certificate and the derived settings, as facts. */
  private synchronized Map<String, String> refreshIfChanged(
      Instance instance, String role, long volumeBytes) {
    List<Object> inputs =
        List.of(instance.mode(), role, volumeBytes, probes++ / PROBES_PER_REFRESH);
    if (!inputs.equals(settingsInputs)) {
      settingsInputs = inputs;
      settingsFacts.invalidate();
    }
    Map<String, String> problems =
        settingsFacts.get(DerivedSettings.inputs(instance), () -> refresh(instance, role));
    if (!problems.isEmpty()) {
      settingsFacts.invalidate();
    }
    return problems;
  }

  private Map<String, String> refresh(Instance instance, String role) {
    if (PostgresEngine.isReplicated(instance.mode())) {
      publicCas.writeOnce(instance);
    }
    Health advised =
        LastGoodCertificate.advise(instance, new Health(true, true, role, "", Map.of(), Map.of()));
    return derivedSettings
        .refresh(instance, role)
        .map(reason -> advised.withFact("certificate", reason))
        .orElse(advised)
        .facts();
  }
}
