package io.upm.runtime.topology;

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
 * Changes to the labels on Pods by which Services find them. Only what differs is changed, and
 * writes are taken away from a Pod before they are given to another, so that there are never two at
 * a time. Pure.
 *
 * @param changes in the order in which they are to be made
 * @param foreign Pods that carry the label of another topology object, and are left alone
 * @param writer the one Pod that writes lead to, whether it takes them yet or not; empty when there
 *     is none, or several
 * @param reader the one Pod that reads lead to; empty when there is none, or several
 */
record RoutePlan(
    List<Change> changes, List<String> foreign, Optional<String> writer, Optional<String> reader) {
  /** What a change does about writes; in the order in which changes are made. */
  enum Effect {
    WITHDRAWS_WRITES,
    GRANTS_WRITES,
    OTHER
  }

  /**
   * New labels of one Pod.
   *
   * @param uid of the Pod that was looked at; another Pod of the name is left alone
   * @param labels null removes one
   */
  record Change(String pod, String uid, Map<String, @Nullable String> labels, Effect effect) {}

  /** A Pod and its labels. */
  record LabelledPod(String name, String uid, Map<String, String> labels) {}

  /** The two labels of one topology object. */
  record Labels(String prefix, String name) {
    String nameKey() {
      return prefix + ".name";
    }

    String readonlyKey() {
      return prefix + ".readonly";
    }

    /** What a Service selects. */
    Map<String, String> selector(Route route) {
      return Map.of(nameKey(), name, readonlyKey(), value(route));
    }

    /** What a Service selects that leads to one of them, whatever its route is. */
    Map<String, String> selector(String unit) {
      return Map.of(nameKey(), name, Names.LABEL_UNIT, unit);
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

  RoutePlan {
    changes = List.copyOf(changes);
    foreign = List.copyOf(foreign);
  }

  /**
   * @param pods Pods of the nodes, and all others that carry the object's label
   * @param others names of other topology objects of the kind in the namespace
   */
  static RoutePlan of(
      Labels labels, Routes routes, List<LabelledPod> pods, Collection<String> others) {
    var changes = new ArrayList<Change>();
    var foreign = new ArrayList<String>();
    var leading = new EnumMap<Route, List<String>>(Route.class);
    Optional<String> next = Optional.empty();
    for (LabelledPod pod : pods) {
      String owner = pod.labels().get(labels.nameKey());
      if (owner != null && !owner.equals(labels.name()) && others.contains(owner)) {
        if (routes.observed().containsKey(pod.name())) {
          foreign.add(pod.name());
        }
        continue;
      }
      Optional<Route> wanted = routes.ofPod(pod.name(), labels.current(pod.labels()));
      wanted.ifPresent(
          route -> leading.computeIfAbsent(route, one -> new ArrayList<>()).add(pod.name()));
      boolean isNext = labels.name().equals(owner) && routes.next().equals(Optional.of(pod.name()));
      if (isNext) {
        next = routes.next();
      }
      change(labels, wanted, isNext, pod).ifPresent(changes::add);
    }
    changes.sort(Comparator.comparing(Change::effect).thenComparing(Change::pod));
    return new RoutePlan(
        changes,
        foreign,
        next.or(() -> only(leading.get(Route.READWRITE))),
        only(leading.get(Route.READONLY)));
  }

  private static Optional<String> only(@Nullable List<String> pods) {
    return pods != null && pods.size() == 1 ? Optional.of(pods.getFirst()) : Optional.empty();
  }

  boolean grantsWrites() {
    return changes.stream().anyMatch(change -> change.effect() == Effect.GRANTS_WRITES);
  }

  /**
   * @param stays whether it stays one of the object's Pods without a route, for the Service for
   *     writes leads to it
   */
  private static Optional<Change> change(
      Labels labels, Optional<Route> wanted, boolean stays, LabelledPod pod) {
    boolean ours = labels.name().equals(pod.labels().get(labels.nameKey()));
    if (wanted.isEmpty() && !ours) {
      return Optional.empty();
    }
    var target = new TreeMap<String, @Nullable String>();
    target.put(labels.nameKey(), wanted.isPresent() || stays ? labels.name() : null);
    target.put(labels.readonlyKey(), wanted.map(Labels::value).orElse(null));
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
        new Change(pod.name(), pod.uid(), different, effect(labels.current(pod.labels()), wanted)));
  }

  private static Effect effect(Optional<Route> current, Optional<Route> wanted) {
    boolean had = isForWrites(current);
    boolean has = isForWrites(wanted);
    if (had == has) {
      return Effect.OTHER;
    }
    return had ? Effect.WITHDRAWS_WRITES : Effect.GRANTS_WRITES;
  }

  private static boolean isForWrites(Optional<Route> route) {
    return route.filter(Route.READWRITE::equals).isPresent();
  }
}
