package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The recurring period in which changes may restart a set's Pods. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MaintenanceWindowSpec(
    @Required
        @Size(min = 1, max = 200)
        @JsonPropertyDescription(
            "When the window opens, as a cron schedule such as \"0 2 * * SUN\".")
        String schedule,
    @Required
        @Size(min = 1, max = 32)
        @JsonPropertyDescription("How long it stays open, such as 90m, 4h or 2d.")
        String duration,
    @Size(max = 64)
        @JsonPropertyDescription(
            "Time zone of the schedule, such as Europe/Berlin. Defaults to UTC.")
        @Nullable String timeZone) {}
