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
 * Decides whether a unit's Pod may be evicted now. Pure. The rules:
 *
 * <ol>
 *   <li>The primary is switched over before it is evicted. Its successor must be caught up and not
 *       be due for eviction itself. A unit whose node isn't being drained is preferred.
 *   <li>No unit is evicted during a change of primary, because it might be the next primary.
 *   <li>A unit that its topology can't spare isn't evicted.
 *   <li>An eviction that a PodDisruptionBudget refuses anyway is left to the budget. Otherwise,
 *       units that are evicted at the same time would switch over back and forth until one of them
 *       may go.
 *   <li>An eviction is delayed for at most {@link #MAX_DELAY}, and then not again for {@link
 *       #COOLDOWN}, so a drain always makes progress.
 *   <li>An eviction isn't delayed if no unit can ever take over.
 *   <li>An eviction isn't delayed unless the Pod's node is being drained. Anyone who can reach the
 *       webhook can call it, and must not be able to cause a needless switchover.
 * </ol>
 */
final class DecideEviction {
  /** A switchover takes a second or two, and times out after 20 seconds. */
  static final Duration LIMIT = Duration.ofMinutes(1);

  /** Long enough for a client that retries the eviction only occasionally. */
  static final Duration PASSING = Duration.ofMinutes(10);

  /**
   * The inputs of the decision.
   *
   * @param pod the Pod to be evicted
   * @param others the Pods of the set's other units
   * @param blockedByBudget whether a PodDisruptionBudget refuses the eviction now
   */
  record View(
      TopologyResource topology, UnitPod pod, List<UnitPod> others, boolean refused, Instant now) {}

  /** The answer to an eviction request. */
  sealed interface Verdict {
    /** The Pod is evicted if its PodDisruptionBudget allows it. */
    record Pass() implements Verdict {}

    /**
     * The eviction is refused for now.
     *
     * @param deadline when it will no longer be refused
     * @param message the reason, for the user
     * @param spec the topology spec that requests a switchover; empty if the spec stays as it is
     */
    record PutOff(Instant deadline, String why, Optional<Map<String, Object>> spec)
        implements Verdict {}
  }

  private static final Verdict PASS = new Verdict.Pass();

  private final View view;
  private final Memory memory;
  private final Preference preference;
  private final Instant deadline;

  private DecideEviction(View view) {
    this.view = view;
    this.memory = MemoryFields.read(view.topology().status());
    this.preference = new Preference(view.topology().spec(), memory.epoch());
    this.deadline =
        view.pod()
            .deadline()
            .filter(last -> view.now().isBefore(last.plus(PASSING)))
            .orElseGet(() -> view.now().plus(LIMIT).truncatedTo(ChronoUnit.SECONDS));
  }

  /**
   * Whether the Pod is the primary, the primary is changing, or the topology needs the Pod. Any
   * other Pod can be evicted without further checks.
   */
  static boolean concerns(TopologyResource topology, String pod) {
    Memory memory = MemoryFields.read(topology.status());
    boolean writes = memory.source().filter(pod::equals).isPresent();
    return !topology.deleting()
        && (writes || memory.intent().isPresent() || !needed(topology, pod).isEmpty());
  }

  private static String needed(TopologyResource topology, String pod) {
    return topology.needed().getOrDefault(pod, "");
  }

  static Verdict decide(View view) {
    return new DecideEviction(view).decide();
  }

  private Verdict decide() {
    boolean due = !view.now().isBefore(deadline);
    if (due || view.refused() || view.pod().staying()) {
      return PASS;
    }
    String needed = needed(view.topology(), view.pod().name());
    if (!needed.isEmpty()) {
      return putOff("%s is needed: %s".formatted(view.pod().name(), needed), Optional.empty());
    }
    if (!view.pod().ready() || preference.node().isEmpty()) {
      return PASS;
    }
    return memory.intent().map(this::changing).orElseGet(this::handOver);
  }

  private Verdict changing(Intent intent) {
    return putOff("%s is about to become the primary".formatted(intent.target()), Optional.empty());
  }

  private Verdict handOver() {
    List<UnitPod> heirs =
        view.others().stream()
            .filter(UnitPod::ready)
            .filter(other -> preference.of(other.name()).isPresent())
            .toList();
    if (heirs.isEmpty()) {
      return PASS;
    }
    Optional<String> paused = view.topology().paused();
    if (paused.isPresent()) {
      return putOff(
          "%s is the primary, and the annotation %s prevents a switchover"
              .formatted(view.pod().name(), paused.get()),
          Optional.empty());
    }
    return heirs.stream()
        .filter(this::isFit)
        .min(
            Comparator.comparing((UnitPod heir) -> !isPreferred(heir))
                .thenComparing(heir -> !heir.staying())
                .thenComparing(UnitPod::name))
        .map(heir ->
            putOff(
                "%s is the primary; switching over to %s first"
                    .formatted(view.pod().name(), heir.name()),
                changed(heir)))
        .orElseGet(() ->
            putOff(
                "%s is the primary, and no other unit can take over yet"
                    .formatted(view.pod().name()),
                Optional.empty()));
  }

  /**
   * A unit that was already asked to take over stays the choice, so no second switchover starts.
   */
  private boolean isPreferred(UnitPod heir) {
    return preference.node().filter(heir.name()::equals).isPresent();
  }

  private boolean isFit(UnitPod heir) {
    boolean leaves = heir.deadline().filter(view.now()::isBefore).isPresent();
    return !leaves
        && view.topology()
            .status()
            .path("topology")
            .path(heir.name())
            .path("ready")
            .asBoolean(false);
  }

  private Optional<Map<String, Object>> changed(UnitPod heir) {
    return preference
        .of(heir.name())
        .filter(next -> !StatusDocument.of(next).equals(StatusDocument.of(view.topology().spec())));
  }

  private Verdict putOff(String why, Optional<Map<String, Object>> spec) {
    return new Verdict.PutOff(
        deadline,
        "%s %s: %s. The eviction is allowed from %s at the latest"
            .formatted(
                view.topology().raw().getKind(),
                view.topology().name(),
                why,
                Conditions.time(deadline)),
        spec);
  }
}
