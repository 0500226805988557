package io.upm.plugin.kit.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.FormField;
import io.upm.spi.store.ObjectStore;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parameters that identify a stored backup.
 *
 * @param source the location of the backup
 * @param endpoint the URL of the object store
 * @param region the region of the bucket
 */
public record SourceParameters(
    @JsonPropertyDescription(SOURCE) @NotNull @Pattern(regexp = Place.FORM, message = Place.WORDS)
        String source,
    @JsonPropertyDescription(BackupParameters.ENDPOINT)
        @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
        @FormField(advanced = true)
        @Nullable String endpoint,
    @JsonPropertyDescription(BackupParameters.REGION) @FormField(advanced = true)
        @Nullable String region) {
  public static final String SOURCE = "Location of the backup, as reported by the backup action.";

  /** Returns the object store that holds the backup. */
  public ObjectStore store(ActionContext context) {
    return Place.of("source", source).openStore(endpoint, region, context);
  }
}
