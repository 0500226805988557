package io.upm.runtime.topology.routing;

import io.upm.api.Names;
import io.upm.spi.topology.NodeReport.Route;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The changes to the Pod labels that Services select by. Only labels that differ are changed.
 * Writes are withdrawn from one Pod before they are granted to another, so two Pods never get them
 * at once. Has no side effects.
 *
 * @param changes the changes, in the order in which to apply them
 * @param foreign Pods that have another topology object's label, and are left alone
 * @param writeTarget the only Pod that writes are routed to, whether it is writable yet or not;
 *     empty if there is none or several
 * @param readTarget the only Pod that reads are routed to; empty if there is none or several
 */
public record RoutePlan(
    List<Change> changes,
    List<String> foreign,
    Optional<String> writeTarget,
    Optional<String> readTarget) {
  /** How a change affects writes. Changes are applied in the order of these constants. */
  public enum Effect {
    WITHDRAWS_WRITES,
    GRANTS_WRITES,
    OTHER
  }

  /**
   * The new labels of one Pod.
   *
   * @param uid the UID of the observed Pod; another Pod of that name is left alone
   * @param labels a null value removes the label
   */
  public record Change(
      String pod, String uid, Map<String, @Nullable String> labels, Effect effect) {}

  /** A Pod and its labels. */
  public record LabelledPod(String name, String uid, Map<String, String> labels) {}

  /** The two labels that a topology object puts on its Pods. */
  public record Labels(String prefix, String name) {
    public String nameKey() {
      return prefix + ".name";
    }

    String readonlyKey() {
      return prefix + ".readonly";
    }

    /** Returns the selector for all Pods with a route. */
    public Map<String, String> selector(Route route) {
      return Map.of(nameKey(), name, readonlyKey(), value(route));
    }

    /** Returns the selector for one unit's Pod, whatever its route is. */
    public Map<String, String> selector(String unit) {
      return Map.of(nameKey(), name, Names.LABEL_UNIT, unit);
    }

    /** Returns a selector that matches a unit's Pod only when that is labelled as writable. */
    public Map<String, String> selectorOnceWritable(String unit) {
      return Map.of(nameKey(), name, Names.LABEL_UNIT, unit, readonlyKey(), value(Route.READWRITE));
    }

    /** The inverse of {@link #selector(String)}. */
    public Optional<String> selectedUnit(Map<String, String> selector) {
      return Optional.ofNullable(selector.get(Names.LABEL_UNIT))
          .filter(unit -> selector.equals(selector(unit)));
    }

    Optional<Route> current(Map<String, String> labels) {
      if (!name.equals(labels.get(nameKey()))) {
        return Optional.empty();
      }
      String value = labels.get(readonlyKey());
      return "true".equals(value)
          ? Optional.of(Route.READONLY)
          : "false".equals(value) ? Optional.of(Route.READWRITE) : Optional.empty();
    }

    static String value(Route route) {
      return route == Route.READONLY ? "true" : "false";
    }
  }

  public RoutePlan {
    changes = List.copyOf(changes);
    foreign = List.copyOf(foreign);
  }

  /**
   * Plans the label changes.
   *
   * @param pods the nodes' Pods, and all other Pods with this object's label
   * @param others the names of the other topology objects of this kind in the namespace
   */
  public static RoutePlan of(
      Labels labels, Routes routes, List<LabelledPod> pods, Collection<String> others) {
    var changes = new ArrayList<Change>();
    var foreign = new ArrayList<String>();
    var podsByRoute = new EnumMap<Route, List<String>>(Route.class);
    Optional<String> next = Optional.empty();
    for (LabelledPod pod : pods) {
      String owner = pod.labels().get(labels.nameKey());
      if (owner != null && !owner.equals(labels.name()) && others.contains(owner)) {
        if (routes.observed().containsKey(pod.name())) {
          foreign.add(pod.name());
        }
        continue;
      }
      Optional<Route> desired = routes.ofPod(pod.name(), labels.current(pod.labels()));
      desired.ifPresent(
          route -> podsByRoute.computeIfAbsent(route, one -> new ArrayList<>()).add(pod.name()));
      boolean isNext =
          labels.name().equals(owner) && routes.nextPrimary().equals(Optional.of(pod.name()));
      if (isNext) {
        next = routes.nextPrimary();
      }
      change(labels, desired, isNext, pod).ifPresent(changes::add);
    }
    changes.sort(Comparator.comparing(Change::effect).thenComparing(Change::pod));
    return new RoutePlan(
        changes,
        foreign,
        next.or(() -> only(podsByRoute.get(Route.READWRITE))),
        only(podsByRoute.get(Route.READONLY)));
  }

  private static Optional<String> only(@Nullable List<String> pods) {
    return pods != null && pods.size() == 1 ? Optional.of(pods.getFirst()) : Optional.empty();
  }

  public boolean grantsWrites() {
    return changes.stream().anyMatch(change -> change.effect() == Effect.GRANTS_WRITES);
  }

  /**
   * Returns the label change for one Pod, or empty if none is needed.
   *
   * @param isNextPrimary whether the Pod keeps the object's name label even without a route,
   *     because the read-write Service selects it
   */
  private static Optional<Change> change(
      Labels labels, Optional<Route> desired, boolean isNextPrimary, LabelledPod pod) {
    boolean ours = labels.name().equals(pod.labels().get(labels.nameKey()));
    if (desired.isEmpty() && !ours) {
      return Optional.empty();
    }
    var target = new TreeMap<String, @Nullable String>();
    target.put(labels.nameKey(), desired.isPresent() || isNextPrimary ? labels.name() : null);
    target.put(labels.readonlyKey(), desired.map(Labels::value).orElse(null));
    var different = new TreeMap<String, @Nullable String>();
    target.forEach((key, value) -> {
      if (!Objects.equals(value, pod.labels().get(key))) {
        different.put(key, value);
      }
    });
    if (different.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Change(
            pod.name(), pod.uid(), different, effect(labels.current(pod.labels()), desired)));
  }

  private static Effect effect(Optional<Route> current, Optional<Route> desired) {
    boolean had = isReadWrite(current);
    boolean has = isReadWrite(desired);
    if (had == has) {
      return Effect.OTHER;
    }
    return had ? Effect.WITHDRAWS_WRITES : Effect.GRANTS_WRITES;
  }

  private static boolean isReadWrite(Optional<Route> route) {
    return route.filter(Route.READWRITE::equals).isPresent();
  }
}
