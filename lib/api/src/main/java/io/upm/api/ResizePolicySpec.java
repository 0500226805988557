package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** Whether a change to one resource restarts the engine's container. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ResizePolicySpec(
    @Required @JsonPropertyDescription("The resource: cpu or memory.")
        @Nullable Resource resourceName,
    @Required
        @JsonPropertyDescription(
            "NotRequired: the resource is changed while the container runs."
                + " RestartContainer: the container is restarted.")
        @Nullable Restart restartPolicy) {

  /** Resources that can be changed in place. */
  public enum Resource {
    @JsonProperty("cpu")
    CPU("cpu"),
    @JsonProperty("memory")
    MEMORY("memory");

    private final String text;

    Resource(String text) {
      this.text = text;
    }

    /** Returns the name that Kubernetes uses. */
    public String text() {
      return text;
    }
  }

  /** What happens to the container. */
  public enum Restart {
    @JsonProperty("NotRequired")
    NOT_REQUIRED("NotRequired"),
    @JsonProperty("RestartContainer")
    RESTART_CONTAINER("RestartContainer");

    private final String text;

    Restart(String text) {
      this.text = text;
    }

    /** Returns the name that Kubernetes uses. */
    public String text() {
      return text;
    }
  }
}
