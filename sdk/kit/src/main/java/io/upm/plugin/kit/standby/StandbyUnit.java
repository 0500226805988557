package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.AuthenticatedStore;
import io.upm.plugin.kit.backup.ManifestAuthentication;
import io.upm.plugin.kit.backup.Place;
import io.upm.records.standby.AllowedStandbys;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A unit with its current instance, and its access to the bucket. */
record StandbyUnit(Instance instance, AgentContext agent, StandbyEngine engine) {
  Instant now() {
    return agent.clock().instant();
  }

  /** A clock that was set back must not suspend periodic work. */
  boolean hasElapsed(Duration interval, Instant since) {
    return Duration.between(since, now()).abs().compareTo(interval) >= 0;
  }

  Optional<StandbySettings> desired() {
    return StandbyCodec.decodeSettings(instance.settings());
  }

  /** Returns the UID of the UnitSet; empty in a stored document of 0.3.0. */
  Optional<String> setId() {
    return StandbyCodec.decodeSetId(instance.settings());
  }

  /** Whether a claim means this unit's set, and not a copy with the same folder. */
  boolean isNamedBy(PrimaryClaim claim) {
    return claim.names(folder().toString(), setId());
  }

  AllowedStandbys allowedStandbys() {
    return StandbyCodec.decodeAllowed(instance.settings());
  }

  boolean encrypts() {
    return engine.archive(instance).encoding(agent).key().isPresent();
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

  Place folder() {
    if (!engine.archive(instance).isEnabled()) {
      throw PluginException.user(
          "This unit doesn't archive its logs, which a standby and its source need. Set spec.backup.");
    }
    return engine.archive(instance).backupLocation();
  }

  StandbyRecords records(Place set) {
    return new StandbyRecords(set, engine.archive(instance).store(agent, set));
  }

  StandbyRecords ownRecords() {
    return records(folder());
  }

  ActionContext context() {
    return engine.archive(instance).mountedSecret(agent);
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

  BackupManifest manifest(Map<String, String> values) {
    return manifest(now(), values, /* keyId= */ "", List.of());
  }

  BackupManifest manifest(
      Instant time, Map<String, String> values, String keyId, List<StoredObject> objects) {
    return manifest(engine.engine(), instance, time, values, keyId, objects);
  }

  static BackupManifest manifest(
      String engine,
      Instance instance,
      Instant time,
      Map<String, String> values,
      String keyId,
      List<StoredObject> objects) {
    Instance.Identity identity = instance.identity();
    return new BackupManifest(
        BackupManifest.FORMAT,
        engine,
        instance.version().toString(),
        "standby",
        identity.namespace(),
        identity.set(),
        identity.unit(),
        time.toString(),
        time.toString(),
        StandbyManifests.withWriter(values),
        Encoding.Compression.NONE,
        keyId,
        objects);
  }

  /** The kit's messages name the fields of a GrpcCall, so those are replaced. */
  static String messageOf(Throwable failure) {
    return failure instanceof PluginException
        ? String.valueOf(failure.getMessage())
            .replace("spec.secretRef", "spec.backup.store")
            .replace("spec.parameters.source", "spec.standbyOf.source")
        : failure.toString();
  }
}
