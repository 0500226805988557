package io.upm.runtime.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.RestoreFromSpec;
import io.upm.api.StorageSpec;
import io.upm.api.TrialStatus;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.VerifySpec;
import io.upm.runtime.engine.DataCheck;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/** Builds the objects for the test restore of a Backup. Has no side effects. */
final class TestRestoreObjects {
  private static final int UID_DIGITS = 8;
  private static final int MAX_PREFIX_LENGTH = 34;
  private static final int MAX_ATTEMPTS = 2;

  private TestRestoreObjects() {}

  /**
   * The name differs for a recreated Backup of the same name, and is valid as a prefix of Service
   * names.
   */
  static String setName(Backup backup) {
    String name = backup.getMetadata().getName().replace('.', '-');
    String prefix = name.substring(0, Math.min(name.length(), MAX_PREFIX_LENGTH));
    return "trial-%s-%s".formatted(prefix, backup.getMetadata().getUid().substring(0, UID_DIGITS));
  }

  static String unitName(Backup backup) {
    return Names.unit(setName(backup), 0);
  }

  static String checkCallName(Backup backup) {
    return BackupCalls.backupCallName(backup) + "-check";
  }

  /**
   * Builds a UnitSet with one unit like those that were backed up. Only its agent connects to it.
   */
  static UnitSet set(Backup backup, UnitSetSpec original) {
    var set = new UnitSet();
    set.setMetadata(metadata(backup, setName(backup), Names.LABEL_TRIAL));
    set.setSpec(spec(backup, original));
    return set;
  }

  /** Returns the set with a restore that replays the logs up to a target, unless that is blank. */
  static UnitSet replaying(UnitSet set, Backup backup, String until) {
    return until.isEmpty()
        ? set
        : set.copyWith(
            set.getSpec().toBuilder()
                .restoreFrom(
                    new RestoreFromSpec(
                        backup.getMetadata().getName(),
                        null,
                        JsonNodeFactory.instance.objectNode().put("until", until),
                        null,
                        null))
                .build());
  }

  private static UnitSetSpec spec(Backup backup, UnitSetSpec original) {
    BackupStatus status = Objects.requireNonNull(backup.getStatus());
    VerifySpec verify = Objects.requireNonNull(backup.getSpec().verify());
    return TemporarySet.specLike(original).toBuilder()
        .version(Objects.requireNonNullElse(status.engineVersion(), original.version()))
        .resources(verify.resources() == null ? original.resources() : verify.resources())
        .storages(original.storages().stream().map(storage -> sized(storage, verify)).toList())
        .restoreFrom(
            backup.getSpec().takesSnapshot()
                ? RestoreFromSpec.ofSnapshot(backup.getMetadata().getName(), /* parameters= */ null)
                : new RestoreFromSpec(backup.getMetadata().getName(), null, null, null, null))
        .build();
  }

  private static StorageSpec sized(StorageSpec storage, VerifySpec verify) {
    String size =
        verify.storages().stream()
            .filter(other -> other.name().equals(storage.name()))
            .map(VerifySpec.StorageSize::size)
            .findFirst()
            .orElse(storage.size());
    return new StorageSpec(storage.name(), storage.mountPath(), size, storage.storageClassName());
  }

  /** Builds the call that checks the data. It receives the backup's result values. */
  static GrpcCall checkCall(Backup backup, TrialStatus trial, DataCheck check, Instant now) {
    ObjectNode parameters = JsonNodeFactory.instance.objectNode();
    Objects.requireNonNull(backup.getStatus()).values().entrySet().stream()
        .filter(one -> check.parameters().contains(one.getKey()))
        .forEach(one -> parameters.put(one.getKey(), one.getValue()));
    var call = new GrpcCall();
    call.setMetadata(metadata(backup, checkCallName(backup), Names.LABEL_BACKUP));
    call.setSpec(
        new GrpcCallSpec(
            unitName(backup),
            backup.getSpec().type(),
            check.action(),
            parameters,
            null,
            null,
            DecideTestRestore.hasOwnTimeout(backup.getSpec())
                ? Math.toIntExact(
                    Math.max(1, DecideTestRestore.remainingSeconds(trial, backup.getSpec(), now)))
                : null,
            MAX_ATTEMPTS,
            null));
    return call;
  }

  private static ObjectMeta metadata(Backup backup, String name, String label) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(backup.getMetadata().getNamespace())
        .withLabels(Map.of(label, backup.getMetadata().getName()))
        .withOwnerReferences(Owners.controller(backup))
        .build();
  }
}
