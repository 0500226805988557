package io.upm.spi.capability;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parameters of all steps of a recovery. The first five come from the BackupStore. */
public record RecoveryParameters(
    @JsonPropertyDescription(StoreParameters.DESTINATION)
        @NotNull
        @Pattern(regexp = StoreParameters.LOCATION, message = StoreParameters.LOCATION_RULE)
        String destination,
    @JsonPropertyDescription(StoreParameters.ENDPOINT) @Nullable String endpoint,
    @JsonPropertyDescription(StoreParameters.REGION) @Nullable String region,
    @JsonPropertyDescription(StoreParameters.COMPRESSION) @Nullable String compression,
    @JsonPropertyDescription(StoreParameters.ENCRYPTION) @Nullable String encryption,
    @JsonPropertyDescription("UnitSet that gets the data.")
        @NotNull
        @Pattern(regexp = "[a-z0-9][-a-z0-9]{0,62}", message = "the name of a UnitSet")
        String unitSet,
    @JsonPropertyDescription("Id of the recovery.")
        @NotNull
        @Pattern(regexp = "[0-9a-f]{1,16}", message = "up to 16 hexadecimal digits")
        String id,
    @JsonPropertyDescription("Name of the database.") @NotNull String database,
    @JsonPropertyDescription("Name of the table. The default is the whole database.")
        @Nullable String table,
    @JsonPropertyDescription("Names of further tables.") @Nullable List<String> tables,
    @JsonPropertyDescription("Names of schemas.") @Nullable List<String> schemas,
    @JsonPropertyDescription("Skips the tables and schemas that didn't exist at that time.")
        @Nullable Boolean skipMissing,
    @JsonPropertyDescription("Location of the dump, as the export reported it.")
        @Nullable String source,
    @JsonPropertyDescription("Digest of the dump, as the export reported it.")
        @Nullable String digest,
    @JsonPropertyDescription("Disk space of the data, as the export reported it.")
        @Nullable Long diskBytes,
    @JsonPropertyDescription("Target, for an engine that restores directly.")
        @Nullable String until,
    @JsonPropertyDescription("Units that take part, for an engine that restores directly.")
        @Nullable List<String> units) {}
