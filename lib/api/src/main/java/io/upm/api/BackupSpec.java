package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.upm.api.GrpcCallSpec.SecretReference;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What to back up, and how. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "has(self.unitSet) != has(self.unit)",
    message = "exactly one of unitSet and unit must be set, to select what is backed up")
public record BackupSpec(
    @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Name of the UnitSet, in the same namespace. One of its ready Units takes"
                + " the backup. The primary is used only if no other Unit is ready.")
        @Nullable String unitSet,
    @Size(min = 1, max = 63)
        @JsonPropertyDescription("Name of the Unit, in the same namespace, instead of a UnitSet.")
        @Nullable String unit,
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription("Engine whose plugin provides the action.")
        String type,
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Action that takes the backup. The engine's reference page lists the actions.")
        String action,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "BackupStore in the same namespace, which provides the destination and the Secret."
                + " parameters and secretRef override it.")
        @Nullable String store,
    @PreserveUnknownFields
        @JsonPropertyDescription(
            "Parameters of the action, as listed on the engine's reference page. Put"
                + " secrets in secretRef instead.")
        @Nullable JsonNode parameters,
    @JsonPropertyDescription(
            "Secret in the same namespace with the credentials of the object store. It"
                + " is used to write and to delete the backup.")
        @Nullable SecretReference secretRef,
    @Min(1)
        @JsonPropertyDescription(
            "Deadline in seconds after creation, including time spent waiting. There is"
                + " none by default. An action that can't be cancelled runs to completion.")
        @Nullable Integer deadlineSeconds,
    @Min(0)
        @Max(10)
        @JsonPropertyDescription("Number of retries after a temporary failure. Defaults to 0.")
        @Nullable Integer retries,
    @JsonPropertyDescription(
            "Restores the finished backup into a temporary UnitSet and checks its data. {} uses"
                + " the sizes of the original UnitSet.")
        @Nullable VerifySpec verify,
    @JsonPropertyDescription(
            "If true, the stored backup is deleted, and then this object. A running"
                + " backup is cancelled.")
        @Nullable Boolean discard) {

  private static final String SNAPSHOT_ACTION = "volume-snapshot";
  private static final String SNAPSHOT_CLASS = "className";

  /** Whether the user asked to delete the backup. */
  public boolean discarded() {
    return Boolean.TRUE.equals(discard);
  }

  /** Whether it is a snapshot of the data volume, and has nothing in a bucket. */
  public boolean takesSnapshot() {
    return SNAPSHOT_ACTION.equals(action);
  }

  /** Returns the VolumeSnapshotClass that a snapshot's parameters name. */
  public Optional<String> snapshotClass() {
    return Optional.ofNullable(parameters).map(all -> all.path(SNAPSHOT_CLASS).textValue());
  }

  /** Returns the spec of a snapshot of a set, which one of its Units takes. */
  public static BackupSpec snapshotOf(
      UnitSet set, @Nullable String unit, @Nullable VerifySpec verify) {
    JsonNode parameters =
        Optional.ofNullable(set.getSpec().backup())
            .map(SetBackupSpec::snapshots)
            .map(SetBackupSpec.SnapshotsSpec::className)
            .map(name -> JsonNodeFactory.instance.objectNode().put(SNAPSHOT_CLASS, name))
            .orElse(null);
    return new BackupSpec(
        unit == null ? set.getMetadata().getName() : null,
        unit,
        set.getSpec().type(),
        SNAPSHOT_ACTION,
        /* store= */ null,
        parameters,
        /* secretRef= */ null,
        /* deadlineSeconds= */ null,
        /* retries= */ null,
        verify,
        /* discard= */ null);
  }

  public Optional<Duration> deadline() {
    return Optional.ofNullable(deadlineSeconds).map(Duration::ofSeconds);
  }

  /** Returns the kind and name of the backed-up object, for messages. */
  public String subject() {
    return unitSet == null ? "Unit " + unit : "UnitSet " + unitSet;
  }

  /** Returns the spec of the GrpcCall that takes the backup. */
  public GrpcCallSpec call(String targetUnit, @Nullable Integer secondsLeft) {
    return new GrpcCallSpec(
            targetUnit, type, action, parameters, secretRef, null, secondsLeft, retries, null)
        .withStore(store);
  }

  /** Returns a copy with {@code discard} set. */
  public BackupSpec withDiscard() {
    return new BackupSpec(
        unitSet,
        unit,
        type,
        action,
        store,
        parameters,
        secretRef,
        deadlineSeconds,
        retries,
        verify,
        true);
  }
}
