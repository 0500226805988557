package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The desired state of a user inside an engine. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DatabaseUserSpec(
    @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription("Name of the UnitSet that hosts the user, in the same namespace.")
        String unitSet,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "Name of the user in the engine. Defaults to the name of this object.")
        @Nullable String name,
    @Size(min = 1, max = 255)
        @JsonPropertyDescription(
            "Address or network that the user may connect from, in the engine's"
                + " notation. Defaults to any address.")
        @Nullable String host,
    @JsonPropertyDescription(
            "Secret key that holds the user's password. Without it, UPM generates one in the Secret <name>-password.")
        @Nullable PasswordReference secretRef,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "Database in the user's connection Secret. Defaults to that of the first grant.")
        @Nullable String database,
    @JsonPropertyDescription(
            "All database privileges of the user. Privileges that are not listed are revoked.")
        List<GrantSpec> grants,
    @JsonPropertyDescription(
            "Engine-specific settings by name, such as ACL rules. The engine's page"
                + " lists them.")
        Map<String, String> options,
    @JsonPropertyDescription(
            "What happens when this object is deleted: Retain (the default) keeps the"
                + " user, and Delete drops it.")
        @Nullable DeletionPolicy deletionPolicy)
    implements ProvisionSpec {

  /** A reference to a key of a Secret. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record PasswordReference(
      @Required
          @Size(min = 1, max = 253)
          @JsonPropertyDescription("Name of a Secret in the same namespace.")
          String name,
      @Required
          @Size(min = 1, max = 253)
          @JsonPropertyDescription("Key in the Secret whose value is the password.")
          String key) {}

  /** A user's privileges in one database. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record GrantSpec(
      @Required
          @Size(min = 1, max = 253)
          @JsonPropertyDescription("Name of the database in the engine. It may be created later.")
          String database,
      @Required
          @Size(min = 1)
          @JsonPropertyDescription("Privileges in that database, by their names in the engine.")
          List<String> privileges) {
    public GrantSpec {
      privileges = Lists.copy(privileges);
    }
  }

  public DatabaseUserSpec {
    grants = Lists.copy(grants);
    options = Lists.copy(options);
  }
}
