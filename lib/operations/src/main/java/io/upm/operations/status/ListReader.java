package io.upm.operations.status;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.Names;
import io.upm.operations.InstalledKinds;
import io.upm.operations.ViewException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Lists and watches the objects of UPM's kinds, without the temporary ones of upgrade checks. */
public final class ListReader {
  private final KubernetesClient client;
  private final Optional<String> namespace;

  /** The kinds to list, in output order. */
  private final List<ResourceDefinitionContext> kinds;

  /**
   * @param namespace empty for all namespaces
   * @param what {@code all}, {@code sets}, {@code units}, {@code topologies}, or a kind
   * @throws ViewException if the kind is unknown or UPM isn't installed
   */
  public ListReader(KubernetesClient client, Optional<String> namespace, String what) {
    this.client = client;
    this.namespace = namespace;
    this.kinds = kinds(new InstalledKinds(client), what.toLowerCase(Locale.ROOT));
  }

  /** Lists all objects, with sets before their units. */
  public List<GenericKubernetesResource> read() {
    return read(Optional.empty());
  }

  /**
   * @param labelSelector in kubectl's syntax, which the API server checks
   */
  public List<GenericKubernetesResource> read(Optional<String> labelSelector) {
    String selector = labelSelector.map(text -> text + ",").orElse("") + "!" + Names.LABEL_CHECK_OF;
    var objects = new ArrayList<GenericKubernetesResource>();
    for (ResourceDefinitionContext kind : kinds) {
      var all = client.genericKubernetesResources(kind);
      objects.addAll(
          (namespace.isPresent() && kind.isNamespaceScoped()
                  ? all.inNamespace(namespace.get())
                  : kind.isNamespaceScoped() ? all.inAnyNamespace() : all)
              .withLabelSelector(selector)
              .list()
              .getItems());
    }
    objects.sort(
        Comparator.<GenericKubernetesResource, String>comparing(object ->
            object.getMetadata().getNamespace() == null
                ? ""
                : object.getMetadata().getNamespace()));
    return objects;
  }

  /** Notifies the watcher of every change from now on. */
  public List<Watch> watch(Watcher<GenericKubernetesResource> watcher) {
    return kinds.stream()
        .map(kind -> {
          var all = client.genericKubernetesResources(kind);
          if (!kind.isNamespaceScoped()) {
            return all.withoutLabel(Names.LABEL_CHECK_OF).watch(watcher);
          }
          return namespace.isPresent()
              ? all.inNamespace(namespace.get()).withoutLabel(Names.LABEL_CHECK_OF).watch(watcher)
              : all.inAnyNamespace().withoutLabel(Names.LABEL_CHECK_OF).watch(watcher);
        })
        .toList();
  }

  private static List<ResourceDefinitionContext> kinds(InstalledKinds served, String what) {
    if (!served.installed()) {
      throw new ViewException(
          ViewException.Kind.NOT_FOUND,
          "UPM is not installed in this cluster: its CRDs are missing");
    }
    Map<String, ResourceDefinitionContext> all = served.all();
    Map<String, ResourceDefinitionContext> topologies = served.topologies();
    List<ResourceDefinitionContext> found =
        switch (what) {
          case "all" -> everything(all, topologies);
          case "sets" -> List.of(all.get("UnitSet"));
          case "topologies" -> List.copyOf(topologies.values());
          default -> all.values().stream().filter(kind -> isNamed(kind, what)).toList();
        };
    if (found.isEmpty() && !what.equals("topologies")) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "unknown kind \"%s\". Use one of: all, sets, units, topologies, %s"
              .formatted(what, String.join(", ", all.keySet())));
    }
    return found;
  }

  private static List<ResourceDefinitionContext> everything(
      Map<String, ResourceDefinitionContext> all,
      Map<String, ResourceDefinitionContext> topologies) {
    var kinds = new ArrayList<ResourceDefinitionContext>();
    kinds.add(all.get("UnitSet"));
    kinds.add(all.get("Unit"));
    kinds.addAll(topologies.values());
    return kinds;
  }

  private static boolean isNamed(ResourceDefinitionContext kind, String what) {
    return kind.getPlural().equals(what) || kind.getKind().toLowerCase(Locale.ROOT).equals(what);
  }
}
