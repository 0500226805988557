package io.upm.runtime.topology.catalog;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.host.archive.PluginKey;
import io.upm.runtime.definition.CrdCompatibility;
import io.upm.runtime.definition.CrdParser;
import io.upm.runtime.kube.Applier;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Installs and updates the CRDs of a plugin's topology kinds. */
public final class CrdInstaller {
  private static final Logger LOG = LoggerFactory.getLogger(CrdInstaller.class);
  private static final long ESTABLISHED_SECONDS = 30;

  private final KubernetesClient client;
  private final Applier applier;
  private volatile Optional<UpToDate> upToDate = Optional.empty();

  /** Records that this resource version of the CRD is established and matches the plugin's. */
  private record UpToDate(PluginKey plugin, String version) {}

  public CrdInstaller(KubernetesClient client) {
    this.client = client;
    this.applier = new Applier(client, "upm-plugins");
  }

  /**
   * Applies the plugin's CRD for a topology kind, and waits until it is established. The cluster's
   * CRD is only updated if the plugin's differs and accepts everything that it accepts. A plugin
   * can't change any other CRD.
   *
   * @throws IllegalStateException if the plugin has no such CRD, or it isn't established in time
   */
  public void install(ManagedTopology topology) {
    String name = TopologyKind.crdName(topology.kind());
    var definition = client.apiextensions().v1().customResourceDefinitions().withName(name);
    CustomResourceDefinition live = definition.get();
    if (isUpToDate(topology, live)) {
      return;
    }
    CustomResourceDefinition desired =
        crdOf(topology)
            .orElseThrow(() ->
                new IllegalStateException(
                    "plugin %s has no CRD %s in crds/".formatted(topology.plugin(), name)));
    if (live == null || keepsAllFields(live, desired)) {
      applier.apply(desired, live);
    }
    try {
      definition.waitUntilCondition(
          CrdInstaller::isEstablished, ESTABLISHED_SECONDS, TimeUnit.SECONDS);
    } catch (KubernetesClientException e) {
      throw new IllegalStateException(
          "CRD %s is not established after %d s".formatted(name, ESTABLISHED_SECONDS), e);
    }
  }

  /**
   * Whether the CRD of a topology kind is established, whichever plugin installed it. Also checks
   * whether it is up to date, so that a standby can skip that check when it becomes the leader and
   * clients are waiting.
   */
  public boolean isServed(ManagedTopology topology) {
    CustomResourceDefinition live =
        client
            .apiextensions()
            .v1()
            .customResourceDefinitions()
            .withName(TopologyKind.crdName(topology.kind()))
            .get();
    if (!isEstablished(live)) {
      return false;
    }
    if (crdOf(topology).filter(desired -> applier.isCurrent(desired, live)).isPresent()) {
      upToDate =
          Optional.of(new UpToDate(topology.plugin(), live.getMetadata().getResourceVersion()));
    }
    return true;
  }

  private boolean isUpToDate(ManagedTopology topology, @Nullable CustomResourceDefinition live) {
    return live != null
        && upToDate.equals(
            Optional.of(new UpToDate(topology.plugin(), live.getMetadata().getResourceVersion())));
  }

  private static Optional<CustomResourceDefinition> crdOf(ManagedTopology topology) {
    String name = TopologyKind.crdName(topology.kind());
    return topology.engine().crds().stream()
        .map(CrdParser::read)
        .filter(crd -> name.equals(crd.getMetadata().getName()))
        .findFirst();
  }

  /**
   * An older plugin version may not know fields that existing objects use. The live CRD is kept in
   * that case, because the API server would prune those fields on the next write.
   */
  private static boolean keepsAllFields(
      CustomResourceDefinition live, CustomResourceDefinition desired) {
    List<String> narrower =
        CrdCompatibility.breakingChanges(CrdParser.tree(live), CrdParser.tree(desired));
    if (!narrower.isEmpty()) {
      LOG.info(
          "keeping CRD {}, because the plugin's version is narrower: {}",
          live.getMetadata().getName(),
          narrower);
    }
    return narrower.isEmpty();
  }

  private static boolean isEstablished(CustomResourceDefinition crd) {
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
