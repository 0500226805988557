package io.upm.operations.status;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.operations.Fields;
import io.upm.spi.topology.NodeReport;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads what topologies report as {@link NodeReport#CLIENT_SETTING}. It does no I/O. */
public final class ClientSettings {
  private ClientSettings() {}

  /** Returns the values by name. */
  public static SortedMap<String, String> of(List<GenericKubernetesResource> topologies) {
    var settings = new TreeMap<String, String>();
    for (GenericKubernetesResource topology : topologies) {
      for (Map<?, ?> node : Fields.entries(Fields.at(topology, "status", "topology")).values()) {
        node.forEach((key, value) -> {
          if (key instanceof String name && name.startsWith(NodeReport.CLIENT_SETTING)) {
            settings.putIfAbsent(
                name.substring(NodeReport.CLIENT_SETTING.length()), Fields.text(value));
          }
        });
      }
    }
    return settings;
  }
}
