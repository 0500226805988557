package io.upm.plugin.kit.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.spi.action.FormField;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parameters of an action that replaces a unit's data with a backup.
 *
 * @param source the location of the backup
 * @param endpoint the URL of the object store
 * @param region the region of the bucket
 * @param overwrite whether existing data may be replaced
 */
public record RestoreParameters(
    @JsonPropertyDescription(SourceParameters.SOURCE)
        @NotNull
        @Pattern(regexp = Place.FORM, message = Place.WORDS)
        String source,
    @JsonPropertyDescription(BackupParameters.ENDPOINT)
        @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
        @FormField(advanced = true)
        @Nullable String endpoint,
    @JsonPropertyDescription(BackupParameters.REGION) @FormField(advanced = true)
        @Nullable String region,
    @JsonPropertyDescription(DataExchange.OVERWRITE)
        @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
        @Nullable String overwrite) {
  /** Returns the parameters that identify the backup. */
  public SourceParameters from() {
    return new SourceParameters(source, endpoint, region);
  }
}
