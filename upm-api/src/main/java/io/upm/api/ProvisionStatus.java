package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.UnitStatus.WaitingFor;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What became of what an object declares inside an engine. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ProvisionStatus(
    @JsonPropertyDescription("Generation of the spec that this status is about.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Its name in the engine.") @Nullable String name,
    @JsonPropertyDescription("GrpcCall that is under way for it, or failed.") @Nullable String call,
    @JsonPropertyDescription("What was applied to the engine last.")
        @Nullable AppliedStatus applied,
    @JsonPropertyDescription("Until when the former password is valid too; missing when it isn't.")
        @Nullable String formerPasswordUntil,
    @JsonPropertyDescription(
            "What each unit was given, where each has its own; not there where the others get it by"
                + " replication.")
        List<UnitProvision> units,
    @JsonPropertyDescription("What it waits for.") @Nullable WaitingFor waitingFor,
    @JsonPropertyDescription("Ready: the engine has it as declared.") List<Condition> conditions) {

  /** What an engine was given. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record AppliedStatus(
      @JsonPropertyDescription("Hash of what was declared.") String hash,
      @JsonPropertyDescription("Unit that it was applied to.") String unit,
      @JsonPropertyDescription("When.") String time,
      @JsonPropertyDescription("Version of the plugin that did it.") @Nullable String plugin,
      @JsonPropertyDescription("Version of the Secret that the password is from.")
          @Nullable String secretVersion,
      @JsonPropertyDescription("One sentence about what was done.") String message,
      @JsonPropertyDescription("State in the engine by name.") Map<String, String> values) {
    public AppliedStatus {
      values = Lists.copy(values);
    }

    /** The same of another unit. */
    public AppliedStatus at(String other) {
      return new AppliedStatus(hash, other, time, plugin, secretVersion, message, values);
    }
  }

  /** What became of it in one of the units, each of which has its own. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record UnitProvision(
      @JsonPropertyDescription("Name of the unit.") String unit,
      @JsonPropertyDescription(
              "Since when its engine ran when it was given this: it is looked at again after each"
                  + " start.")
          @Nullable String engineSince,
      @JsonPropertyDescription("GrpcCall that is under way for it, or failed.")
          @Nullable String call,
      @JsonPropertyDescription("What it was given last.") @Nullable AppliedStatus applied,
      @JsonPropertyDescription("Until when it takes the password before the present one, too.")
          @Nullable String formerPasswordUntil) {}

  public ProvisionStatus {
    units = Lists.copy(units);
    conditions = Lists.copy(conditions);
  }
}
