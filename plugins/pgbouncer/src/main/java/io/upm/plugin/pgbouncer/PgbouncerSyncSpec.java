package io.upm.plugin.pgbouncer;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.proxy.RoutingChange;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.kit.topology.Participant;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.TopologySpec;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Optional;

/** {@code spec} of a {@code PgbouncerSync}. */
public record PgbouncerSyncSpec(
    @JsonPropertyDescription("The PgBouncer units.") @NotNull @Size(min = 1)
        List<ListedServer> pgbouncer,
    @JsonPropertyDescription("Name of the PostgresReplication to follow, in the same namespace.")
        @NotBlank
        String postgresReplication,
    @JsonPropertyDescription(
            "PgBouncer's administrator. The password of authRole is derived from this one.")
        @NotNull
        Login secret,
    @JsonPropertyDescription("A PostgreSQL superuser, who creates authRole.") @NotNull
        Login postgresSecret,
    @JsonPropertyDescription(
            "The role that looks up passwords. Its name begins with upm_pooler_, and differs for each PgbouncerSync.")
        @NotBlank
        String authRole,
    @JsonProperty(defaultValue = "5")
        @JsonPropertyDescription("How long a switchover waits for running transactions.")
        @Min(0)
        @Max(RoutingChange.MAX_DRAIN_SECONDS)
        int drainSeconds)
    implements TopologySpec {
  static final String POOLER = "pgbouncer";
  static final String DATABASE = "postgresql";

  /** A user whose password is in a Secret. */
  public record Login(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonPropertyDescription("The user, which is the key in the Secret.") @NotBlank String user,
      @JsonPropertyDescription("The AES key, if the password is encrypted.")
          Optional<AesKeyRef> aesSecret) {

    CredentialRef as(String purpose) {
      return AesKeyRef.credential(purpose, name, user, aesSecret);
    }
  }

  public PgbouncerSyncSpec {
    pgbouncer = List.copyOf(pgbouncer);
  }

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(pgbouncer);
  }

  @Override
  public List<CredentialRef> credentials() {
    return List.of(secret.as(POOLER), postgresSecret.as(DATABASE));
  }

  @Override
  public String serviceType() {
    return "ClusterIP";
  }
}
