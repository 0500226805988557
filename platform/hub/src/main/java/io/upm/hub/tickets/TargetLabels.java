package io.upm.hub.tickets;

import java.util.Map;

/** The labels of a target's cluster and project. */
record TargetLabels(Map<String, String> cluster, Map<String, String> project) {
  static final TargetLabels NONE = new TargetLabels(Map.of(), Map.of());
}
