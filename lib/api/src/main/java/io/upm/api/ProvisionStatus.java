package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.UnitStatus.WaitingFor;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The observed state of a Database or DatabaseUser. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ProvisionStatus(
    @JsonPropertyDescription("Generation of the spec that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Name in the engine.") @Nullable String name,
    @JsonPropertyDescription("GrpcCall that is in progress or has failed.") @Nullable String call,
    @JsonPropertyDescription("What was last applied to the engine.")
        @Nullable AppliedStatus applied,
    @JsonPropertyDescription(
            "Until when the previous password also remains valid. Absent if it is no"
                + " longer valid.")
        @Nullable String formerPasswordUntil,
    @JsonPropertyDescription(
            "State on each unit, for engines that are provisioned unit by unit. Absent"
                + " if replication distributes the change.")
        List<UnitProvision> units,
    @JsonPropertyDescription("What the object is waiting for.") @Nullable WaitingFor waitingFor,
    @JsonPropertyDescription("The connection Secret of the user, or of the database's owner.")
        @Nullable BindingStatus binding,
    @JsonPropertyDescription("Ready: the engine matches the spec.") List<Condition> conditions) {

  /** What was last applied to an engine. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record AppliedStatus(
      @JsonPropertyDescription("Hash of the applied spec.") String hash,
      @JsonPropertyDescription("Unit that it was applied to.") String unit,
      @JsonPropertyDescription("When it was applied.") String time,
      @JsonPropertyDescription("Version of the plugin that applied it.") @Nullable String plugin,
      @JsonPropertyDescription("Version of the Secret that the password is from.")
          @Nullable String secretVersion,
      @JsonPropertyDescription("Summary of what was done.") String message,
      @JsonPropertyDescription("State in the engine, by name.") Map<String, String> values) {
    public AppliedStatus {
      values = Lists.copy(values);
    }

    /** Returns a copy for another unit. */
    public AppliedStatus withUnit(String other) {
      return new AppliedStatus(hash, other, time, plugin, secretVersion, message, values);
    }
  }

  /** The state on one unit, for engines that are provisioned unit by unit. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record UnitProvision(
      @JsonPropertyDescription("Name of the unit.") String unit,
      @JsonPropertyDescription(
              "Start time of the engine when this was applied. The unit is checked again"
                  + " after each start.")
          @Nullable String engineSince,
      @JsonPropertyDescription("GrpcCall that is in progress or has failed.") @Nullable String call,
      @JsonPropertyDescription("What was last applied to this unit.")
          @Nullable AppliedStatus applied,
      @JsonPropertyDescription("Until when this unit also accepts the previous password.")
          @Nullable String formerPasswordUntil) {}

  public ProvisionStatus {
    units = Lists.copy(units);
    conditions = Lists.copy(conditions);
  }

  /** Returns a copy with another connection Secret. */
  public ProvisionStatus withBinding(@Nullable BindingStatus other) {
    return new ProvisionStatus(
        observedGeneration,
        name,
        call,
        applied,
        formerPasswordUntil,
        units,
        waitingFor,
        other,
        conditions);
  }
}
