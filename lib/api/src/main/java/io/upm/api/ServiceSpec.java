package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of a Service. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "!has(self.type) || self.type != 'LoadBalancer' || !has(oldSelf.type) || oldSelf.type !="
            + " 'LoadBalancer' || (has(oldSelf.loadBalancerClass) ? oldSelf.loadBalancerClass : '')"
            + " == (has(self.loadBalancerClass) ? self.loadBalancerClass : '')",
    message =
        "loadBalancerClass can't be changed while the type is LoadBalancer: remove the Service, then"
            + " add it with another class")
public record ServiceSpec(
    @JsonPropertyDescription("Type of the Service. Defaults to ClusterIP.") @Nullable Type type,
    @JsonPropertyDescription("Annotations of the Service, for example for a load balancer.")
        Map<String, String> annotations,
    @Size(min = 1, max = 317)
        @JsonPropertyDescription(
            "Load balancer implementation to use. Only with type LoadBalancer, and"
                + " can't be changed while the Service has that type.")
        @Nullable String loadBalancerClass,
    @Size(max = 64)
        @JsonPropertyDescription(
            "Client networks that the load balancer allows, such as 10.0.0.0/8. Only"
                + " with type LoadBalancer.")
        List<String> loadBalancerSourceRanges,
    @JsonPropertyDescription(
            "Whether node ports are allocated for the load balancer. Defaults to true."
                + " Only with type LoadBalancer.")
        @Nullable Boolean allocateLoadBalancerNodePorts,
    @JsonPropertyDescription(
            "Cluster: any node forwards to any unit. Local: a node forwards to its own units"
                + " only, which preserves the client's address. Only with type NodePort or"
                + " LoadBalancer.")
        @Nullable TrafficPolicy externalTrafficPolicy) {

  /** The Service types that can select Pods. */
  public enum Type {
    @JsonProperty("ClusterIP")
    CLUSTER_IP("ClusterIP"),
    @JsonProperty("NodePort")
    NODE_PORT("NodePort"),
    @JsonProperty("LoadBalancer")
    LOAD_BALANCER("LoadBalancer");

    private final String text;

    Type(String text) {
      this.text = text;
    }

    /** Returns the name that Kubernetes uses. */
    public String text() {
      return text;
    }
  }

  /** Which Pods receive external traffic. */
  public enum TrafficPolicy {
    @JsonProperty("Cluster")
    CLUSTER("Cluster"),
    @JsonProperty("Local")
    LOCAL("Local");

    private final String text;

    TrafficPolicy(String text) {
      this.text = text;
    }

    /** Returns the name that Kubernetes uses. */
    public String text() {
      return text;
    }
  }

  public ServiceSpec {
    annotations = Lists.copy(annotations);
    loadBalancerSourceRanges = Lists.copy(loadBalancerSourceRanges);
  }

  public Type typeOrDefault() {
    return type == null ? Type.CLUSTER_IP : type;
  }
}
