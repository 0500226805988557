package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The desired state of a database inside an engine. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DatabaseSpec(
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Name of the UnitSet that hosts the database, in the same namespace.")
        String unitSet,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "Name of the database in the engine. Defaults to the name of this object.")
        @Nullable String name,
    @JsonPropertyDescription(
            "Engine-specific settings of the database, by name. Omitted settings use"
                + " the engine's defaults.")
        Map<String, String> options,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "Name of a user that owns the database. UPM creates it as the DatabaseUser <name>-owner, with a generated password and a connection Secret.")
        @Nullable String owner,
    @JsonPropertyDescription(
            "What happens when this object is deleted: Retain (the default) keeps the"
                + " database, and Delete drops it with all its data.")
        @Nullable DeletionPolicy deletionPolicy)
    implements ProvisionSpec {
  public DatabaseSpec {
    options = Lists.copy(options);
  }
}
