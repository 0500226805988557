package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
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

/** What is to be backed up, and how. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "has(self.unitSet) != has(self.unit)",
    message = "exactly one of unitSet and unit must be given: what is to be backed up")
public record BackupSpec(
    @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Name of the UnitSet, in the same namespace. One of its ready Units makes the"
                + " backup, the source only if there is no other.")
        @Nullable String unitSet,
    @Size(min = 1, max = 63)
        @JsonPropertyDescription("Name of the Unit, in the same namespace, instead of a UnitSet.")
        @Nullable String unit,
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription("Engine whose plugin has the action.")
        String type,
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Action that makes the backup, as the engine's reference page names it.")
        String action,
    @PreserveUnknownFields
        @JsonPropertyDescription(
            "Parameters of the action, as the engine's reference page lists them. No secrets: those"
                + " are for secretRef.")
        @Nullable JsonNode parameters,
    @JsonPropertyDescription(
            "Secret in the same namespace with the keys of the store, for making and removing"
                + " the backup.")
        @Nullable SecretReference secretRef,
    @Min(1)
        @JsonPropertyDescription(
            "Deadline in seconds after its creation, waiting included; none when not given. An"
                + " action that can't be cancelled runs to its end.")
        @Nullable Integer deadlineSeconds,
    @Min(0)
        @Max(10)
        @JsonPropertyDescription(
            "How many more attempts follow a temporary failure; 0 when not given.")
        @Nullable Integer retries,
    @JsonPropertyDescription(
            "Restores the finished backup into a temporary UnitSet and checks its data. {} uses"
                + " the sizes of the original UnitSet.")
        @Nullable VerifySpec verify,
    @JsonPropertyDescription(
            "true removes the stored backup, and then this object. A running backup is cancelled.")
        @Nullable Boolean discard) {

  /** Whether the user wants it to be gone. */
  public boolean discarded() {
    return Boolean.TRUE.equals(discard);
  }

  public Optional<Duration> deadline() {
    return Optional.ofNullable(deadlineSeconds).map(Duration::ofSeconds);
  }

  /** What it is of, for messages. */
  public String subject() {
    return unitSet == null ? "Unit " + unit : "UnitSet " + unitSet;
  }

  /** The call that makes it. */
  public GrpcCallSpec call(String targetUnit, @Nullable Integer secondsLeft) {
    return new GrpcCallSpec(
        targetUnit, type, action, parameters, secretRef, null, secondsLeft, retries, null);
  }

  /** The same to be gone. */
  public BackupSpec toDiscard() {
    return new BackupSpec(
        unitSet, unit, type, action, parameters, secretRef, deadlineSeconds, retries, verify, true);
  }
}
