package io.upm.runtime.unit.pod;

import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.runtime.kube.PropagatedLabels;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The labels and annotations that a Unit's children inherit from it. */
public final class InheritedMetadata {
  /** Annotations that describe only the object that carries them. */
  private static final Set<String> NON_INHERITED_PREFIXES =
      Set.of(
          "kubectl.kubernetes.io/last-applied",
          "unit-operator/applied-hash",
          Names.ANNOTATION_BACKUP_ACTIONS,
          Names.ANNOTATION_BACKUP_DEFAULTS,
          Names.ANNOTATION_STORAGE_POLICY,
          Names.ANNOTATION_STANDBY_OF,
          Names.ANNOTATION_ALLOW_STANDBYS,
          Names.ANNOTATION_DEFAULTS,
          Names.ANNOTATION_DEFAULT_PARAMETERS,
          Names.ANNOTATION_ADOPT_DEFAULTS,
          Names.ANNOTATION_INHERITED_DEFAULTS,
          Names.ANNOTATION_SHARED_TEMPLATES,
          Names.ANNOTATION_INPUTS,
          Names.ANNOTATION_PARAMETERS,
          Names.ANNOTATION_READ_AGAIN,
          Names.ANNOTATION_RESTART,
          Names.ANNOTATION_ROTATE_PASSWORD,
          Names.ANNOTATION_GIVEN_UP,
          Names.ANNOTATION_PREVIOUS_DATA,
          Names.ANNOTATION_HAD_DATA,
          Names.ANNOTATION_PREVIOUS_TEMPLATE,
          Names.ANNOTATION_CHECK_UPGRADE,
          Names.ANNOTATION_CHECK_VERSION,
          Names.ANNOTATION_CHECK_IMAGE,
          Names.ANNOTATION_SKIP_UPGRADE_CHECK,
          Names.ANNOTATION_ALLOW_IRREVERSIBLE,
          Names.ANNOTATION_LAST_RUN,
          Names.ANNOTATION_MOVED_FROM,
          Names.ANNOTATION_MOVED_GENERATION,
          Names.ANNOTATION_MOVED_POSITION,
          Names.ANNOTATION_MOVED_TO,
          Names.ANNOTATION_MODE_BY_LABEL,
          Names.ANNOTATION_AWAITS_USERS,
          Names.ANNOTATION_NODE_MAP);

  private InheritedMetadata() {}

  /** The labels for the Pod and for everything else that is deleted with the Unit. */
  public static SortedMap<String, String> inherited(Unit unit) {
    return withUnitLabel(unit, PropagatedLabels.forOwned(unit.getMetadata().getLabels()));
  }

  /** The labels for the Unit's PVCs, which may outlive it. */
  public static SortedMap<String, String> inheritedByClaims(Unit unit) {
    return withUnitLabel(unit, PropagatedLabels.forUnowned(unit.getMetadata().getLabels()));
  }

  private static SortedMap<String, String> withUnitLabel(
      Unit unit, SortedMap<String, String> labels) {
    // The count changes whenever the set is scaled, and nothing selects by it.
    labels.remove(Names.LABEL_COUNT);
    labels.put(Names.LABEL_UNIT, unit.getMetadata().getName());
    return labels;
  }

  /** The annotations, without those that describe only one object. */
  public static SortedMap<String, String> inheritable(Map<String, String> annotations) {
    var inherited = new TreeMap<String, String>();
    if (annotations != null) {
      annotations.forEach((key, value) -> {
        if (NON_INHERITED_PREFIXES.stream().noneMatch(key::startsWith)
            && !PropagatedLabels.isGitOpsKey(key)) {
          inherited.put(key, value);
        }
      });
    }
    return inherited;
  }
}
