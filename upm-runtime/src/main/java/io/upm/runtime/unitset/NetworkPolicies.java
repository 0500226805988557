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
import io.upm.runtime.engine.Engine;
import io.upm.spi.engine.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Builds the NetworkPolicy of a set, which limits incoming connections. Has no side effects. */
final class NetworkPolicies {
  private static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";
  private static final int MAX_PORT = 65_535;

  private NetworkPolicies() {}

  static NetworkPolicy of(
      UnitSet set, NetworkPolicySpec spec, Engine engine, String runtimeNamespace) {
    NetworkPolicyPeer namespace =
        new NetworkPolicyPeerBuilder().withNewPodSelector().endPodSelector().build();
    NetworkPolicyPeer cluster =
        new NetworkPolicyPeerBuilder().withNewNamespaceSelector().endNamespaceSelector().build();
    return build(
        set,
        runtimeNamespace,
        List.of(
            rule(
                spec.clients().isEmpty() ? List.of(namespace) : spec.clients(),
                clientPorts(set, engine)),
            rule(
                spec.monitoring().isEmpty() ? List.of(cluster) : spec.monitoring(),
                List.of(Names.PORT_AGENT_HTTP))));
  }

  /**
   * Builds the policy of a set without {@code spec.networkPolicy}. It names the ranges between the
   * internal ports, so that the ports of extra containers and of a service mesh stay open.
   *
   * @param portNumbers the ports that differ from the engine's default, by name
   */
  static NetworkPolicy closingInternalPorts(
      UnitSet set, Engine engine, Map<String, Integer> portNumbers, String runtimeNamespace) {
    var closed = new TreeSet<>(List.of(Names.AGENT_GRPC_PORT, MAX_PORT + 1));
    // The user's own topology object may have members outside the namespace.
    if (set.getSpec().topology() != null) {
      List<String> ofClients = clientPorts(set, engine);
      engine.descriptor().ports().stream()
          .filter(port -> !ofClients.contains(port.name()))
          .forEach(port -> closed.add(portNumbers.getOrDefault(port.name(), port.number())));
    }
    var open = new ArrayList<NetworkPolicyPort>();
    int first = 1;
    for (int port : closed) {
      if (first < port) {
        open.add(new NetworkPolicyPort(port - 1, new IntOrString(first), "TCP"));
      }
      first = port + 1;
    }
    open.add(new NetworkPolicyPort(null, null, "UDP"));
    return build(set, runtimeNamespace, List.of(new NetworkPolicyIngressRule(List.of(), open)));
  }

  /** Whether this is a policy of {@link #closingInternalPorts}. */
  static boolean admitsAllClients(NetworkPolicy policy) {
    return policy.getSpec().getIngress().stream().anyMatch(rule -> rule.getFrom().isEmpty());
  }

  private static List<String> clientPorts(UnitSet set, Engine engine) {
    Set<String> additional =
        set.getSpec().topology() == null
            ? Set.of()
            : engine.additionalClientPorts(set.getSpec().topology().mode());
    return engine.descriptor().ports().stream()
        .filter(port -> port.client() || additional.contains(port.name()))
        .map(Port::name)
        .toList();
  }

  private static NetworkPolicy build(
      UnitSet set, String runtimeNamespace, List<NetworkPolicyIngressRule> ofOthers) {
    String name = set.getMetadata().getName();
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
        .withIngress(rule(List.of(units(), runtime(runtimeNamespace)), List.of()))
        .addAllToIngress(ofOthers)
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
