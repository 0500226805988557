package io.upm.spi.capability;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The parameters of all import actions. The password and the CA are in the action's Secret. */
public record ImportParameters(
    @JsonPropertyDescription(
            "Identifies the import in all of its actions. It is part of the names of temporary objects.")
        @NotNull
        @Pattern(regexp = "[a-z0-9]{1,16}", message = "1 to 16 lower-case letters and digits")
        String id,
    @JsonPropertyDescription("Host of the source.")
        @NotNull
        @Pattern(regexp = "[\\w.:-]{1,253}", message = "a host name or an IP address")
        String host,
    @JsonPropertyDescription("Port of the source. Defaults to the engine's usual port.")
        @Min(1)
        @Max(65535)
        @Nullable Integer port,
    @JsonPropertyDescription("User on the source. Its password is the Secret's key password.")
        @NotNull
        String user,
    @JsonPropertyDescription(
            "Database to import. If the engine imports several at once, they are comma-separated.")
        @Nullable String database,
    @JsonPropertyDescription("Name of the database in the UnitSet, if the engine can rename it.")
        @Nullable String targetDatabase,
    @JsonPropertyDescription(
            "verify, require or disable. Defaults to verify, with the Secret's key ca.crt or else the public CAs. A running import keeps its mode.")
        @Pattern(regexp = "verify|require|disable", message = "verify, require or disable")
        @Nullable String tls,
    @JsonPropertyDescription(
            "How long a step may keep the source from accepting writes before it gives up. Defaults to 5.")
        @Min(1)
        @Max(3600)
        @Nullable Integer maxPauseSeconds,
    @JsonPropertyDescription("Only for import-abort: if true, the source is not contacted.")
        @Nullable Boolean targetOnly,
    @JsonPropertyDescription(
            "If true, the import starts even if code of the source's users would run with an administrator's privileges.")
        @Nullable Boolean trustOwners,
    @JsonPropertyDescription(
            "Comma-separated kinds of data that the import may leave out. Its check names those that the source has.")
        @Pattern(
            regexp = "[a-z-]{1,40}(,[a-z-]{1,40}){0,19}",
            message = "a comma-separated list of the kinds that the check names")
        @Nullable String omit) {

  /** Whether the code of the source's users may run with an administrator's privileges. */
  public boolean trustsOwners() {
    return Boolean.TRUE.equals(trustOwners);
  }

  /** Returns the name of the import's temporary objects, which needs no quotes in SQL. */
  public String objectName() {
    return "upm_import_" + id;
  }

  /** Returns how long a step may keep the source from accepting writes. */
  public Duration maxPause() {
    return Duration.ofSeconds(Objects.requireNonNullElse(maxPauseSeconds, 5));
  }
}
