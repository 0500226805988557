package io.upm.acceptance.node.common;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.acceptance.node.support.Cluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What {@code upm plan -o json} predicts for the units of one set. */
record Plan(String json, List<Map<?, ?>> units) {
  static Plan of(String json) {
    GenericKubernetesResource plan =
        Serialization.unmarshal(
            "{\"kind\":\"Plan\",\"plan\":" + json + "}", GenericKubernetesResource.class);
    var units = new ArrayList<Map<?, ?>>();
    if (Cluster.at(plan, "plan", "objects") instanceof List<?> objects
        && objects.getFirst() instanceof Map<?, ?> object
        && object.get("units") instanceof List<?> list) {
      list.forEach(unit -> units.add((Map<?, ?>) unit));
    }
    return new Plan(json, units);
  }

  /** Returns the predicted fate of each unit, by name. */
  Map<String, String> fates() {
    var fates = new TreeMap<String, String>();
    units.forEach(
        unit -> fates.put(String.valueOf(unit.get("name")), String.valueOf(unit.get("fate"))));
    return fates;
  }

  /** Returns the units' names in the order in which they will change. */
  List<String> turns() {
    return units.stream()
        .sorted(Comparator.comparing(unit -> ((Number) unit.get("turn")).intValue()))
        .map(unit -> String.valueOf(unit.get("name")))
        .toList();
  }
}
