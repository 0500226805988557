package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.AuthenticatedStore;
import io.upm.plugin.kit.backup.ManifestAuthentication;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.standby.password.PasswordHolder;
import io.upm.plugin.kit.standby.password.ServerPasswords;
import io.upm.records.standby.AllowedStandbys;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.util.List;
import java.util.Optional;

/** A unit with its current instance, and its access to the bucket. */
record StandbyUnit(Instance instance, AgentContext agent, StandbyEngine engine)
    implements PasswordHolder {
  @Override
  public String engineId() {
    return engine.engine();
  }

  @Override
  public LogArchiveSettings archive() {
    return engine.archive(instance);
  }

  @Override
  public List<Account> sharedAccounts() {
    return engine.sharedAccounts();
  }

  @Override
  public Optional<ServerPasswords> storedPasswords() {
    return engine.storedPasswords();
  }

  @Override
  public boolean enforcesSecret() {
    return engine.enforcesSecret();
  }

  @Override
  public boolean hasStandbyRole() {
    return new StandbyStateFile().read(instance).filter(state -> !state.isSource()).isPresent();
  }

  StandbyRecords standbyRecords(Place set) {
    return new StandbyRecords(records(set));
  }

  Optional<StandbySettings> desired() {
    return StandbyCodec.decodeSettings(instance.settings());
  }

  /** Whether a claim means this unit's set, and not a copy with the same folder. */
  boolean isNamedBy(PrimaryClaim claim) {
    return claim.names(folder().toString(), setId());
  }

  AllowedStandbys allowedStandbys() {
    return StandbyCodec.decodeAllowed(instance.settings());
  }

  boolean encrypts() {
    return archive().encoding(agent).key().isPresent();
  }

  boolean acceptsUnauthenticated() {
    return (allowedStandbys() == AllowedStandbys.ANY || !encrypts())
        && !ManifestAuthentication.isRequired(context());
  }

  /**
   * Returns the store for a source's backups and logs. Any writer of the bucket can add plain ones,
   * so those of a source that encrypts are refused.
   */
  ObjectStore archiveOf(Place source, Optional<SourceReport> report) {
    ObjectStore store = records(source).store();
    return report.filter(SourceReport::encrypts).isPresent()
            && allowedStandbys() != AllowedStandbys.ANY
        ? AuthenticatedStore.refusingPlainData(
            store,
            "If the source wrote it before its encryption was turned on, set spec.backup.allowStandbys to Any until this set has caught up.")
        : store;
  }

  static Place folderOf(StandbySettings peer) {
    return Place.of("source", peer.source());
  }

  /** Returns why this unit can't follow the set that wrote a manifest. */
  Optional<String> incompatibility(Place source, BackupManifest manifest) {
    if (!manifest.engine().equals(engine.engine())) {
      return Optional.of(
          "spec.standbyOf.source: %s is a set of %s, but this set runs %s. Name a source of the same engine."
              .formatted(source, manifest.engine(), engine.engine()));
    }
    return engine.canFollow(instance, EngineVersion.parse(manifest.version()))
        ? Optional.empty()
        : Optional.of(
            "spec.version: the source %s runs version %s, which version %s can't follow. Create the standby with the source's version."
                .formatted(source, manifest.version(), instance.version()));
  }
}
