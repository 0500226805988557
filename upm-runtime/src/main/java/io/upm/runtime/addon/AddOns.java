package io.upm.runtime.addon;

import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Owners;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches objects of add-on kinds, whose CRDs may not be installed.
 *
 * <p>For an installed kind, the objects with one label are watched. If a kind is needed and
 * missing, its CRD is watched instead of polled. A missing kind that nobody needs causes no request
 * after the first.
 */
public final class AddOns {
  private static final Logger LOG = LoggerFactory.getLogger(AddOns.class);

  private final KubernetesClient client;
  private final Map<AddOnKind, WatchedKind> kinds = new EnumMap<>(AddOnKind.class);

  /**
   * What to watch, and whom to notify.
   *
   * @param label the label of the objects to watch
   * @param onChange called with an object that has changed
   * @param onCrdInstalled called when a kind becomes available
   */
  public record Listener(String label, Consumer<HasMetadata> onChange, Runnable onCrdInstalled) {}

  public AddOns(KubernetesClient client) {
    this.client = client;
  }

  /** Discovers which kinds are installed, and starts watching those. */
  public void start(Listener listener) {
    for (AddOnKind kind : AddOnKind.values()) {
      kinds.put(kind, new WatchedKind(client, kind, listener));
    }
    Stream.of(AddOnKind.values())
        .collect(Collectors.groupingBy(AddOnKind::apiVersion))
        .forEach((apiVersion, ofOneGroup) -> {
          Set<String> present = plurals(client.getApiResources(apiVersion));
          ofOneGroup.stream()
              .filter(kind -> present.contains(kind.plural()))
              .forEach(kind -> watched(kind).startAndAwaitSync());
        });
    LOG.info("installed add-on kinds: {}", available());
  }

  /** Returns the kinds that can be used now. */
  public Set<AddOnKind> available() {
    return kinds.entrySet().stream()
        .filter(entry -> entry.getValue().isAvailable())
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Watches for the CRDs of these kinds, if they aren't installed. */
  public void watchForCrds(Collection<AddOnKind> required) {
    required.forEach(kind -> watched(kind).watchForCrd());
  }

  /** Returns the add-on objects that an owner controls. */
  public List<GenericKubernetesResource> of(HasMetadata owner) {
    return in(owner.getMetadata().getNamespace()).stream()
        .filter(object -> Owners.controls(owner, object))
        .toList();
  }

  /** Returns the add-on objects in a namespace. */
  public List<GenericKubernetesResource> in(String namespace) {
    return kinds.values().stream().flatMap(kind -> kind.in(namespace)).toList();
  }

  private WatchedKind watched(AddOnKind kind) {
    WatchedKind watched = kinds.get(kind);
    if (watched == null) {
      throw new IllegalStateException("the add-on kinds have not been discovered yet");
    }
    return watched;
  }

  private static Set<String> plurals(@Nullable APIResourceList resources) {
    return resources == null
        ? Set.of()
        : resources.getResources().stream()
            .map(resource -> resource.getName())
            .collect(Collectors.toCollection(TreeSet::new));
  }
}
