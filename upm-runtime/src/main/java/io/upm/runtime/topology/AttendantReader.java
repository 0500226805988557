package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Names;
import io.upm.host.document.InstanceDocument;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.runtime.unit.UnitDocuments;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Attendant;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import java.util.Optional;

/**
 * Reads auxiliary units (attendants) from their instance documents. These are the Units that a
 * topology uses in addition to its own nodes.
 */
final class AttendantReader {
  private final KubernetesClient client;
  private final EngineRegistry engines;

  AttendantReader(KubernetesClient client, EngineRegistry engines) {
    this.client = client;
    this.engines = engines;
  }

  /**
   * Returns empty if the Unit has no instance document.
   *
   * @throws PluginException if the document can't be read, which must not be mistaken for a deleted
   *     Unit
   */
  Optional<Node> find(ObjectKey topology, String unit, Optional<Health> health) {
    return readDocument(topology.namespace(), unit)
        .map(document ->
            new Node(
                new Endpoint(unit, document.identity().host(), clientPort(document)),
                true,
                health,
                Optional.of(
                    new Attendant(
                        topology.name(),
                        document.engine(),
                        document.settings(),
                        document.parameters()))));
  }

  /**
   * Falls back to the lowest port. A Unit keeps running after its plugin is removed, and only the
   * plugin knows which port is for clients.
   */
  private int clientPort(InstanceDocument document) {
    return engines
        .find(document.engine())
        .map(engine -> document.ports().get(engine.descriptor().clientPort().name()))
        .or(() -> document.ports().values().stream().min(Integer::compare))
        .orElse(0);
  }

  private Optional<InstanceDocument> readDocument(String namespace, String unit) {
    String name = Names.instanceConfigMap(unit);
    try {
      return Optional.ofNullable(client.configMaps().inNamespace(namespace).withName(name).get())
          .map(ConfigMap::getData)
          .flatMap(UnitDocuments::read);
    } catch (KubernetesClientException e) {
      throw PluginException.retryable(
          "ConfigMap %s/%s can't be read: %s".formatted(namespace, name, e.getMessage()), e);
    }
  }
}
