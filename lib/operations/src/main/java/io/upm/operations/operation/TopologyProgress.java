package io.upm.operations.operation;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import io.upm.operations.status.ServiceRows;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Decides from a topology's status and its Services whether a command has taken effect. It does no
 * I/O.
 *
 * <p>A node's {@code ready} means that it matches the spec exactly. A source that accepts writes is
 * not ready while a replica is missing, so the Services are checked as well.
 *
 * @param writers the ready endpoints of the read-write Service, by Pod name or address
 * @param readers the ready endpoints of the read-only Service
 */
public record TopologyProgress(
    GenericKubernetesResource topology, List<String> writers, List<String> readers) {

  /** Takes the Services' endpoints from a snapshot. */
  public static TopologyProgress of(GenericKubernetesResource topology, Snapshot snapshot) {
    Function<String, List<String>> endpoints =
        service ->
            ServiceRows.endpoints(
                snapshot.slices(), Fields.text(Fields.at(topology, "status", service)));
    return new TopologyProgress(
        topology, endpoints.apply("readwriteService"), endpoints.apply("readonlyService"));
  }

  /** Whether a node is the source and has no problem. */
  public boolean isReadySource(String name) {
    return isSettledSource(name) && Boolean.TRUE.equals(node(name).get("ready"));
  }

  /** Whether a switchover to another node than this one is requested, and has not happened yet. */
  public boolean hasPendingSwitchoverAwayFrom(String name) {
    String preferred = TopologyEdit.preferredSource(topology);
    return !preferred.isEmpty()
        && !preferred.equals(name)
        && !Boolean.TRUE.equals(Fields.at(topology, "status", "ready"));
  }

  /** Whether a node is the source, answers the runtime, and gets the clients' writes. */
  boolean servesWrites(String name) {
    return isReadySource(name)
        || (isSettledSource(name)
            && isObserved()
            && isReachable(name)
            && isAmong(writers, name)
            // The Service selects a successor before that is writable.
            && !Boolean.TRUE.equals(node(name).get("readonly")));
  }

  /**
   * Chooses the target of a switchover: the ready replica with the smallest lag.
   *
   * @throws ViewException if there is none
   */
  public String bestSwitchoverTarget() {
    String source = Fields.text(Fields.at(topology, "status", "source"));
    return Fields.entries(Fields.at(topology, "status", "topology")).keySet().stream()
        .filter(name -> !name.equals(source) && Boolean.TRUE.equals(node(name).get("ready")))
        .filter(name -> TopologyEdit.canBecomePreferred(topology, name))
        .min(
            // A node that serves no reads may be lagging, or may have no data, like a Sentinel.
            Comparator.<String, Boolean>comparing(name -> !isAmong(readers, name))
                .thenComparingLong(name ->
                    Objects.requireNonNullElse(
                        Fields.number(node(name).get("lagSeconds")), Long.MAX_VALUE)))
        .orElseThrow(() ->
            new ViewException(
                ViewException.Kind.REFUSED,
                "%s has no ready replica to switch over to."
                    .formatted(topology.getMetadata().getName())));
  }

  /** The progress of a switchover or a promotion. */
  public Poller.Result<TopologyProgress> ofPrimaryChange(String to) {
    if (servesWrites(to)) {
      String problem = Fields.text(node(to).get("problem"));
      return done(to + " is the primary" + (problem.isEmpty() ? "" : ", but " + problem));
    }
    String step = "until %s is the primary".formatted(to);
    // Until then, status describes the time before the request.
    if (!isObserved() || Boolean.TRUE.equals(Fields.at(topology, "status", "ready"))) {
      return waiting(step);
    }
    String predicate = Fields.text(Fields.at(topology, "status", "waitingFor", "predicate"));
    return Poller.Result.blocked(
        this,
        step,
        predicate.isEmpty()
            ? Fields.text(Fields.at(topology, "status", "message"))
            : "until " + predicate);
  }

  /**
   * Checks that a requested change of the primary can still happen.
   *
   * @param startEpoch the topology's epoch at the request
   * @throws ViewException if a failover or another switchover has replaced the request
   */
  public void requireNotSuperseded(String to, long startEpoch) {
    String source = Fields.text(Fields.at(topology, "status", "source"));
    long epoch =
        Objects.requireNonNullElse(
            Fields.number(Fields.at(topology, "status", "epoch")), startEpoch);
    if (epoch > startEpoch
        && !source.equals(to)
        && isObserved()
        && servesWrites(source)
        && TopologyEdit.prefers(topology, source)) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "a failover or another switchover has made %s the primary instead. To try again, run: upm switchover %s --to %s -n %s"
              .formatted(
                  source,
                  topology.getMetadata().getName(),
                  to,
                  topology.getMetadata().getNamespace()),
          "A failover or another switchover has made %s the primary instead.".formatted(source));
    }
  }

  /** The progress of fencing. An unreachable unit is not waited for: it may never come back. */
  public Poller.Result<TopologyProgress> ofFence(String unit) {
    if (!isObserved()) {
      return ofSpecChange();
    }
    if (!isReachable(unit)) {
      return done(
          "%s is unreachable; it will be fenced as soon as it is reachable".formatted(unit));
    }
    return isAmong(readers, unit) || isAmong(writers, unit)
        ? waiting("until no Service sends clients to " + unit)
        : done("");
  }

  /** Done when the runtime has observed the current spec. */
  public Poller.Result<TopologyProgress> ofSpecChange() {
    return isObserved() ? done("") : waiting("until the runtime has observed the change");
  }

  private boolean isObserved() {
    return Objects.equals(
        topology.getMetadata().getGeneration(),
        Fields.number(Fields.at(topology, "status", "observedGeneration")));
  }

  private boolean isSettledSource(String name) {
    return name.equals(Fields.text(Fields.at(topology, "status", "source")))
        && Fields.at(topology, "status", "intent") == null;
  }

  /** An unreachable node stays in the Services, so their endpoints say nothing about it. */
  private boolean isReachable(String name) {
    return !node(name).isEmpty() && !"Unknown".equals(node(name).get("status"));
  }

  private boolean isAmong(List<String> endpoints, String name) {
    return endpoints.contains(name) || endpoints.contains(Fields.text(node(name).get("host")));
  }

  private Map<?, ?> node(String name) {
    return Fields.entries(Fields.at(topology, "status", "topology")).getOrDefault(name, Map.of());
  }

  private Poller.Result<TopologyProgress> done(String message) {
    return new Poller.Result<>(this, true, message);
  }

  private Poller.Result<TopologyProgress> waiting(String message) {
    return new Poller.Result<>(this, false, message);
  }
}
