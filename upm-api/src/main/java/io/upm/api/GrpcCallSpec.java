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
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What is to be done beside which database. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value =
        "self.targetUnit == oldSelf.targetUnit && self.type == oldSelf.type && self.action =="
            + " oldSelf.action",
    message = "spec.targetUnit, spec.type and spec.action can't be changed: make another GrpcCall")
@ValidationRule(
    value = "!(has(oldSelf.cancel) && oldSelf.cancel) || (has(self.cancel) && self.cancel)",
    message = "spec.cancel can't be taken back: make another GrpcCall",
    fieldPath = ".cancel")
public record GrpcCallSpec(
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription("Name of the Unit, in the same namespace.")
        String targetUnit,
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription("Engine of the Unit, whose plugin has the action.")
        String type,
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription("Action, as the engine's reference page names it.")
        String action,
    @PreserveUnknownFields
        @JsonPropertyDescription(
            "Parameters of the action, as the engine's reference page lists them. No secrets: those"
                + " are for secretRef.")
        @Nullable JsonNode parameters,
    @JsonPropertyDescription("Secret in the same namespace with passwords and keys for the action.")
        @Nullable SecretReference secretRef,
    @Min(0)
        @JsonPropertyDescription(
            "Deletes this object so many seconds after its end; it stays when not given.")
        @Nullable Integer ttlSecondsAfterFinished,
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
    @JsonPropertyDescription("true cancels the call, if its action can be cancelled.")
        @Nullable Boolean cancel,
    @JsonPropertyDescription(
            "true stops the running database if the action needs that, after all other checks,"
                + " and starts it again at the end. Without it such a call waits until the"
                + " database is stopped.")
        @Nullable Boolean stopEngine) {

  /** One for which no database is stopped. */
  public GrpcCallSpec(
      String targetUnit,
      String type,
      String action,
      @Nullable JsonNode parameters,
      @Nullable SecretReference secretRef,
      @Nullable Integer ttlSecondsAfterFinished,
      @Nullable Integer deadlineSeconds,
      @Nullable Integer retries,
      @Nullable Boolean cancel) {
    this(
        targetUnit,
        type,
        action,
        parameters,
        secretRef,
        ttlSecondsAfterFinished,
        deadlineSeconds,
        retries,
        cancel,
        null);
  }

  /** A Secret. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record SecretReference(
      @Required
          @Size(min = 1, max = 253)
          @JsonPropertyDescription(
              "Name of the Secret. The action's parameters say which keys it reads.")
          String name) {}

  /** Whether the user wants it to end. */
  public boolean cancelled() {
    return Boolean.TRUE.equals(cancel);
  }

  /** Whether a running database may be stopped for it. */
  public boolean stopsEngine() {
    return Boolean.TRUE.equals(stopEngine);
  }

  /** Attempts in all. */
  public int attempts() {
    return retries == null ? 1 : retries + 1;
  }

  public Optional<Duration> deadline() {
    return Optional.ofNullable(deadlineSeconds).map(Duration::ofSeconds);
  }

  public Optional<Duration> timeToLive() {
    return Optional.ofNullable(ttlSecondsAfterFinished).map(Duration::ofSeconds);
  }

  public Optional<String> secretName() {
    return Optional.ofNullable(secretRef).map(SecretReference::name);
  }

  /** The parameters; without any an empty object. */
  public JsonNode parameterTree() {
    return parameters == null || parameters.isNull()
        ? JsonNodeFactory.instance.objectNode()
        : parameters;
  }
}
