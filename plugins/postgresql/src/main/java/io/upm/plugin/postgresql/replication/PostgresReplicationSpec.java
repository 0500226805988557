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
            "rpl_async; or rpl_sync, in which a commit is acknowledged when standbys have it too.")
        @NotBlank
        String mode,
    @JsonPropertyDescription("Secret with the passwords.") @NotNull Users secret,
    @JsonPropertyDescription(
            "Where the AES key lies, when the passwords are in the old encrypted format.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription("The preferred primary.") @NotNull ListedServer primary,
    @JsonPropertyDescription("Servers that follow the primary.") List<Standby> standby,
    @JsonPropertyDescription("The read-write and read-only Services.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        Service service,
    @JsonPropertyDescription("When another server takes over from a primary that is lost.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        Failover failover,
    @JsonPropertyDescription(
            "Has a server take over at once; counts once, at the epoch that it names. Written by upm promote.")
        Optional<Promotion> promotion)
    implements TopologySpec {

  /** Purpose of the credential that UPM logs in with. */
  public static final String MANAGEMENT = "postgres";

  public PostgresReplicationSpec {
    standby = List.copyOf(standby);
  }

  /** Keys of a Secret; each is also the name of the user. */
  public record Users(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonProperty(defaultValue = "postgres")
          @JsonPropertyDescription("Key, and superuser, that replication is managed with.")
          @NotBlank
          String postgres,
      @JsonProperty(defaultValue = "replication")
          @JsonPropertyDescription("Key, and user, that standbys log in with.")
          @NotBlank
          String replication) {}

  /** A server that follows the primary. */
  public record Standby(
      @JsonPropertyDescription("Name, that of the Unit where there is one.") @NotBlank String name,
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port for clients.") @Min(1) @Max(65535) int port,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Taken out: it receives nothing, is not served to clients, and is never chosen.")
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
              "How far a standby may be behind and serve reads. Beyond that the read-only Service"
                  + " leaves it out until it is at most half as far behind, unless it is the last.")
          @Min(1)
          @Max(86_400)
          int maxLagSeconds) {
    static final int USUAL_LAG = 30;
  }

  /** When another server takes over from a primary that is lost. */
  public record Failover(
      @JsonProperty(defaultValue = "true")
          @JsonPropertyDescription(
              "Whether one does by itself, in mode rpl_sync, once it is proven that nothing"
                  + " acknowledged is lost and the old primary can acknowledge no more.")
          boolean automatic,
      @JsonProperty(defaultValue = "0")
          @JsonPropertyDescription("How long a primary that nobody hears may take to come back.")
          @Min(0)
          @Max(3600)
          int patienceSeconds,
      @JsonProperty(defaultValue = "1")
          @JsonPropertyDescription(
              "How many standbys must have a commit before it is acknowledged, in mode rpl_sync; all, if there are fewer.")
          @Min(1)
          @Max(16)
          int synchronousStandbys) {
    static final Failover USUAL = new Failover(true, 0, 1);
  }

  /** A promotion that a user demands. */
  public record Promotion(
      @JsonPropertyDescription("Name of the server that takes over.") @NotBlank String to,
      @JsonPropertyDescription("status.epoch at which this is meant; at any other it is nothing.")
          @Min(0)
          long epoch,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Whether commits may be lost that were acknowledged and that the server lacks.")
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

  /** All servers, the preferred primary first. */
  List<Standby> members() {
    var first = new Standby(primary.name(), primary.host(), primary.port(), false);
    return Stream.concat(Stream.of(first), standby.stream()).toList();
  }

  boolean isSynchronous() {
    return mode.equals(PostgresEngine.SYNC);
  }
}
