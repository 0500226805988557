package io.upm.plugin.mysql.group;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Promotion;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.SecretRef;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Service;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.TopologySpec;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@code spec} of a {@code MysqlGroupReplication}. */
public record MysqlGroupReplicationSpec(
    @JsonPropertyDescription("Secret with the passwords.") @NotNull SecretRef secret,
    @JsonPropertyDescription(
            "Reference to the AES key, if the passwords are in the legacy encrypted format.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription("Members of the group: an odd number, at most 9.") @NotEmpty
        List<Member> member,
    @JsonPropertyDescription(
            "Name of the preferred primary. Defaults to the first member. Changing it"
                + " starts a switchover to that member. There is no failback to it after a"
                + " failover.")
        Optional<String> primary,
    @JsonPropertyDescription(
            "Name of a member that must not be the primary, for example before a"
                + " restart. If it is, UPM switches over.")
        Optional<String> relieve,
    @JsonPropertyDescription(
            "Requests that a member becomes the primary. It is used once, at the given"
                + " epoch. If the group has no majority and acceptDataLoss is true, the group"
                + " continues with that member's data. Written by upm switchover and upm"
                + " promote.")
        Optional<Promotion> promotion,
    @JsonPropertyDescription("The read-write and read-only Services.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        Service service)
    implements TopologySpec {

  public MysqlGroupReplicationSpec {
    member = List.copyOf(member);
  }

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(member);
  }

  @Override
  public List<CredentialRef> credentials() {
    return secret.credentials(aesSecret);
  }

  @Override
  public String serviceType() {
    return service.type();
  }

  /** A member of the group. */
  public record Member(
      @JsonPropertyDescription("Name of the server. For a Unit, the Unit's name.") @NotBlank
          String name,
      @JsonPropertyDescription("DNS name or address; the server's report_host.") @NotBlank
          String host,
      @JsonPropertyDescription("Port of the classic protocol.") @Min(1) @Max(65535) int port)
      implements Participant {}

  /**
   * Returns the members that can take over from one: the preferred primary, then the spec's order.
   */
  List<String> successors(String from) {
    return Stream.concat(Stream.of(preferredPrimary()), member.stream().map(Member::name))
        .distinct()
        .filter(name -> !name.equals(from))
        .toList();
  }

  MysqlGroupReplicationSpec withPreferredPrimary(String name) {
    return new MysqlGroupReplicationSpec(
        secret, aesSecret, member, Optional.of(name), relieve, promotion, service);
  }

  String preferredPrimary() {
    return primary.orElseGet(() -> member.getFirst().name());
  }
}
