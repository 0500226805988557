package io.upm.plugin.redis.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.redis.replication.RedisReplicationSpec.SecretRef;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.TopologySpec;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The {@code spec} of a {@code RedisCluster}. */
public record RedisClusterSpec(
    @JsonPropertyDescription("Secret with the password.") @NotNull SecretRef secret,
    @JsonPropertyDescription(
            "Location of the AES key, if the password is in the legacy encrypted format.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription(
            "Servers of each shard, by shard name. At least 3 shards are required. The"
                + " first server of a new shard becomes its master, and the others become"
                + " replicas. An added shard gets slots from all others.")
        @NotEmpty
        Map<String, List<Member>> members,
    @JsonPropertyDescription(
            "Servers to remove. Their slots are migrated to the other masters, and then"
                + " the cluster forgets them.")
        List<Member> leaving,
    @JsonPropertyDescription("The read-write and read-only Services.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        ClientServices service,
    @JsonPropertyDescription(
            "Requests a rebalance of the slots. The status shows a proposal, and no"
                + " slot moves until you approve it.")
        Optional<Rebalance> rebalance)
    implements TopologySpec {

  public RedisClusterSpec {
    var sorted = new TreeMap<String, List<Member>>();
    members.forEach((shard, servers) -> sorted.put(shard, List.copyOf(servers)));
    members = Collections.unmodifiableSortedMap(sorted);
    leaving = List.copyOf(leaving);
  }

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(shardMembers());
  }

  @Override
  public List<CredentialRef> credentials() {
    return secret.credentials(aesSecret);
  }

  @Override
  public String serviceType() {
    return service.type();
  }

  /** A server of the cluster. */
  public record Member(
      @JsonPropertyDescription("Name of the server. For a Unit, use the Unit's name.") @NotBlank
          String name,
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port for clients.") @Min(1) @Max(65535) int port,
      @JsonPropertyDescription(
              "DNS name or IPv4 address that the cluster announces to clients, if it"
                  + " differs from host.")
          Optional<String> announceHost,
      @JsonPropertyDescription(
              "Port announced to clients, if it differs from port. The other servers then"
                  + " connect to this port of relay.")
          Optional<Integer> announcePort,
      @JsonPropertyDescription("Port announced to clients that use TLS.")
          Optional<Integer> announceTlsPort,
      @JsonPropertyDescription(
              "IP address at which the other servers reach this server's announcePort and"
                  + " its cluster bus port.")
          Optional<String> relay)
      implements Participant {
    /** Creates a member without an external address. */
    Member(String name, String host, int port) {
      this(
          name, host, port, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }
  }

  /** A request to rebalance the slots. */
  public record Rebalance(
      @JsonProperty(defaultValue = SLOTS)
          @JsonPropertyDescription("What to balance across the shards: slots or memory.")
          @NotBlank
          String by,
      @JsonPropertyDescription("Name of the proposal in the status that you approve.")
          Optional<String> approved) {
    static final String SLOTS = "slots";
    static final String MEMORY = "memory";
  }

  /**
   * A server and its shard.
   *
   * @param shard the shard's name; empty for a server that is being removed
   */
  record ShardMember(Optional<String> shard, Member member) implements Participant {
    @Override
    public String name() {
      return member.name();
    }

    @Override
    public String host() {
      return member.host();
    }

    @Override
    public int port() {
      return member.port();
    }

    @Override
    public boolean belongs() {
      return shard.isPresent();
    }
  }

  /** All servers, with those that are being removed last. */
  List<ShardMember> shardMembers() {
    var shardMembers = new ArrayList<ShardMember>();
    members.forEach((shard, servers) ->
        servers.forEach(member -> shardMembers.add(new ShardMember(Optional.of(shard), member))));
    leaving.forEach(member -> shardMembers.add(new ShardMember(Optional.empty(), member)));
    return shardMembers;
  }
}
