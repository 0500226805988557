package io.upm.example.replicas;

import module java.base;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.topology.*;
import io.upm.spi.topology.*;
import jakarta.validation.constraints.*;
import jakarta.validation.constraints.Pattern;

/**
 * The {@code spec} of a {@code ReplicaGroup}. {@code upm switchover} sets {@code primary}, and
 * {@code upm promote} sets {@code promotion}.
 */
record ReplicasSpec(
    @JsonPropertyDescription("The primary and its replicas.") @NotEmpty List<ListedServer> members,
    @JsonPropertyDescription("The name of the preferred primary.") @NotBlank String primary,
    @JsonPropertyDescription("Promotes a member even if the primary is unavailable.")
        Optional<Promotion> promotion,
    @JsonProperty(defaultValue = "ClusterIP")
        @JsonPropertyDescription("The type of the Services.")
        @NotNull
        @Pattern(regexp = "ClusterIP|NodePort|LoadBalancer")
        String serviceType)
    implements TopologySpec {
  ReplicasSpec {
    members = List.copyOf(members);
  }

  record Promotion(
      @JsonPropertyDescription("The name of the member to promote.") @NotBlank String to,
      @JsonPropertyDescription("The epoch in which this request is valid.") long epoch,
      @JsonPropertyDescription("Whether writes that the member lacks may be lost.")
          boolean acceptDataLoss) {}

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(members);
  }

  /** The runtime needs no credentials, because only the agents log in. */
  @Override
  public List<CredentialRef> credentials() {
    return List.of();
  }

  List<String> names() {
    return members.stream().map(ListedServer::name).toList();
  }

  String host(String name) {
    return members.stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .map(ListedServer::host)
        .orElse("");
  }
}
