package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.upm.api.Names;
import io.upm.api.NetworkPolicySpec;
import io.upm.api.Owners;
import io.upm.api.UnitSet;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.Port;
import java.util.List;

/** Builds the NetworkPolicy of a set, which limits incoming connections. Has no side effects. */
final class NetworkPolicies {
  private static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";

  private NetworkPolicies() {}

  static NetworkPolicy of(
      UnitSet set, NetworkPolicySpec spec, EngineDescriptor engine, String runtimeNamespace) {
    String name = set.getMetadata().getName();
    NetworkPolicyPeer namespace =
        new NetworkPolicyPeerBuilder().withNewPodSelector().endPodSelector().build();
    NetworkPolicyPeer cluster =
        new NetworkPolicyPeerBuilder().withNewNamespaceSelector().endNamespaceSelector().build();
    return new NetworkPolicyBuilder()
        .withNewMetadata()
        .withName(Names.networkPolicy(name))
        .withNamespace(set.getMetadata().getNamespace())
        .addToLabels(Names.LABEL_SET, name)
        .withOwnerReferences(Owners.controller(set))
        .endMetadata()
        .withNewSpec()
        .withNewPodSelector()
        .addToMatchLabels(Names.LABEL_SET, name)
        .endPodSelector()
        .withPolicyTypes("Ingress")
        .withIngress(
            rule(List.of(units(), runtime(runtimeNamespace)), List.of()),
            rule(
                spec.clients().isEmpty() ? List.of(namespace) : spec.clients(),
                engine.ports().stream().filter(Port::client).map(Port::name).toList()),
            rule(
                spec.monitoring().isEmpty() ? List.of(cluster) : spec.monitoring(),
                List.of(Names.PORT_AGENT_HTTP)))
        .endSpec()
        .build();
  }

  /**
   * The units of other sets are included, because proxies, Sentinels and the sets of one cluster
   * connect too.
   */
  private static NetworkPolicyPeer units() {
    return new NetworkPolicyPeerBuilder()
        .withNewPodSelector()
        .addNewMatchExpression()
        .withKey(Names.LABEL_UNIT)
        .withOperator("Exists")
        .endMatchExpression()
        .endPodSelector()
        .build();
  }

  private static NetworkPolicyPeer runtime(String namespace) {
    return new NetworkPolicyPeerBuilder()
        .withNewNamespaceSelector()
        .addToMatchLabels(NAMESPACE_NAME, namespace)
        .endNamespaceSelector()
        .withNewPodSelector()
        .addToMatchLabels(Names.RUNTIME_LABEL, Names.RUNTIME_NAME)
        .endPodSelector()
        .build();
  }

  /**
   * @param ports the names of container ports; empty for all ports
   */
  private static NetworkPolicyIngressRule rule(List<NetworkPolicyPeer> peers, List<String> ports) {
    return new NetworkPolicyIngressRule(
        peers,
        ports.stream()
            .map(port -> new NetworkPolicyPort(null, new IntOrString(port), "TCP"))
            .toList());
  }
}
