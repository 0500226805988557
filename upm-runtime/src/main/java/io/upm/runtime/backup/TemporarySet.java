package io.upm.runtime.backup;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.ClaimRetentionSpec;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitStatus;
import io.upm.operations.NamespaceReader;
import io.upm.operations.backup.SpecFields;
import io.upm.runtime.steps.StepAttempts;
import io.upm.spi.action.RecoveryActions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The UnitSet that a test restore, a Recovery or an Upgrade restores a backup into, as it was
 * observed.
 *
 * @param restores the calls that restore its unit
 * @param pvcs the names of its PVCs
 */
public record TemporarySet(
    Optional<UnitSet> set, Optional<Unit> unit, List<GrpcCall> restores, List<String> pvcs) {
  public static final TemporarySet NONE =
      new TemporarySet(Optional.empty(), Optional.empty(), List.of(), List.of());

  private static final JsonMapper JSON = new JsonMapper();

  /** Reads it from the API server. */
  public static TemporarySet read(NamespaceReader cluster, String name) {
    String unit = Names.unit(name, 0);
    return new TemporarySet(
        cluster.find(UnitSet.class, name),
        cluster.find(Unit.class, unit),
        cluster.list(GrpcCall.class, Map.of(Names.LABEL_RESTORES, unit)),
        cluster.pvcsOf(name));
  }

  /**
   * Returns the spec of one unit like the original's. It archives nothing, runs no scheduled jobs,
   * and is deleted with its volumes.
   */
  public static UnitSetSpec specLike(UnitSetSpec original) {
    return singleUnit(SpecFields.Purpose.TEST_RESTORE, original, RecoveryActions.TEMPORARY_SERVER);
  }

  /**
   * Returns the spec of one unit that is deleted with its volumes.
   *
   * @param setting the variable that tells the plugin what the server is for
   */
  public static UnitSetSpec singleUnit(
      SpecFields.Purpose purpose, UnitSetSpec original, String setting) {
    ObjectNode fields = SpecFields.keptBy(purpose, JSON.valueToTree(original)).put("units", 1);
    fields
        .withArrayProperty("env")
        .removeIf(variable -> variable.path("name").asText().equals(setting))
        .addObject()
        .put("name", setting)
        .put("value", "true");
    // The effective spec lists its volumes, which excludes their short form.
    return JSON
        .convertValue(fields.remove(List.of("storageSize", "storageClassName")), UnitSetSpec.class)
        .toBuilder()
        .persistentVolumeClaimRetentionPolicy(
            new ClaimRetentionSpec(
                ClaimRetentionSpec.Policy.DELETE, ClaimRetentionSpec.Policy.DELETE))
        .build();
  }

  /** Returns why the runtime refuses the set's spec. */
  public Optional<String> whyInvalid() {
    return set.map(UnitSet::getStatus)
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.VALID))
        .filter(valid -> Conditions.FALSE.equals(valid.getStatus()))
        .map(valid -> valid.getMessage());
  }

  /** Returns the status of the restore, once that has succeeded or failed. */
  public Optional<GrpcCallStatus> endedRestore() {
    return restores.stream()
        .map(GrpcCall::getStatus)
        .filter(Objects::nonNull)
        .filter(GrpcCallStatus::ended)
        .findFirst();
  }

  /** Returns the progress of the restore, a wait that has lasted, or nothing. */
  public String progress(Instant now) {
    return restores.stream()
        .filter(call ->
            call.getStatus() != null && call.getStatus().phase() == GrpcCallStatus.Phase.RUNNING)
        .map(call -> StepAttempts.progressOf(call, now))
        .findFirst()
        .or(() ->
            unit.map(one -> one.getStatus())
                .map(UnitStatus::waitingFor)
                .filter(wait -> StepAttempts.hasLasted(wait, now))
                .map(wait ->
                    "%s; upm status %s says more"
                        .formatted(
                            wait.predicate(),
                            set.map(one -> one.getMetadata().getName()).orElse(""))))
        .orElse(endedRestore().isPresent() ? "starting its server" : "");
  }

  public boolean isReady() {
    return unit.map(Unit::getStatus)
        .filter(status -> status.phase() == UnitStatus.Phase.READY)
        .isPresent();
  }

  /** Whether its Unit and its PVCs are gone. */
  public boolean hasNoData() {
    return unit.isEmpty() && pvcs.isEmpty();
  }
}
