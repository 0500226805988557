package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** Why a Unit was rolled back to its previous template. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FailedTemplateSpec(
    @Required @JsonPropertyDescription("Hash of the template and the parameters that failed.")
        String inputs,
    @Required @JsonPropertyDescription("Engine version that failed.") String version,
    @Required @JsonPropertyDescription("The unit whose start failed.") String unit,
    @Required @JsonPropertyDescription("Why it failed.") String cause,
    @JsonPropertyDescription("This Unit's status.dataVersion when it was rolled back.")
        @Nullable String dataVersion,
    @JsonPropertyDescription(
            "The set's annotation upm.io/restartedAt at that time, which shows whether a retry has failed too.")
        @Nullable String restart) {}
