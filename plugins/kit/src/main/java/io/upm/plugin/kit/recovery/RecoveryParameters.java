package io.upm.plugin.kit.recovery;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.spi.action.ActionContext;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parameters of all steps of a recovery. The first five come from the BackupStore. */
public record RecoveryParameters(
    @JsonPropertyDescription(BackupParameters.DESTINATION)
        @NotNull
        @Pattern(regexp = Place.FORM, message = Place.WORDS)
        String destination,
    @JsonPropertyDescription(BackupParameters.ENDPOINT) @Nullable String endpoint,
    @JsonPropertyDescription(BackupParameters.REGION) @Nullable String region,
    @JsonPropertyDescription(BackupParameters.COMPRESSION) @Nullable String compression,
    @JsonPropertyDescription(WantedEncoding.DESCRIPTION) @Nullable String encryption,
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
        @Nullable Long diskBytes) {

  BackupParameters forBackup() {
    return new BackupParameters(destination, endpoint, region, compression, encryption);
  }

  SourceParameters forReading(String location) {
    return new SourceParameters(location, endpoint, region);
  }

  /** The folder follows from the id, so it can be deleted whatever has become of the export. */
  Place dumpFolder(ActionContext context) {
    return Place.of("destination", destination)
        .below(context.instance().identity().namespace())
        .below(unitSet + "_recovery")
        .below(id);
  }
}
