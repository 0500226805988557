package io.upm.plugin.zookeeper.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.TopologySpec;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@code spec} of a {@code ZookeeperEnsemble}. */
public record EnsembleSpec(
    @JsonPropertyDescription("Secret with the administrator's password.") @NotNull Login secret,
    @JsonPropertyDescription(
            "Location of the AES key, if the password is in the legacy encrypted format.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription("Voting members. Each is a Unit in mode ensemble.") @NotEmpty
        List<ListedServer> members,
    @JsonPropertyDescription(
            "Members that are being removed. Each is kept until it is no longer a voter.")
        List<ListedServer> leaving,
    @JsonPropertyDescription(
            "Member that must not be the leader, because it is about to be restarted.")
        Optional<String> yielding,
    @JsonPropertyDescription("The Services.") @JsonProperty(defaultValue = "{}") @NotNull
        ClientServices service)
    implements TopologySpec {
  public EnsembleSpec {
    members = List.copyOf(members);
    leaving = List.copyOf(leaving);
  }

  /** The credentials that the topology logs in with. */
  public record Login(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonPropertyDescription(
              "Name of the administrator, which is also the key of its password in the Secret.")
          @NotBlank
          String admin) {}

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(all());
  }

  @Override
  public List<CredentialRef> credentials() {
    return List.of(
        AesKeyRef.credential(
            ZookeeperEngine.ADMIN.purpose(), secret.name(), secret.admin(), aesSecret));
  }

  @Override
  public String serviceType() {
    return service.type();
  }

  List<ListedServer> all() {
    return Stream.concat(members.stream(), leaving.stream()).toList();
  }

  /** The server id: the Unit's ordinal plus one, as the agent computes it. */
  static int idOf(ListedServer server) {
    return Integer.parseInt(server.name().substring(server.name().lastIndexOf('-') + 1)) + 1;
  }

  static Membership singleMembership(ListedServer server) {
    return Membership.of(idOf(server), server.host(), server.port());
  }
}
