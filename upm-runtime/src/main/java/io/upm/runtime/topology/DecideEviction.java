package io.upm.runtime.topology;

import io.upm.api.Conditions;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a unit's Pod may be evicted now. Has no side effects. The rules:
 *
 * <ol>
 *   <li>The primary is switched over before it is evicted. Its successor must be caught up and not
 *       be due for eviction itself. A unit whose node isn't being drained is preferred.
 *   <li>No unit is evicted during a change of primary, because it might be the next primary.
 *   <li>A unit that its topology can't spare isn't evicted. While such a topology can't be
 *       observed, that applies to every ready unit.
 *   <li>An eviction that a PodDisruptionBudget refuses anyway is left to the budget. Otherwise,
 *       units that are evicted at the same time would switch over back and forth until one of them
 *       may go.
 *   <li>A primary whose switchover would lose data isn't evicted, because its Pod may not be able
 *       to start elsewhere.
 *   <li>Any other eviction is delayed for at most {@link #MAX_DELAY}, and then not again for {@link
 *       #COOLDOWN}, so that a drain makes progress.
 *   <li>An eviction isn't delayed if no unit can ever take over.
 *   <li>An eviction isn't delayed unless the Pod's node is being drained. Anyone who can reach the
 *       webhook can call it, and must not be able to cause a needless switchover.
 * </ol>
 */
final class DecideEviction {
  /** A switchover takes a second or two, and times out after 20 seconds. */
  static final Duration MAX_DELAY = Duration.ofMinutes(1);

  /** Long enough for a client that retries the eviction only occasionally. */
  static final Duration COOLDOWN = Duration.ofMinutes(10);

  /**
   * The inputs of the decision.
   *
   * @param pod the Pod to be evicted
   * @param others the Pods of the set's other units
   * @param blockedByBudget whether a PodDisruptionBudget refuses the eviction now
   */
  record View(
      TopologyResource topology,
      UnitPod pod,
      List<UnitPod> others,
      boolean blockedByBudget,
      Instant now) {}

  /** The answer to an eviction request. */
  sealed interface Verdict {
    /** The Pod is evicted if its PodDisruptionBudget allows it. */
    record Allow() implements Verdict {}

    /** The eviction is refused until the user acts. */
    record Refuse(String message) implements Verdict {}

    /**
     * The eviction is refused for now.
     *
     * @param deadline when it will no longer be refused
     * @param message the reason, for the user
     * @param spec the topology spec that requests a switchover; empty if the spec stays as it is
     */
    record Delay(Instant deadline, String message, Optional<Map<String, Object>> spec)
        implements Verdict {}
  }

  private static final Verdict ALLOW = new Verdict.Allow();

  private final View view;
  private final Memory memory;
  private final PrimaryPreference preference;
  private final Instant deadline;

  private DecideEviction(View view) {
    this.view = view;
    this.memory = MemoryFields.read(view.topology().status());
    this.preference = new PrimaryPreference(view.topology().spec(), memory.epoch());
    this.deadline =
        view.pod()
            .deadline()
            .filter(last -> view.now().isBefore(last.plus(COOLDOWN)))
            .orElseGet(() -> view.now().plus(MAX_DELAY).truncatedTo(ChronoUnit.SECONDS));
  }

  /**
   * Whether the Pod is the primary, the primary is changing, or the topology may need the Pod. Any
   * other Pod can be evicted without further checks.
   */
  static boolean mayDelay(TopologyResource topology, String pod) {
    Memory memory = MemoryFields.read(topology.status());
    boolean isPrimary = memory.source().filter(pod::equals).isPresent();
    return !topology.deleting()
        && (isPrimary
            || memory.intent().isPresent()
            || !neededBecause(topology, pod).isEmpty()
            || isNeedUnknown(topology));
  }

  private static boolean isNeedUnknown(TopologyResource topology) {
    return !topology.neededNodes().isEmpty()
        && Conditions.isTopologyUnobserved(StatusDocument.conditions(topology.status()));
  }

  private static String neededBecause(TopologyResource topology, String pod) {
    return topology.neededNodes().getOrDefault(pod, "");
  }

  static Verdict decide(View view) {
    return new DecideEviction(view).decide();
  }

  private Verdict decide() {
    Optional<String> unreplicated = view.topology().unreplicatedData(view.pod().name());
    if (unreplicated.isPresent()
        && view.pod().ready()
        && !view.pod().nodeInService()
        && !view.others().isEmpty()) {
      return new Verdict.Refuse(
          "%s is the primary, and is not evicted. %s"
              .formatted(view.pod().name(), unreplicated.get()));
    }
    boolean expired = !view.now().isBefore(deadline);
    if (expired || view.blockedByBudget() || view.pod().nodeInService()) {
      return ALLOW;
    }
    String neededReason = neededBecause(view.topology(), view.pod().name());
    if (!neededReason.isEmpty()) {
      return delay("%s is needed: %s".formatted(view.pod().name(), neededReason), Optional.empty());
    }
    if (view.pod().ready() && isNeedUnknown(view.topology())) {
      return delay(
          "%s may be needed, but the topology can't be observed".formatted(view.pod().name()),
          Optional.empty());
    }
    if (!view.pod().ready() || preference.preferredNode().isEmpty()) {
      return ALLOW;
    }
    return memory.intent().map(this::onPrimaryChanging).orElseGet(this::switchOverFirst);
  }

  private Verdict onPrimaryChanging(Intent intent) {
    return delay("%s is about to become the primary".formatted(intent.target()), Optional.empty());
  }

  private Verdict switchOverFirst() {
    List<UnitPod> candidates =
        view.others().stream()
            .filter(UnitPod::ready)
            .filter(other -> preference.specPreferring(other.name()).isPresent())
            .toList();
    if (candidates.isEmpty()) {
      return ALLOW;
    }
    Optional<String> paused = view.topology().pauseAnnotation();
    if (paused.isPresent()) {
      return delay(
          "%s is the primary, and the annotation %s prevents a switchover"
              .formatted(view.pod().name(), paused.get()),
          Optional.empty());
    }
    return candidates.stream()
        .filter(this::canTakeOver)
        .min(
            Comparator.comparing((UnitPod candidate) -> !isPreferred(candidate))
                .thenComparing(candidate -> !candidate.nodeInService())
                .thenComparing(UnitPod::name))
        .map(candidate ->
            delay(
                "%s is the primary; switching over to %s first"
                    .formatted(view.pod().name(), candidate.name()),
                specPreferring(candidate)))
        .orElseGet(() ->
            delay(
                "%s is the primary, and no other unit can take over yet"
                    .formatted(view.pod().name()),
                Optional.empty()));
  }

  /**
   * A unit that was already asked to take over stays the choice, so no second switchover starts.
   */
  private boolean isPreferred(UnitPod candidate) {
    return preference.preferredNode().filter(candidate.name()::equals).isPresent();
  }

  private boolean canTakeOver(UnitPod candidate) {
    boolean beingEvicted = candidate.deadline().filter(view.now()::isBefore).isPresent();
    return !beingEvicted
        && view.topology()
            .status()
            .path("topology")
            .path(candidate.name())
            .path("ready")
            .asBoolean(false);
  }

  private Optional<Map<String, Object>> specPreferring(UnitPod candidate) {
    return preference
        .specPreferring(candidate.name())
        .filter(next -> !StatusDocument.of(next).equals(StatusDocument.of(view.topology().spec())));
  }

  private Verdict delay(String message, Optional<Map<String, Object>> spec) {
    return new Verdict.Delay(
        deadline,
        "%s %s: %s. The eviction is allowed from %s at the latest"
            .formatted(
                view.topology().raw().getKind(),
                view.topology().name(),
                message,
                Conditions.time(deadline)),
        spec);
  }
}
