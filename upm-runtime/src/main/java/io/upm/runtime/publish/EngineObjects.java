package io.upm.runtime.publish;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.upm.api.EngineResource;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.operations.planner.EngineMigration;
import io.upm.operations.planner.KnownEngine;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.kube.ServedKinds;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes the cluster's Engine objects match a list of specs. Not thread-safe. */
final class EngineObjects implements AutoCloseable {
  private static final int HASH_LENGTH = 8;

  /** Orders JSON values only as equal or not. A number's Java type depends on who parsed it. */
  private static final Comparator<JsonNode> SAME_VALUE =
      (one, other) ->
          one.isNumber() && other.isNumber()
              ? one.decimalValue().compareTo(other.decimalValue())
              : one.equals(other) ? 0 : 1;

  private final KubernetesClient client;
  private final Runnable onChange;

  /**
   * The objects that are known to be up to date, by name. This saves comparisons, and an older CRD
   * that drops a field doesn't cause a write in each round.
   */
  private final Map<String, Synced> synced = new HashMap<>();

  private @Nullable SharedIndexInformer<EngineResource> informer;

  private record Synced(EngineSpec spec, String resourceVersion) {}

  /**
   * @param onChange called when an Engine object has changed
   */
  EngineObjects(KubernetesClient client, Runnable onChange) {
    this.client = client;
    this.onChange = onChange;
  }

  /**
   * Creates, updates and deletes objects. One that fails doesn't keep the others from being
   * written.
   *
   * @throws RuntimeException if the CRD is missing, or a write failed
   */
  void sync(List<KnownEngine> engines) {
    var surplus = new HashMap<String, EngineResource>();
    watch().getStore().list().forEach(live -> surplus.put(live.getMetadata().getName(), live));
    var failures = new ArrayList<KubernetesClientException>();
    // Versions become active first, so that a reader never finds an engine without an active one.
    for (KnownEngine engine :
        engines.stream()
            .sorted(Comparator.comparing(one -> !one.spec().plugin().active()))
            .toList()) {
      String name = name(engine.spec().plugin());
      try {
        write(name, engine, surplus.remove(name));
      } catch (KubernetesClientException e) {
        // After a conflict the cache is behind, and its next event starts another round.
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
          failures.add(e);
        }
      }
    }
    synced.keySet().removeAll(surplus.keySet());
    surplus.values().forEach(live -> client.resource(live).delete());
    if (failures.stream().anyMatch(e -> e.getCode() == HttpURLConnection.HTTP_NOT_FOUND)) {
      // The CRD may have been deleted. The next round checks that.
      close();
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  private void write(String name, KnownEngine engine, @Nullable EngineResource live) {
    EngineSpec spec = engine.spec();
    Map<String, String> existing = live == null ? Map.of() : live.getMetadata().getAnnotations();
    Map<String, String> annotations = EngineMigration.annotate(existing, spec);
    var desired = new EngineResource();
    desired.setSpec(spec);
    EngineResource current = live;
    if (live == null) {
      desired.setMetadata(
          new ObjectMetaBuilder().withName(name).withAnnotations(annotations).build());
      current = client.resource(desired).create();
    } else if (!isUpToDate(live, spec) || !annotations.equals(existing)) {
      desired.setMetadata(
          new ObjectMetaBuilder(live.getMetadata()).withAnnotations(annotations).build());
      current = client.resource(desired).update();
    }
    synced.put(
        name, new Synced(spec, Objects.requireNonNull(current).getMetadata().getResourceVersion()));
  }

  private boolean isUpToDate(EngineResource live, EngineSpec spec) {
    return new Synced(spec, live.getMetadata().getResourceVersion())
            .equals(synced.get(live.getMetadata().getName()))
        || CanonicalJson.tree(spec).equals(SAME_VALUE, CanonicalJson.tree(live.getSpec()));
  }

  /** Returns the plugin's id and version, with a hash if they have characters that a name can't. */
  static String name(EngineSpec.PluginInfo plugin) {
    String exact = plugin.id() + "-" + plugin.version();
    if (exact.matches("[a-z0-9]+([.-][a-z0-9]+)*")) {
      return exact;
    }
    String readable = exact.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    return (readable + "-" + CanonicalJson.hash(exact).substring(0, HASH_LENGTH))
        .replaceFirst("^-", "");
  }

  private SharedIndexInformer<EngineResource> watch() {
    if (informer == null || !informer.isRunning()) {
      if (!ServedKinds.isServed(client, Names.ENGINE_VERSION, "engines")) {
        throw new IllegalStateException(
            "the CRD engines.%s is not installed. Only the hub needs it.".formatted(Names.GROUP));
      }
      informer =
          Informers.startOrFail(
              client
                  .resources(EngineResource.class)
                  .runnableInformer(0)
                  .addEventHandler(new Handler()));
    }
    return informer;
  }

  @Override
  public void close() {
    if (informer != null) {
      informer.close();
      informer = null;
    }
  }

  private final class Handler implements ResourceEventHandler<EngineResource> {
    @Override
    public void onAdd(EngineResource engine) {
      onChange.run();
    }

    @Override
    public void onUpdate(EngineResource before, EngineResource engine) {
      onChange.run();
    }

    @Override
    public void onDelete(EngineResource engine, boolean finalStateUnknown) {
      onChange.run();
    }
  }
}
