package io.upm.plugin.kit.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.ObjectStore;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parameters that name a backup which is stored.
 *
 * @param source place of the backup
 * @param endpoint URL of the store
 * @param region its region
 */
public record SourceParameters(
    @JsonPropertyDescription(SOURCE) @NotNull @Pattern(regexp = Place.FORM, message = Place.WORDS)
        String source,
    @JsonPropertyDescription(BackupParameters.ENDPOINT)
        @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
        @Nullable String endpoint,
    @JsonPropertyDescription(BackupParameters.REGION) @Nullable String region) {
  public static final String SOURCE = "Place of the backup, as its action told it.";

  /** The store that holds the backup. */
  public ObjectStore store(ActionContext context) {
    return context.store(Place.of("source", source).location(endpoint, region, context));
  }
}
