package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The action to run, and the unit to run it on. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value =
        "self.targetUnit == oldSelf.targetUnit && self.type == oldSelf.type && self.action =="
            + " oldSelf.action",
    message =
        "spec.targetUnit, spec.type and spec.action can't be changed: create" + " another GrpcCall")
@ValidationRule(
    value = "!(has(oldSelf.cancel) && oldSelf.cancel) || (has(self.cancel) && self.cancel)",
    message = "spec.cancel can't be unset: create another GrpcCall",
    fieldPath = ".cancel")
public record GrpcCallSpec(
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription("Name of the Unit, in the same namespace.")
        String targetUnit,
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription("Engine of the Unit. Its plugin provides the action.")
        String type,
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Name of the action. The engine's reference page lists the actions.")
        String action,
    @PreserveUnknownFields
        @JsonPropertyDescription(
            "Parameters of the action, as listed on the engine's reference page. Put"
                + " secrets in secretRef instead.")
        @Nullable JsonNode parameters,
    @JsonPropertyDescription("Secret in the same namespace with passwords and keys for the action.")
        @Nullable SecretReference secretRef,
    @Min(0)
        @JsonPropertyDescription(
            "Deletes this object this many seconds after the call has ended. By default"
                + " it is kept.")
        @Nullable Integer ttlSecondsAfterFinished,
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
            "If true, the call is cancelled, provided that its action can be cancelled.")
        @Nullable Boolean cancel,
    @JsonPropertyDescription(
            "If true and the action needs a stopped database, UPM stops it after all"
                + " other checks, and starts it again afterwards. Otherwise such a call waits"
                + " until the database is stopped.")
        @Nullable Boolean stopEngine,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "BackupStore in the same namespace, which provides the Secret and the parameters of the"
                + " object store. It is read when the action starts. parameters and secretRef override it.")
        @Nullable String store) {

  /** Creates a spec without {@code store}. */
  public GrpcCallSpec(
      String targetUnit,
      String type,
      String action,
      @Nullable JsonNode parameters,
      @Nullable SecretReference secretRef,
      @Nullable Integer ttlSecondsAfterFinished,
      @Nullable Integer deadlineSeconds,
      @Nullable Integer retries,
      @Nullable Boolean cancel,
      @Nullable Boolean stopEngine) {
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
        stopEngine,
        null);
  }

  /** Creates a spec without {@code stopEngine}. */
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

  /** A reference to a Secret. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record SecretReference(
      @Required
          @Size(min = 1, max = 253)
          @JsonPropertyDescription(
              "Name of the Secret. The action's parameters determine which keys are read.")
          String name) {}

  /** Returns a copy that refers to a BackupStore. */
  public GrpcCallSpec withStore(@Nullable String name) {
    return new GrpcCallSpec(
        targetUnit,
        type,
        action,
        parameters,
        secretRef,
        ttlSecondsAfterFinished,
        deadlineSeconds,
        retries,
        cancel,
        stopEngine,
        name);
  }

  /** Whether the user asked to cancel the call. */
  public boolean cancelled() {
    return Boolean.TRUE.equals(cancel);
  }

  /** Whether a running database may be stopped for the call. */
  public boolean stopsEngine() {
    return Boolean.TRUE.equals(stopEngine);
  }

  /** Returns the maximum number of attempts, including the first. */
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

  /** Returns the parameters, or an empty object if there are none. */
  public JsonNode parameterTree() {
    return parameters == null || parameters.isNull()
        ? JsonNodeFactory.instance.objectNode()
        : parameters;
  }

  /** Returns this restore for a unit that runs, and whose data it replaces. */
  public GrpcCallSpec overwriting() {
    return new GrpcCallSpec(
            targetUnit,
            type,
            action,
            parameterTree().<ObjectNode>deepCopy().put("overwrite", "true"),
            secretRef,
            ttlSecondsAfterFinished,
            deadlineSeconds,
            retries,
            cancel,
            /* stopEngine= */ true)
        .withStore(store);
  }
}
