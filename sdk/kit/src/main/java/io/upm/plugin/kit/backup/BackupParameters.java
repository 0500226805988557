package io.upm.plugin.kit.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.spi.action.FormField;
import io.upm.spi.capability.StoreParameters;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parameters of a backup action. An action that needs more declares its own record with the same
 * names and descriptions, and converts it to this one.
 *
 * @param destination the root location; a set's backups go below it, by namespace and set
 * @param endpoint the URL of the object store
 * @param region the region of the bucket
 * @param compression zstd, gzip or none
 * @param encryption AES256 or none
 */
public record BackupParameters(
    @JsonPropertyDescription(DESTINATION)
        @NotNull
        @Pattern(regexp = Place.FORM, message = Place.WORDS)
        String destination,
    @JsonPropertyDescription(ENDPOINT)
        @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
        @FormField(advanced = true)
        @Nullable String endpoint,
    @JsonPropertyDescription(REGION) @FormField(advanced = true) @Nullable String region,
    @JsonPropertyDescription(COMPRESSION)
        @Pattern(regexp = WantedEncoding.COMPRESSION, message = WantedEncoding.COMPRESSION_WORDS)
        @FormField(advanced = true)
        @Nullable String compression,
    @JsonPropertyDescription(WantedEncoding.DESCRIPTION)
        @Pattern(regexp = WantedEncoding.ENCRYPTION, message = WantedEncoding.ENCRYPTION_WORDS)
        @FormField(advanced = true)
        @Nullable String encryption) {
  public static final String DESTINATION = StoreParameters.DESTINATION;
  public static final String ENDPOINT = StoreParameters.ENDPOINT;
  public static final String REGION = StoreParameters.REGION;
  public static final String COMPRESSION = StoreParameters.COMPRESSION;
}
