package io.upm.plugin.kit.folder;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.Place;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A unit whose agent has its bucket's keys at all times, because it archives logs. */
public interface ArchivingUnit {
  Instance instance();

  AgentContext agent();

  /** Returns the engine's id, as in its backup manifests. */
  String engineId();

  LogArchiveSettings archive();

  default Instant now() {
    return agent().clock().instant();
  }

  /** A clock that was set back must not suspend periodic work. */
  default boolean hasElapsed(Duration interval, Instant since) {
    return Duration.between(since, now()).abs().compareTo(interval) >= 0;
  }

  /** Returns the UID of the UnitSet; empty in a stored document of 0.3.0. */
  default Optional<String> setId() {
    return StandbyCodec.decodeSetId(instance().settings());
  }

  default Place folder() {
    if (!archive().isEnabled()) {
      throw PluginException.user(
          "This unit doesn't archive its logs, which a standby and its source need. Set spec.backup.");
    }
    return archive().backupLocation();
  }

  default FolderRecords records(Place set) {
    return new FolderRecords(set, archive().store(agent(), set));
  }

  default FolderRecords ownRecords() {
    return records(folder());
  }

  default ActionContext context() {
    return archive().mountedSecret(agent());
  }

  default BackupManifest manifest(Map<String, String> values) {
    return manifest(now(), values, /* keyId= */ "", List.of());
  }

  default BackupManifest manifest(
      Instant time, Map<String, String> values, String keyId, List<StoredObject> objects) {
    return FolderRecords.manifest(engineId(), instance(), time, values, keyId, objects);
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
