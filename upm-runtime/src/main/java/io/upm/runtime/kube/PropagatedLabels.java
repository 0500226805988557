package io.upm.runtime.kube;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which labels an object propagates to its children. GitOps tools label the objects that
 * they manage, and some prune every labelled object that is in no manifest. A PVC that inherited
 * such a label from its UnitSet would be deleted, with its data.
 */
public final class PropagatedLabels {
  /** The key prefixes that only such tools use. Their subdomains count too. */
  private static final List<String> GITOPS_PREFIXES =
      List.of(
          "addonmanager.kubernetes.io",
          "applyset.kubernetes.io",
          "argoproj.io",
          "carvel.dev",
          "cli-utils.sigs.k8s.io",
          "config.k8s.io",
          "configmanagement.gke.io",
          "configsync.gke.io",
          "fleet.cattle.io",
          "fluxcd.io",
          "helm.sh",
          "k14s.io",
          "kluctl.io",
          "objectset.rio.cattle.io",
          "qbec.io",
          "tanka.dev",
          "werf.io");

  /**
   * Keys that such tools share with everyone else. The tools don't prune objects that have an
   * owner, and users select Pods and Services by these keys.
   */
  private static final Set<String> SHARED_KEYS =
      Set.of("app.kubernetes.io/instance", "app.kubernetes.io/managed-by");

  private PropagatedLabels() {}

  /** Returns the labels for a child that has an owner reference. */
  public static SortedMap<String, String> forOwned(@Nullable Map<String, String> labels) {
    var propagated = new TreeMap<String, String>();
    if (labels != null) {
      propagated.putAll(labels);
    }
    propagated.keySet().removeIf(PropagatedLabels::isGitOpsKey);
    return propagated;
  }

  /** Returns the labels for a child that outlives the object that it was created for. */
  public static SortedMap<String, String> forUnowned(@Nullable Map<String, String> labels) {
    SortedMap<String, String> propagated = forOwned(labels);
    propagated.keySet().removeAll(SHARED_KEYS);
    return propagated;
  }

  /** Whether a label or annotation key belongs to a GitOps tool. */
  public static boolean isGitOpsKey(String key) {
    int end = key.indexOf('/');
    String prefix = end < 0 ? "" : key.substring(0, end);
    return GITOPS_PREFIXES.stream()
        .anyMatch(tool -> prefix.equals(tool) || prefix.endsWith("." + tool));
  }
}
