package io.upm.spi.capability;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects accidents. The first five parameters come from the BackupStore. The others never exclude
 * an entry without a name.
 */
public record AccidentQuery(
    @JsonPropertyDescription(StoreParameters.DESTINATION)
        @NotNull
        @Pattern(regexp = StoreParameters.LOCATION, message = StoreParameters.LOCATION_RULE)
        String destination,
    @JsonPropertyDescription(StoreParameters.ENDPOINT) @Nullable String endpoint,
    @JsonPropertyDescription(StoreParameters.REGION) @Nullable String region,
    @JsonPropertyDescription(StoreParameters.COMPRESSION) @Nullable String compression,
    @JsonPropertyDescription(StoreParameters.ENCRYPTION) @Nullable String encryption,
    @JsonPropertyDescription("Lists only this database.") @Nullable String database,
    @JsonPropertyDescription("Lists no other table than this.") @Nullable String table,
    @JsonPropertyDescription("Lists no other tables than these.") @Nullable List<String> tables,
    @JsonPropertyDescription("Lists only this transaction or restore point.")
        @Nullable String transaction) {}
