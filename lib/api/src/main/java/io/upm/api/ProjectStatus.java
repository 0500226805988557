package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a Project. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ProjectStatus(
    @JsonPropertyDescription("Generation of the spec that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("The namespace.") @Nullable String namespace,
    @JsonPropertyDescription("Service account in the namespace.") @Nullable String serviceAccount,
    @JsonPropertyDescription(
            "Reference to the encryption key that was created for the namespace. It"
                + " never contains the key itself.")
        @Nullable KeyStatus key,
    @JsonPropertyDescription("Ready: all objects of the Project exist.")
        List<Condition> conditions) {

  /** The AES key. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record KeyStatus(
      @JsonPropertyDescription("Name of the Secret that holds the key.") String secretName,
      @JsonPropertyDescription(
              "UID of the namespace that the key was created for. A lost key is recreated"
                  + " only in a new namespace.")
          String namespaceUid) {}

  public ProjectStatus {
    conditions = Lists.copy(conditions);
  }
}
