package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;

/** Which Pods and networks may connect to a set's Pods, in addition to UPM itself. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record NetworkPolicySpec(
    @Size(max = 32)
        @JsonPropertyDescription(
            "Who may connect to the engine's client ports, as in a NetworkPolicy's ingress rule. Defaults to all Pods of the set's namespace.")
        List<NetworkPolicyPeer> clients,
    @Size(max = 32)
        @JsonPropertyDescription("Who may read the metrics. Defaults to all Pods of the cluster.")
        List<NetworkPolicyPeer> monitoring) {
  public NetworkPolicySpec {
    clients = Lists.copy(clients);
    monitoring = Lists.copy(monitoring);
  }
}
