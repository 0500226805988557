package io.upm.plugin.redis.replication;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.redis.RedisEngine;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.TopologySpec;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The {@code spec} of a {@code RedisReplication}. */
public record RedisReplicationSpec(
    @JsonPropertyDescription("Secret with the password.") @NotNull SecretRef secret,
    @JsonPropertyDescription(
            "Location of the AES key, if the password is in the legacy encrypted format.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription("The preferred source.") @NotNull Source source,
    @JsonPropertyDescription("Replicas of the source.") List<Replica> replica,
    @JsonPropertyDescription("The read-write and read-only Services.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        ClientServices service,
    @JsonPropertyDescription(
            "Names of Sentinels that are responsible for failover. UPM configures those"
                + " that are Units of type redis-sentinel. With any others, it only observes"
                + " and changes nothing.")
        List<String> sentinel,
    @JsonPropertyDescription(
            "Runs a Sentinel in each server's Pod. The Sentinels perform failovers; UPM"
                + " configures them and adopts the source that they promote.")
        Optional<Monitor> monitor)
    implements TopologySpec {

  public RedisReplicationSpec {
    replica = List.copyOf(replica);
    sentinel = List.copyOf(sentinel);
  }

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(members());
  }

  @Override
  public List<CredentialRef> credentials() {
    return secret.credentials(aesSecret);
  }

  @Override
  public String serviceType() {
    return service.type();
  }

  /** A key of a Secret. The key is also the user name. */
  public record SecretRef(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonProperty(defaultValue = "redis")
          @JsonPropertyDescription(
              "Key in the Secret, and name of the user that manages replication. If a"
                  + " server has no such user, UPM logs in with the password alone.")
          @NotBlank
          String redis) {
    /** Returns the reference to a UnitSet's Secret. */
    public static SecretRef of(SetView set) {
      return new SecretRef(
          set.secret(),
          set.users().getOrDefault(RedisEngine.ADMIN.purpose(), RedisEngine.ADMIN.defaultUser()));
    }

    public List<CredentialRef> credentials(Optional<AesKeyRef> aesSecret) {
      return List.of(AesKeyRef.credential(RedisLogins.MANAGEMENT, name, redis, aesSecret));
    }
  }

  /** The server that accepts writes. */
  public record Source(
      @JsonPropertyDescription("Name of the server. For a Unit, use the Unit's name.") @NotBlank
          String name,
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port for clients.") @Min(1) @Max(65535) int port,
      @JsonPropertyDescription("Host at which replicas connect to it. Defaults to host.")
          Optional<String> announceHost,
      @JsonPropertyDescription("Port at which replicas connect to it. Defaults to port.")
          Optional<Integer> announcePort,
      @JsonPropertyDescription("Port of announceHost that leads to its TLS port. Defaults to that.")
          Optional<Integer> announceTlsPort) {}

  /** A server that replicates from the source. */
  public record Replica(
      @JsonPropertyDescription("Name of the server. For a Unit, use the Unit's name.") @NotBlank
          String name,
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port for clients.") @Min(1) @Max(65535) int port,
      @JsonPropertyDescription(
              "Host at which replicas connect to it when it is the source. Defaults to host.")
          Optional<String> announceHost,
      @JsonPropertyDescription(
              "Port at which replicas connect to it when it is the source. Defaults to port.")
          Optional<Integer> announcePort,
      @JsonPropertyDescription("Port of announceHost that leads to its TLS port. Defaults to that.")
          Optional<Integer> announceTlsPort,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Isolates the server: it stays read-only, doesn't replicate, and gets no"
                  + " client traffic.")
          boolean isolated,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Declares the server permanently lost. A failover no longer waits for it,"
                  + " and writes that only it has are lost. Requires isolated.")
          boolean lost,
      @JsonPropertyDescription(
              "Set by UPM when it isolates the server for a scale-in. Reverting the scale-in ends"
                  + " the isolation.")
          Optional<Boolean> scalingIn) {
    boolean isIsolatedByUser() {
      return isolated && (lost || !scalingIn.orElse(false));
    }
  }

  /** The settings of Sentinels that run in the servers' Pods. */
  public record Monitor(
      @JsonPropertyDescription("Master name that clients ask the Sentinels for.") @NotBlank
          String name,
      @JsonProperty(defaultValue = "26379")
          @JsonPropertyDescription("Port of the Sentinels.")
          @Min(1)
          @Max(65535)
          int port,
      @JsonProperty(defaultValue = "3000")
          @JsonPropertyDescription(
              "Milliseconds without a reply from the source after which a Sentinel"
                  + " considers it down.")
          @Min(500)
          @Max(600_000)
          int downAfterMilliseconds) {}

  /**
   * The source or a replica.
   *
   * @param host the host at which UPM connects to it
   * @param at the address at which replicas connect to it
   * @param lost whether the user accepts losing writes that only this server has
   */
  public record Member(
      String name,
      String host,
      int port,
      Address at,
      Optional<Integer> announceTlsPort,
      boolean isolated,
      boolean lost)
      implements Participant {
    @Override
    public boolean belongs() {
      return !isolated;
    }

    /** Whether its TLS port can be reached at the host that it announces. */
    public boolean announcesTls() {
      return announceTlsPort.isPresent() || at.port() == port;
    }
  }

  /** All servers, the preferred source first. */
  List<Member> members() {
    var members = new ArrayList<Member>();
    Address at =
        new Address(
            source.announceHost().orElse(source.host()),
            source.announcePort().orElse(source.port()));
    members.add(
        new Member(
            source.name(),
            source.host(),
            source.port(),
            at,
            source.announceTlsPort(),
            false,
            false));
    for (Replica one : replica) {
      Address there =
          new Address(one.announceHost().orElse(one.host()), one.announcePort().orElse(one.port()));
      members.add(
          new Member(
              one.name(),
              one.host(),
              one.port(),
              there,
              one.announceTlsPort(),
              one.isolated(),
              one.lost()));
    }
    return members;
  }
}
