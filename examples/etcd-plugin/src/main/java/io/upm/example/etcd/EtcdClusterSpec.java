package io.upm.example.etcd;

import module java.base;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.topology.*;
import io.upm.spi.topology.*;
import jakarta.validation.constraints.*;
import jakarta.validation.constraints.Pattern;

/** The {@code spec} of an {@code EtcdCluster}. */
record EtcdClusterSpec(
    @JsonPropertyDescription("The members of the cluster.") @NotEmpty List<ListedServer> members,
    @JsonPropertyDescription("A member that must hand over leadership before it is restarted.")
        Optional<String> yielding,
    @JsonProperty(defaultValue = "ClusterIP")
        @JsonPropertyDescription("The type of the Services.")
        @NotNull
        @Pattern(regexp = "ClusterIP|NodePort|LoadBalancer")
        String serviceType)
    implements TopologySpec {
  EtcdClusterSpec {
    members = List.copyOf(members);
  }

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(members);
  }

  @Override
  public List<CredentialRef> credentials() {
    return List.of();
  }
}
