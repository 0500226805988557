package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.upm.api.Names;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The user and group ids that a Unit's Pods run as. Pure.
 *
 * <p>They are the engine's own, unless the namespace assigns others, as OpenShift does. Files
 * belong to the user that wrote them, so a Unit keeps the ids that it started with. Ids from a
 * namespace are recorded on the Unit's ConfigMap, which outlives a lost PVC, and on its PVCs, which
 * outlive the Unit.
 */
public record PodIds(long user, long group) {
  private static final String USERS = "openshift.io/sa.scc.uid-range";
  private static final String GROUPS = "openshift.io/sa.scc.supplemental-groups";

  /** Matches START/SIZE or START-END, and never root. There may be several ranges of groups. */
  private static final Pattern RANGE = Pattern.compile("([1-9]\\d{0,9})[/-]\\d+(,.*)?");

  private static final Pattern NOTE = Pattern.compile("([1-9]\\d{0,9}):([1-9]\\d{0,9})");

  /** Returns the first ids of a namespace's ranges, which OpenShift would choose too. */
  static Optional<PodIds> givenBy(Namespace namespace) {
    return first(namespace, USERS)
        .map(user -> new PodIds(user, first(namespace, GROUPS).orElse(user)));
  }

  /** Whether the Unit has no ConfigMap or PVC yet that fixes its ids. */
  static boolean areOpen(UnitView.Children children) {
    return children.configMap().isEmpty() && children.claims().isEmpty();
  }

  /** Returns a Unit's ids, or empty if it uses the engine's own. */
  static Optional<PodIds> of(UnitView view) {
    UnitView.Children children = view.children();
    if (areOpen(children)) {
      return view.place().ids();
    }
    return children.configMap().isPresent()
        ? noted(children.configMap().get())
        : new TreeMap<>(children.claims())
            .values().stream().flatMap(claim -> noted(claim).stream()).findFirst();
  }

  /**
   * Records the Unit's ids on an object that is about to be applied, unless they are the engine's.
   */
  static <T extends HasMetadata> T note(UnitView view, T desired) {
    of(view)
        .ifPresent(ids -> {
          var annotations = new TreeMap<>(annotations(desired));
          annotations.put(Names.ANNOTATION_RUN_AS, ids.user + ":" + ids.group);
          desired.getMetadata().setAnnotations(annotations);
        });
    return desired;
  }

  private static Optional<PodIds> noted(HasMetadata object) {
    return match(object, Names.ANNOTATION_RUN_AS, NOTE)
        .map(ids -> new PodIds(Long.parseLong(ids.group(1)), Long.parseLong(ids.group(2))));
  }

  private static Optional<Long> first(Namespace namespace, String key) {
    return match(namespace, key, RANGE).map(range -> Long.parseLong(range.group(1)));
  }

  private static Optional<Matcher> match(HasMetadata object, String key, Pattern pattern) {
    return Optional.of(pattern.matcher(annotations(object).getOrDefault(key, "")))
        .filter(Matcher::matches);
  }

  private static Map<String, String> annotations(HasMetadata object) {
    Map<String, String> annotations = object.getMetadata().getAnnotations();
    return annotations == null ? Map.of() : annotations;
  }
}
