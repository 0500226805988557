package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.generator.annotation.Size;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The backup that is restored to an empty data volume before the engine's first start. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RestoreFromSpec(
    @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Backup in the same namespace, which provides the location, parameters and"
                + " Secret. It is read when the action starts.")
        @Nullable String backup,
    @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Restore action, as listed on the engine's reference page. Defaults to"
                + " the engine's only restore action, or else to restore.")
        @Nullable String action,
    @PreserveUnknownFields
        @JsonPropertyDescription(
            "Parameters of the action, such as the backup's location. With backup, they"
                + " extend or override the Backup's parameters. Put secrets in secretRef"
                + " instead.")
        @Nullable JsonNode parameters,
    @JsonPropertyDescription(
            "Secret in the same namespace with the credentials of the object store."
                + " Defaults to the Backup's Secret.")
        GrpcCallSpec.@Nullable SecretReference secretRef,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "BackupStore in the same namespace, which provides the endpoint and the Secret."
                + " Defaults to the Backup's store.")
        @Nullable String store,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "Backup with the action volume-snapshot, from which the data volume is created. With a backup or a source and the parameter until, it replaces the download if it can.")
        @Nullable String snapshot) {
  private static final String RESTORE = "restore";
  private static final String SNAPSHOT_ACTION = "restore-volume-snapshot";
  private static final int RETRIES = 3;

  /** Restores from a bucket. */
  public RestoreFromSpec(
      @Nullable String backup,
      @Nullable String action,
      @Nullable JsonNode parameters,
      GrpcCallSpec.@Nullable SecretReference secretRef,
      @Nullable String store) {
    this(backup, action, parameters, secretRef, store, /* snapshot= */ null);
  }

  /** Restores a snapshot alone. */
  public static RestoreFromSpec ofSnapshot(String snapshot, @Nullable JsonNode parameters) {
    return new RestoreFromSpec(
        /* backup= */ null,
        /* action= */ null,
        parameters,
        /* secretRef= */ null,
        /* store= */ null,
        snapshot);
  }

  /** Whether nothing can be restored without the snapshot. */
  public boolean needsSnapshot() {
    return snapshot != null && backup == null && !parameterTree().has("source");
  }

  /**
   * Returns the name of the action.
   *
   * @param restoreActions the engine's restore actions
   */
  public String actionName(Set<String> restoreActions) {
    if (action != null) {
      return action;
    }
    if (needsSnapshot()) {
      return SNAPSHOT_ACTION;
    }
    return defaultAction(restoreActions);
  }

  /** Returns the action that restores from a bucket, unless another one is named. */
  public static String defaultAction(Set<String> restoreActions) {
    return restoreActions.size() == 1 ? restoreActions.iterator().next() : RESTORE;
  }

  /** Returns the parameters, or an empty object if there are none. */
  public JsonNode parameterTree() {
    return parameters == null || parameters.isNull()
        ? JsonNodeFactory.instance.objectNode()
        : parameters;
  }

  /** Returns the call for a restore that doesn't refer to a Backup. */
  public GrpcCallSpec call(String unit, String type, Set<String> restoreActions) {
    return new GrpcCallSpec(
            unit,
            type,
            actionName(restoreActions),
            parameterTree(),
            secretRef,
            null,
            null,
            RETRIES,
            null)
        .withStore(store);
  }

  /** Returns the call for a restore from a Backup. */
  public GrpcCallSpec call(String unit, BackupSpec backupSpec, String name, JsonNode values) {
    return new GrpcCallSpec(
            unit,
            backupSpec.type(),
            name,
            values,
            secretRef == null && store == null ? backupSpec.secretRef() : secretRef,
            null,
            null,
            RETRIES,
            null)
        .withStore(store == null ? backupSpec.store() : store);
  }
}
