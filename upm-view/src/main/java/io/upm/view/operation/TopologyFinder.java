package io.upm.view.operation;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.FailoverRecord;
import io.upm.view.Fields;
import io.upm.view.Kinds;
import io.upm.view.ViewException;
import io.upm.view.status.ServiceRows;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds and changes topology objects of a namespace, of whatever kind a plugin brought. */
public final class TopologyFinder {
  private final KubernetesClient client;
  private final String namespace;

  /** A topology object, and the kind to ask for it again. */
  public record Found(ResourceDefinitionContext kind, GenericKubernetesResource object) {
    public String about() {
      return kind.getKind() + " " + object.getMetadata().getName();
    }
  }

  public TopologyFinder(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /**
   * The topology of that name, which is also that of the UnitSet that it was made for.
   *
   * @throws ViewException when there is none
   */
  public Found named(String name) {
    return find(object -> object.getMetadata().getName().equals(name))
        .orElseThrow(() -> ViewException.notFound("topology", name, namespace));
  }

  /**
   * The topology whose spec names a node.
   *
   * @throws ViewException when there is none
   */
  public Found with(String node) {
    return find(object -> TopologyEdit.names(object, node))
        .orElseThrow(() -> ViewException.notFound("topology with a unit", node, namespace));
  }

  /** Of several, the one in which a node takes writes: others only follow what that one says. */
  private Optional<Found> find(Predicate<GenericKubernetesResource> wanted) {
    var found = new ArrayList<Found>();
    for (ResourceDefinitionContext kind : new Kinds(client).topologies().values()) {
      client.genericKubernetesResources(kind).inNamespace(namespace).list().getItems().stream()
          .filter(wanted)
          .map(object -> new Found(kind, object))
          .forEach(found::add);
    }
    return found.stream()
        .min(
            Comparator.comparing(
                one -> Fields.text(Fields.at(one.object(), "status", "source")).isEmpty()));
  }

  /** The same as it is now. */
  public Found again(Found known) {
    GenericKubernetesResource now = resource(known).get();
    if (now == null) {
      throw ViewException.notFound(
          known.kind().getKind(), known.object().getMetadata().getName(), namespace);
    }
    return new Found(known.kind(), now);
  }

  /** The topology, with the endpoints that its Services have now. */
  public TopologyProgress progress(Found topology) {
    return new TopologyProgress(
        topology.object(),
        endpoints(topology, "readwriteService"),
        endpoints(topology, "readonlyService"));
  }

  /** None if the user may not read EndpointSlices: then only the topology's status counts. */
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

  /** Its records, the newest first. */
  public List<FailoverRecord> records(Found topology) {
    if (!new Kinds(client).all().containsKey(HasMetadata.getKind(FailoverRecord.class))) {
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

  /**
   * Makes a change that was reckoned from what was read; refused when that isn't so any more.
   *
   * @throws ViewException when its kind has no such field
   */
  public void change(Found topology, TopologyEdit edit) {
    try {
      resource(topology)
          .patch(
              new PatchContext.Builder()
                  .withPatchType(PatchType.JSON)
                  .withFieldManager(Patches.FIELD_MANAGER)
                  .withFieldValidation("Strict")
                  .build(),
              edit.patch().toString());
    } catch (KubernetesClientException e) {
      if (String.valueOf(e.getMessage()).contains("unknown field")) {
        throw new ViewException(
            ViewException.Kind.REFUSED,
            "a %s can't be told to %s".formatted(topology.kind().getKind(), edit.purpose()));
      }
      throw e;
    }
  }

  private Resource<GenericKubernetesResource> resource(Found topology) {
    return client
        .genericKubernetesResources(topology.kind())
        .inNamespace(namespace)
        .withName(topology.object().getMetadata().getName());
  }
}
