package io.upm.plugin.kit.client;

import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeTls;
import io.upm.spi.topology.Nodes;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what the runtime knows about a node's certificate, also on runtimes before SPI 0.1.4. */
public final class KnownTls {
  private KnownTls() {}

  /** Returns {@link Node#tls}, or empty on an older runtime. */
  public static Optional<NodeTls> of(Node node) {
    try {
      return node.tls();
    } catch (NoSuchMethodError olderRuntime) {
      return Optional.empty();
    }
  }

  /** Returns the node's reported and last known CAs, each as DER in base64. */
  public static Set<String> cas(Node node) {
    // A lambda that names NodeTls can't be linked on an older runtime.
    Optional<NodeTls> known = of(node);
    return Stream.of(
            node.fact(NodeTls.CAS_FACT).orElse(""), known.isPresent() ? known.get().cas() : "")
        .flatMap(cas -> Stream.of(cas.split(",", -1)))
        .filter(ca -> !ca.isEmpty())
        .collect(Collectors.toSet());
  }

  /** Whether the node is known to refuse clients without TLS. */
  public static boolean isRequired(Node node) {
    Optional<NodeTls> known = of(node);
    return known.isPresent() && known.get().required();
  }

  /** Returns {@link Nodes#followedNode}, or a node without an agent on an older runtime. */
  public static Node followedNode(Nodes nodes, Endpoint endpoint) {
    try {
      return nodes.followedNode(endpoint);
    } catch (NoSuchMethodError olderRuntime) {
      return new Node(endpoint, false, Optional.empty());
    }
  }
}
