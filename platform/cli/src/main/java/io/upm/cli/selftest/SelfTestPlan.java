package io.upm.cli.selftest;

import io.upm.api.BackupStoreSpec;
import io.upm.api.EngineSpec;
import io.upm.spi.action.BackupProfile;
import java.util.Optional;

/**
 * What can be tested for one engine, according to the cluster's description of it. It does no I/O.
 *
 * @param mode the mode that a set with several units gets by default; empty without replication
 */
record SelfTestPlan(
    EngineSpec engine, Optional<EngineSpec.Mode> mode, Optional<BackupStoreSpec> store) {
  /** A quorum of three survives the loss of one. */
  private static final int REPLICATED_UNITS = 3;

  static SelfTestPlan of(EngineSpec engine, Optional<BackupStoreSpec> store) {
    EngineSpec.Defaults defaults = engine.defaults();
    return new SelfTestPlan(
        engine,
        engine.modes().stream()
            .filter(mode -> mode.topologyKind() != null)
            .filter(mode -> defaults == null || mode.name().equals(defaults.replicatedMode()))
            .findFirst(),
        store);
  }

  int units() {
    return mode.map(one -> Math.max(REPLICATED_UNITS, one.minimumUnits())).orElse(1);
  }

  String modeName() {
    return mode.map(EngineSpec.Mode::name).orElse("");
  }

  Optional<String> failoverObstacle() {
    return mode.isPresent()
        ? Optional.empty()
        : Optional.of("UPM has no replication for %s.".formatted(engine.displayName()));
  }

  Optional<String> backupObstacle(Optional<BackupProfile> backups) {
    if (backups.isEmpty()) {
      return Optional.of("UPM has no backups for %s.".formatted(engine.displayName()));
    }
    if (store.isEmpty()) {
      return Optional.of(
          "No bucket was named. To test backups, add --store with the name of a BackupStore.");
    }
    if (store.get().encrypts() && !canEncrypt(backups.get().action())) {
      return Optional.of(
          "%s can't use a BackupStore with encryption. To test its backups, set --store to one without."
              .formatted(engine.displayName()));
    }
    return Optional.empty();
  }

  private boolean canEncrypt(String action) {
    return engine.actions().stream()
        .anyMatch(one ->
            one.name().equals(action)
                && one.schema().path("properties").has(BackupStoreSpec.ENCRYPTION));
  }
}
