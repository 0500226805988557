package io.upm.plugin.kafka.client;

import io.upm.plugin.kafka.config.PropertiesFile;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The protocol on the controller port and the replication port, which all nodes must share. */
public enum NodeProtocol {
  PLAINTEXT,
  TLS;

  /** The health fact of a node that uses TLS on these ports: the digest of its public key. */
  public static final String KEY_FACT = "nodeTlsKey";

  private static final String PROPERTY = "protocol";

  /** The protocol that a node was last started with; empty if that wasn't recorded. */
  public static Optional<NodeProtocol> recorded(Instance instance) {
    return Optional.ofNullable(PropertiesFile.read(file(instance)).get(PROPERTY))
        .map(NodeProtocol::valueOf);
  }

  /** The protocol of the local server. */
  public static NodeProtocol current(Instance instance) {
    return recorded(instance).orElse(PLAINTEXT);
  }

  /** Writes only on a change, so that a node with a full volume still gets as far as Kafka. */
  public void record(Instance instance) {
    if (!recorded(instance).equals(Optional.of(this))) {
      PropertiesFile.write(file(instance), Map.of(PROPERTY, name()));
    }
  }

  /** How an agent connects to nodes that use this protocol. */
  public Transport transport(Instance instance) {
    return this == PLAINTEXT ? Transport.PLAINTEXT : Transport.tlsOf(instance);
  }

  private static Path file(Instance instance) {
    return instance.layout().data().resolve("kafka").resolve("node-protocol.properties");
  }
}
