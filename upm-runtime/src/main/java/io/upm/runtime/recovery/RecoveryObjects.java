package io.upm.runtime.recovery;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Recovery;
import io.upm.api.RecoverySpec;
import io.upm.api.RestoreFromSpec;
import io.upm.api.StorageSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.operations.backup.LogFlush;
import io.upm.records.standby.SetHistory;
import io.upm.runtime.backup.TemporarySet;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.action.RecoveryActions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the objects of a Recovery. Their names follow from its UID, so each is created once and is
 * found again after any crash. Has no side effects.
 */
record RecoveryObjects(Recovery recovery) {
  private static final int ID_DIGITS = 12;

  String id() {
    return recovery.getMetadata().getUid().replace("-", "").substring(0, ID_DIGITS);
  }

  String setName() {
    return "recovery-" + id();
  }

  /** Each move of an inspected server has its own. */
  String logBackupName() {
    boolean isInspected = recovery.getStatus() != null && recovery.getStatus().inspection() != null;
    return "logs-" + id() + (isInspected ? "-" + recovery.getMetadata().getGeneration() : "");
  }

  String unitName() {
    return Names.unit(setName(), 0);
  }

  /**
   * With the label of a test restore, the set gets no connection Secret, and Velero can skip it.
   */
  Map<String, String> labels() {
    return Map.of(Names.LABEL_TRIAL, setName());
  }

  UnitSet temporarySet(UnitSet original) {
    RecoverySpec spec = recovery.getSpec();
    ObjectNode parameters = JsonNodeFactory.instance.objectNode().put("until", spec.until());
    Optional.ofNullable(spec.source())
        .ifPresent(source -> parameters.put(BackupDescriptor.SOURCE, source));
    Optional.ofNullable(spec.history())
        .ifPresent(folder -> parameters.put(SetHistory.PARAMETER, folder));
    var set = new UnitSet();
    set.setMetadata(metadata(setName()));
    UnitSetSpec copy = TemporarySet.specLike(original.effectiveSpec());
    set.setSpec(
        (spec.holdsLoad() ? forInspection(copy) : copy)
            .toBuilder()
                .version(
                    Objects.requireNonNullElse(spec.version(), original.effectiveSpec().version()))
                .restoreFrom(
                    new RestoreFromSpec(
                        spec.backup(),
                        /* action= */ null,
                        parameters,
                        /* secretRef= */ null,
                        spec.backup() == null ? spec.store() : null,
                        spec.holdsLoad() ? null : spec.snapshot()))
                .build());
    return set;
  }

  /** An inspected server keeps its data twice: one copy for the replay, and one for its users. */
  private static UnitSetSpec forInspection(UnitSetSpec spec) {
    var inspected = new EnvVar(RecoveryActions.INSPECTED_SERVER, "true", /* valueFrom= */ null);
    return spec.toBuilder()
        .env(Stream.concat(spec.env().stream(), Stream.of(inspected)).toList())
        .storages(
            spec.storages().stream()
                .map(volume ->
                    new StorageSpec(
                        volume.name(),
                        volume.mountPath(),
                        new Quantity(volume.size()).multiply(2).toString(),
                        volume.storageClassName()))
                .toList())
        .build();
  }

  /** Repeats the temporary set's restore with the spec's target. Empty if that call is gone. */
  Optional<GrpcCallSpec> replay(TemporarySet temporary) {
    return temporary.restores().stream()
        .findFirst()
        .map(GrpcCall::getSpec)
        .map(restore ->
            new GrpcCallSpec(
                    restore.targetUnit(),
                    restore.type(),
                    RecoveryActions.REPLAY,
                    restore
                        .parameterTree()
                        .<ObjectNode>deepCopy()
                        .put("until", recovery.getSpec().until())
                        .put(ActionDescriptor.OVERWRITE, "true"),
                    restore.secretRef(),
                    /* ttlSecondsAfterFinished= */ null,
                    /* deadlineSeconds= */ null,
                    /* retries= */ null,
                    /* cancel= */ null,
                    /* stopEngine= */ true)
                .withStore(restore.store()));
  }

  /** Builds the spec of a call of one of the {@link RecoveryActions}. */
  GrpcCallSpec step(String action, UnitSet original, String unit) {
    return step(action, original, unit, /* directUnits= */ List.of());
  }

  /** Likewise, for a step of the units that read the archive themselves. */
  GrpcCallSpec step(String action, UnitSet original, String unit, List<String> directUnits) {
    RecoverySpec spec = recovery.getSpec();
    ObjectNode parameters =
        JsonNodeFactory.instance
            .objectNode()
            .put("unitSet", spec.unitSet())
            .put("id", id())
            .put("database", spec.database());
    if (!directUnits.isEmpty()) {
      directUnits.forEach(parameters.put("until", spec.until()).putArray("units")::add);
    }
    Optional.ofNullable(spec.table()).ifPresent(table -> parameters.put("table", table));
    spec.tables().forEach(table -> parameters.withArrayProperty("tables").add(table));
    spec.schemas().forEach(schema -> parameters.withArrayProperty("schemas").add(schema));
    Optional.ofNullable(spec.skipMissing()).ifPresent(skip -> parameters.put("skipMissing", skip));
    Optional.ofNullable(recovery.getStatus().dump())
        .ifPresent(dump ->
            parameters
                .put(BackupDescriptor.SOURCE, dump.location())
                .put("digest", dump.digest())
                .put("diskBytes", dump.diskBytes()));
    return new GrpcCallSpec(
            unit,
            original.getSpec().type(),
            action,
            parameters,
            /* secretRef= */ null,
            /* ttlSecondsAfterFinished= */ null,
            /* deadlineSeconds= */ null,
            /* retries= */ null,
            /* cancel= */ null)
        .withStore(spec.store());
  }

  /** It is part of the set's archive, so the Recovery doesn't own it. */
  Backup logBackup(BackupSchedule schedule, String primary) {
    Backup backup = LogFlush.logBackup(schedule, primary);
    backup.getMetadata().setName(logBackupName());
    return backup;
  }

  ObjectMeta metadata(String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(recovery.getMetadata().getNamespace())
        .withLabels(labels())
        .withOwnerReferences(Owners.controller(recovery))
        .build();
  }
}
