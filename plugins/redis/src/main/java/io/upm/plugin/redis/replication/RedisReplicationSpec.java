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

/** {@code spec} of a {@code RedisReplication}. */
public record RedisReplicationSpec(
    @JsonPropertyDescription("Secret with the password.") @NotNull SecretRef secret,
    @JsonPropertyDescription(
            "Where the AES key lies, when the password is in the old encrypted format.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription("The preferred source.") @NotNull Source source,
    @JsonPropertyDescription("Servers that follow the source.") List<Replica> replica,
    @JsonPropertyDescription("The read-write and read-only Services.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        ClientServices service,
    @JsonPropertyDescription(
            "Names of Sentinels, which then decide who is the source. UPM sets up those that are"
                + " units of type redis-sentinel. With others it only observes, and changes nothing.")
        List<String> sentinel,
    @JsonPropertyDescription(
            "A Sentinel beside each server: they decide who takes over from a source that failed."
                + " UPM sets them up, and follows them.")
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

  /** A key of a Secret, which is also the name of the user. */
  public record SecretRef(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonProperty(defaultValue = "redis")
          @JsonPropertyDescription(
              "Key, and user, that replication is managed with. A server that knows no such user is"
                  + " given the password alone.")
          @NotBlank
          String redis) {
    /** That of a UnitSet. */
    public static SecretRef of(SetView set) {
      return new SecretRef(
          set.secret(),
          set.users().getOrDefault(RedisEngine.ADMIN.purpose(), RedisEngine.ADMIN.defaultUser()));
    }

    public List<CredentialRef> credentials(Optional<AesKeyRef> aesSecret) {
      return List.of(AesKeyRef.credential(RedisLogins.MANAGEMENT, name, redis, aesSecret));
    }
  }

  /** The server that takes writes. */
  public record Source(
      @JsonPropertyDescription("Name, that of the Unit where there is one.") @NotBlank String name,
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port for clients.") @Min(1) @Max(65535) int port,
      @JsonPropertyDescription("Where replicas reach it, if that isn't host.")
          Optional<String> announceHost,
      @JsonPropertyDescription("Port at which replicas reach it, if that isn't port.")
          Optional<Integer> announcePort) {}

  /** A server that follows the source. */
  public record Replica(
      @JsonPropertyDescription("Name, that of the Unit where there is one.") @NotBlank String name,
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port for clients.") @Min(1) @Max(65535) int port,
      @JsonPropertyDescription("Where replicas reach it as a source, if that isn't host.")
          Optional<String> announceHost,
      @JsonPropertyDescription("Port at which they do, if that isn't port.")
          Optional<Integer> announcePort,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Taken out: kept read-only, replication stopped, not served to clients.")
          boolean isolated,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Gone for good: writes that only it has don't count, so that others need not wait for"
                  + " it. Only together with isolated.")
          boolean lost,
      @JsonPropertyDescription(
              "Set by UPM when it isolates the server for a scale-in. Reverting the scale-in ends"
                  + " the isolation.")
          Optional<Boolean> scalingIn) {
    boolean isIsolatedByUser() {
      return isolated && (lost || !scalingIn.orElse(false));
    }
  }

  /** Sentinels beside the servers. */
  public record Monitor(
      @JsonPropertyDescription("What clients ask the Sentinels for.") @NotBlank String name,
      @JsonProperty(defaultValue = "26379")
          @JsonPropertyDescription("Port of the Sentinels.")
          @Min(1)
          @Max(65535)
          int port,
      @JsonProperty(defaultValue = "3000")
          @JsonPropertyDescription(
              "Milliseconds without an answer of the source until a Sentinel takes it for lost.")
          @Min(500)
          @Max(600_000)
          int downAfterMilliseconds) {}

  /**
   * A server, whichever of the two it is.
   *
   * @param host where UPM reaches it
   * @param at where replicas reach it
   * @param lost whether what only it has doesn't count
   */
  record Member(String name, String host, int port, Address at, boolean isolated, boolean lost)
      implements Participant {
    @Override
    public boolean belongs() {
      return !isolated;
    }
  }

  /** All servers, the preferred source first. */
  List<Member> members() {
    var members = new ArrayList<Member>();
    Address at =
        new Address(
            source.announceHost().orElse(source.host()),
            source.announcePort().orElse(source.port()));
    members.add(new Member(source.name(), source.host(), source.port(), at, false, false));
    for (Replica one : replica) {
      Address there =
          new Address(one.announceHost().orElse(one.host()), one.announcePort().orElse(one.port()));
      members.add(
          new Member(one.name(), one.host(), one.port(), there, one.isolated(), one.lost()));
    }
    return members;
  }
}
