package io.upm.runtime.topology.catalog;

import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.Names;

/** The API coordinates of a topology kind. */
public final class TopologyKind {
  static final String VERSION = Names.TOPOLOGY_VERSION;
  public static final String API_VERSION = Names.GROUP + "/" + VERSION;

  private TopologyKind() {}

  public static ResourceDefinitionContext context(ManagedTopology.Kind kind) {
    return new ResourceDefinitionContext.Builder()
        .withGroup(Names.GROUP)
        .withVersion(VERSION)
        .withKind(kind.name())
        .withPlural(kind.plural())
        .withNamespaced(true)
        .build();
  }

  static String crdName(ManagedTopology.Kind kind) {
    return kind.plural() + "." + Names.GROUP;
  }
}
