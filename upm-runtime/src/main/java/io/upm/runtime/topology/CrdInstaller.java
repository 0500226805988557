package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.host.plugin.PluginKey;
import io.upm.runtime.definition.Definitions;
import io.upm.runtime.definition.Narrowing;
import io.upm.runtime.kube.Applier;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sees to it that the API server knows the kinds that a plugin brings. */
final class CrdInstaller {
  private static final Logger LOG = LoggerFactory.getLogger(CrdInstaller.class);
  private static final long ESTABLISHED_SECONDS = 30;

  private final KubernetesClient client;
  private final Applier applier;
  private volatile Optional<Settled> settled = Optional.empty();

  /** That this version of the definition is served, and is as that plugin wants it. */
  private record Settled(PluginKey plugin, String version) {}

  CrdInstaller(KubernetesClient client) {
    this.client = client;
    this.applier = new Applier(client, "upm-plugins");
  }

  /**
   * Applies the definition of a topology's kind from its plugin, if the cluster's differs and takes
   * no more than it, and returns when it is served. Only the definition of that kind: a plugin
   * changes no other.
   *
   * @throws IllegalStateException when the plugin has none, or it is not served in time
   */
  void install(ManagedTopology topology) {
    String name = TopologyKind.definition(topology.kind());
    var definition = client.apiextensions().v1().customResourceDefinitions().withName(name);
    CustomResourceDefinition live = definition.get();
    if (isSettled(topology, live)) {
      return;
    }
    CustomResourceDefinition desired =
        definitionOf(topology)
            .orElseThrow(() ->
                new IllegalStateException(
                    "plugin %s has no definition %s in crds/".formatted(topology.plugin(), name)));
    if (live == null || keepsAll(live, desired)) {
      applier.apply(desired, live);
    }
    try {
      definition.waitUntilCondition(
          CrdInstaller::established, ESTABLISHED_SECONDS, TimeUnit.SECONDS);
    } catch (KubernetesClientException e) {
      throw new IllegalStateException(
          "definition %s is not served after %d s".formatted(name, ESTABLISHED_SECONDS), e);
    }
  }

  /**
   * Whether there is a definition of a topology's kind, be it this plugin's or another's. Finds out
   * whether it is to be changed, which a standby then need not while clients wait for it to lead.
   */
  boolean isServed(ManagedTopology topology) {
    CustomResourceDefinition live =
        client
            .apiextensions()
            .v1()
            .customResourceDefinitions()
            .withName(TopologyKind.definition(topology.kind()))
            .get();
    if (!established(live)) {
      return false;
    }
    if (definitionOf(topology).filter(desired -> applier.isCurrent(desired, live)).isPresent()) {
      settled =
          Optional.of(new Settled(topology.plugin(), live.getMetadata().getResourceVersion()));
    }
    return true;
  }

  private boolean isSettled(ManagedTopology topology, @Nullable CustomResourceDefinition live) {
    return live != null
        && settled.equals(
            Optional.of(new Settled(topology.plugin(), live.getMetadata().getResourceVersion())));
  }

  private static Optional<CustomResourceDefinition> definitionOf(ManagedTopology topology) {
    String name = TopologyKind.definition(topology.kind());
    return topology.engine().crds().stream()
        .map(Definitions::read)
        .filter(crd -> name.equals(crd.getMetadata().getName()))
        .findFirst();
  }

  /**
   * An older version of a plugin knows less than the objects that are there may say. Their
   * definition stays then: a field that it didn't name would be dropped when they are written.
   */
  private static boolean keepsAll(CustomResourceDefinition live, CustomResourceDefinition desired) {
    List<String> narrower = Narrowing.between(Definitions.tree(live), Definitions.tree(desired));
    if (!narrower.isEmpty()) {
      LOG.info("definition {} stays: {}", live.getMetadata().getName(), narrower);
    }
    return narrower.isEmpty();
  }

  private static boolean established(CustomResourceDefinition crd) {
    return Optional.ofNullable(crd)
        .map(CustomResourceDefinition::getStatus)
        .map(status -> status.getConditions())
        .map(conditions ->
            conditions.stream()
                .anyMatch(condition ->
                    condition.getType().equals("Established")
                        && condition.getStatus().equals("True")))
        .orElse(false);
  }
}
