package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.Map;
import java.util.Objects;

/** The values of one of a plugin's revised defaults, as a set has got them. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RevisedDefaultSpec(
    @Required
        @JsonPropertyDescription("Name of the default, as in the annotation upm.io/adopt-defaults.")
        String name,
    @JsonPropertyDescription("Its parameters by name.") Map<String, String> parameters) {
  public RevisedDefaultSpec {
    Objects.requireNonNull(name, "name");
    parameters = Lists.copy(parameters);
  }
}
