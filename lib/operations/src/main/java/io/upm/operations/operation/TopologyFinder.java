package io.upm.operations.operation;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.FailoverRecord;
import io.upm.operations.Fields;
import io.upm.operations.InstalledKinds;
import io.upm.operations.ViewException;
import io.upm.operations.status.ServiceRows;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the topology objects of a namespace, of any kind that a plugin installed. */
public final class TopologyFinder {
  private final KubernetesClient client;
  private final String namespace;

  /** A topology object, with the kind that is needed to read it again. */
  public record Found(ResourceDefinitionContext kind, GenericKubernetesResource object) {
    public String displayName() {
      return kind.getKind() + " " + object.getMetadata().getName();
    }
  }

  public TopologyFinder(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /**
   * Finds the topology with this name, which is also the name of its UnitSet.
   *
   * @throws ViewException if there is none
   */
  public Found findByName(String name) {
    return findIfPresent(name)
        .orElseThrow(() -> ViewException.notFound("topology", name, namespace));
  }

  public Optional<Found> findIfPresent(String name) {
    return find(object -> object.getMetadata().getName().equals(name));
  }

  /**
   * Finds the topology whose spec lists a node.
   *
   * @throws ViewException if there is none
   */
  public Found findByNode(String node) {
    return find(object -> TopologyEdit.hasNode(object, node))
        .orElseThrow(() -> ViewException.notFound("topology with unit", node, namespace));
  }

  /** If several match, prefers the one that has a primary, because the others only follow it. */
  private Optional<Found> find(Predicate<GenericKubernetesResource> filter) {
    var found = new ArrayList<Found>();
    for (ResourceDefinitionContext kind : new InstalledKinds(client).topologies().values()) {
      client.genericKubernetesResources(kind).inNamespace(namespace).list().getItems().stream()
          .filter(filter)
          .map(object -> new Found(kind, object))
          .forEach(found::add);
    }
    return found.stream()
        .min(
            Comparator.comparing(
                one -> Fields.text(Fields.at(one.object(), "status", "source")).isEmpty()));
  }

  /** Reads the topology's current state. */
  public Found refresh(Found known) {
    GenericKubernetesResource now = resource(known).get();
    if (now == null) {
      throw ViewException.notFound(
          known.kind().getKind(), known.object().getMetadata().getName(), namespace);
    }
    return new Found(known.kind(), now);
  }

  /** Returns the topology with the current endpoints of its Services. */
  public TopologyProgress progress(Found topology) {
    return new TopologyProgress(
        topology.object(),
        endpoints(topology, "readwriteService"),
        endpoints(topology, "readonlyService"));
  }

  /**
   * Returns no endpoints if the user may not read EndpointSlices. Only the topology's status is
   * used then.
   */
  private List<String> endpoints(Found topology, String statusField) {
    String service = Fields.text(Fields.at(topology.object(), "status", statusField));
    if (service.isEmpty()) {
      return List.of();
    }
    try {
      var slices = client.discovery().v1().endpointSlices().inNamespace(namespace);
      return ServiceRows.endpoints(
          slices.withLabel(ServiceRows.SERVICE_NAME, service).list().getItems(), service);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return List.of();
    }
  }

  /** Returns the topology's FailoverRecords, newest first. */
  public List<FailoverRecord> records(Found topology) {
    if (!new InstalledKinds(client).all().containsKey(HasMetadata.getKind(FailoverRecord.class))) {
      return List.of();
    }
    return client.resources(FailoverRecord.class).inNamespace(namespace).list().getItems().stream()
        .filter(record -> record.getSpec().kind().equals(topology.kind().getKind()))
        .filter(
            record -> record.getSpec().topology().equals(topology.object().getMetadata().getName()))
        .sorted(
            Comparator.comparing(
                (FailoverRecord record) -> record.getSpec().epoch(), Comparator.reverseOrder()))
        .toList();
  }

  private Resource<GenericKubernetesResource> resource(Found topology) {
    return client
        .genericKubernetesResources(topology.kind())
        .inNamespace(namespace)
        .withName(topology.object().getMetadata().getName());
  }
}
