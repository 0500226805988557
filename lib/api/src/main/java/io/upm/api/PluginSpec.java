package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The engine's plugin. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PluginSpec(
    @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Pins the plugin version for this set's units, such as 0.1.0. Defaults to"
                + " the newest. Changing it replaces no Pod.")
        @Nullable String version) {}
