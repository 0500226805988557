package io.upm.runtime.unit.pod;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Restricts a Pod to the nodes that its images are built for, unless its template chooses. Has no
 * side effects.
 */
final class PodPlatform {
  private static final String OS = "kubernetes.io/os";
  private static final String ARCHITECTURE = "kubernetes.io/arch";

  private PodPlatform() {}

  /**
   * Returns the Pod's node selector.
   *
   * @param architecture the only architecture that there are images for; empty for any
   */
  static SortedMap<String, String> nodeSelector(PodSpec template, String architecture) {
    Map<String, String> given = template.getNodeSelector();
    var selector = new TreeMap<String, String>(given == null ? Map.of() : given);
    if (!hasAffinityFor(template, OS)) {
      selector.putIfAbsent(OS, "linux");
    }
    if (!architecture.isEmpty() && !hasAffinityFor(template, ARCHITECTURE)) {
      selector.putIfAbsent(ARCHITECTURE, architecture);
    }
    return selector;
  }

  private static boolean hasAffinityFor(PodSpec template, String label) {
    return Optional.ofNullable(template.getAffinity())
        .map(Affinity::getNodeAffinity)
        .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
        .map(NodeSelector::getNodeSelectorTerms)
        .orElse(List.of())
        .stream()
        .flatMap(term -> term.getMatchExpressions().stream())
        .anyMatch(requirement -> label.equals(requirement.getKey()));
  }
}
