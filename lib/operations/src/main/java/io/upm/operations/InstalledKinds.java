package io.upm.operations;

import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.GroupVersionForDiscovery;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.Names;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Discovers which kinds of UPM's API group the cluster serves. An instance asks only once. */
public final class InstalledKinds {
  /** The kinds of the group that are not topologies. */
  private static final Set<String> STATIC_KINDS =
      Set.of(
          "UnitSet",
          "Unit",
          "Project",
          "GrpcCall",
          "Backup",
          "BackupSchedule",
          "BackupStore",
          "Database",
          "DatabaseUser",
          "Engine",
          "FailoverRecord",
          "Plugin");

  private final KubernetesClient client;
  private @Nullable List<String> versions;
  private @Nullable Map<String, ResourceDefinitionContext> served;

  public InstalledKinds(KubernetesClient client) {
    this.client = client;
  }

  /** Whether the CRDs of UnitSet and Unit are installed. */
  public boolean installed() {
    return versions().contains(Names.VERSION);
  }

  /** Returns the kinds that plugins installed, each in its first served version. */
  public Map<String, ResourceDefinitionContext> topologies() {
    Map<String, ResourceDefinitionContext> kinds = all();
    kinds.keySet().removeAll(STATIC_KINDS);
    return kinds;
  }

  /** Returns all kinds of the group in the API server's order, each in its first served version. */
  public Map<String, ResourceDefinitionContext> all() {
    if (served == null) {
      served = discover();
    }
    return new LinkedHashMap<>(served);
  }

  private Map<String, ResourceDefinitionContext> discover() {
    var kinds = new LinkedHashMap<String, ResourceDefinitionContext>();
    for (String version : versions()) {
      for (APIResource resource :
          client.getApiResources(Names.GROUP + "/" + version).getResources()) {
        if (resource.getName().indexOf('/') < 0) {
          kinds.putIfAbsent(resource.getKind(), context(version, resource));
        }
      }
    }
    return kinds;
  }

  private static ResourceDefinitionContext context(String version, APIResource resource) {
    return new ResourceDefinitionContext.Builder()
        .withGroup(Names.GROUP)
        .withVersion(version)
        .withKind(resource.getKind())
        .withPlural(resource.getName())
        .withNamespaced(resource.getNamespaced())
        .build();
  }

  private List<String> versions() {
    if (versions == null) {
      var group = client.getApiGroup(Names.GROUP);
      versions =
          group == null
              ? List.of()
              : group.getVersions().stream().map(GroupVersionForDiscovery::getVersion).toList();
    }
    return versions;
  }
}
