package io.upm.runtime.unit.pod;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.upm.api.Names;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The user and group ids that a Unit's Pods run as. Has no side effects.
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

  private static final Pattern ANNOTATION_FORMAT =
      Pattern.compile("([1-9]\\d{0,9}):([1-9]\\d{0,9})");

  /** Returns the first ids of a namespace's ranges, which OpenShift would choose too. */
  public static Optional<PodIds> assignedBy(Namespace namespace) {
    return firstOfRange(namespace, USERS)
        .map(user -> new PodIds(user, firstOfRange(namespace, GROUPS).orElse(user)));
  }

  /** Records these ids on an object that is about to be applied. */
  public void annotate(HasMetadata desired) {
    var annotations = new TreeMap<>(annotations(desired));
    annotations.put(Names.ANNOTATION_RUN_AS, user + ":" + group);
    desired.getMetadata().setAnnotations(annotations);
  }

  /** Returns the ids that {@link #annotate} has recorded on an object. */
  public static Optional<PodIds> fromAnnotation(HasMetadata object) {
    return match(object, Names.ANNOTATION_RUN_AS, ANNOTATION_FORMAT)
        .map(ids -> new PodIds(Long.parseLong(ids.group(1)), Long.parseLong(ids.group(2))));
  }

  private static Optional<Long> firstOfRange(Namespace namespace, String key) {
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
