package io.upm.plugin.postgresql.replication;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.TopologySpec;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code spec} of a {@code PostgresReplication}. */
public record PostgresReplicationSpec(
    @JsonProperty(defaultValue = "rpl_async")
        @JsonPropertyDescription(
            "rpl_async, or rpl_sync, in which a commit is acknowledged only when"
                + " standbys have it too.")
        @NotBlank
        String mode,
    @JsonPropertyDescription("Secret with the passwords.") @NotNull Users secret,
    @JsonPropertyDescription(
            "Location of the AES key, if the passwords are in the legacy encrypted format.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription("The preferred primary.") @NotNull ListedServer primary,
    @JsonPropertyDescription("The standbys of the primary.") List<Standby> standby,
    @JsonPropertyDescription("The read-write and read-only Services.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        Service service,
    @JsonPropertyDescription("When a standby replaces a failed primary.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        Failover failover,
    @JsonPropertyDescription(
            "Requests the immediate promotion of a server. The request is used once, at"
                + " the epoch that it names. Written by upm promote.")
        Optional<Promotion> promotion)
    implements TopologySpec {

  /** Purpose of the credential that UPM logs in with. */
  public static final String MANAGEMENT = "postgres";

  public PostgresReplicationSpec {
    standby = List.copyOf(standby);
  }

  /** The keys of a Secret. Each key is also the name of the user. */
  public record Users(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonProperty(defaultValue = "postgres")
          @JsonPropertyDescription("Secret key and name of the superuser that manages replication.")
          @NotBlank
          String postgres,
      @JsonProperty(defaultValue = "replication")
          @JsonPropertyDescription("Secret key and name of the user that standbys log in as.")
          @NotBlank
          String replication) {}

  /** A standby of the primary. */
  public record Standby(
      @JsonPropertyDescription("Name of the server. If it is a Unit, the Unit's name.") @NotBlank
          String name,
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port for clients.") @Min(1) @Max(65535) int port,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Whether the server is isolated: it receives no WAL, gets no client"
                  + " traffic, and is never promoted.")
          boolean isolated)
      implements Participant {
    @Override
    public boolean belongs() {
      return !isolated;
    }
  }

  /** How clients reach the servers. */
  public record Service(
      @JsonProperty(defaultValue = "ClusterIP")
          @JsonPropertyDescription("ClusterIP, NodePort or LoadBalancer.")
          @NotBlank
          String type,
      @JsonProperty(defaultValue = "30")
          @JsonPropertyDescription(
              "Maximum replication lag of a standby that serves reads. Above it, the"
                  + " standby is removed from the read-only Service until its lag is at most"
                  + " half of this, unless it is the last one.")
          @Min(1)
          @Max(86_400)
          int maxLagSeconds) {
    static final int DEFAULT_MAX_LAG_SECONDS = 30;
  }

  /** When a standby replaces a failed primary. */
  public record Failover(
      @JsonProperty(defaultValue = "true")
          @JsonPropertyDescription(
              "Whether failover is automatic in mode rpl_sync. It starts only when it is"
                  + " proven that no acknowledged commit is lost and that the old primary can't"
                  + " acknowledge any more.")
          boolean automatic,
      @JsonProperty(defaultValue = "0")
          @JsonPropertyDescription("How long to wait for an unreachable primary before a failover.")
          @Min(0)
          @Max(3600)
          int patienceSeconds,
      @JsonProperty(defaultValue = "1")
          @JsonPropertyDescription(
              "How many standbys must have a commit before it is acknowledged, in mode"
                  + " rpl_sync. If there are fewer standbys, all must have it.")
          @Min(1)
          @Max(16)
          int synchronousStandbys) {
    static final Failover DEFAULT = new Failover(true, 0, 1);
  }

  /** A user's request for a promotion. */
  public record Promotion(
      @JsonPropertyDescription("Name of the server to promote.") @NotBlank String to,
      @JsonPropertyDescription(
              "The status.epoch for which the request is valid. At any other epoch it is"
                  + " ignored.")
          @Min(0)
          long epoch,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Whether acknowledged commits that the server lacks may be lost.")
          boolean acceptDataLoss) {}

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(members());
  }

  @Override
  public List<CredentialRef> credentials() {
    return List.of(AesKeyRef.credential(MANAGEMENT, secret.name(), secret.postgres(), aesSecret));
  }

  @Override
  public String serviceType() {
    return service.type();
  }

  /** Returns all servers, with the preferred primary first. */
  List<Standby> members() {
    var first = new Standby(primary.name(), primary.host(), primary.port(), false);
    return Stream.concat(Stream.of(first), standby.stream()).toList();
  }

  boolean isSynchronous() {
    return mode.equals(PostgresEngine.SYNC);
  }
}
