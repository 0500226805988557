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
 *   <li>Before the unit that takes the writes is evicted, another one takes them: one that has
 *       everything and isn't to be evicted itself, rather one whose node stays.
 *   <li>While writes change hands nobody is evicted: the one that takes them might be it.
 *   <li>A unit that its topology can't spare isn't evicted.
 *   <li>What a disruption budget refuses anyway is left to it. Otherwise units that are evicted at
 *       the same time would hand the writes to each other until one may go.
 *   <li>An eviction is put off for {@link #LIMIT}, and then for {@link #PASSING} not again:
 *       whatever is in the way, a drain goes on.
 *   <li>Where nobody can take over, ever, it isn't put off at all.
 *   <li>Nor where the Pod's node isn't being emptied. Anybody who reaches the webhook can ask it,
 *       and must not be able to have writes change hands that needn't.
 * </ol>
 */
final class DecideEviction {
  /** A switchover takes a second or two, and is given up after 20. */
  static final Duration LIMIT = Duration.ofMinutes(1);

  /** Long enough for whoever tries again now and then. */
  static final Duration PASSING = Duration.ofMinutes(10);

  /**
   * What is known when a Pod is to be evicted.
   *
   * @param pod the Pod
   * @param others those of the other units
   * @param refused whether a disruption budget refuses it now
   */
  record View(
      TopologyResource topology, UnitPod pod, List<UnitPod> others, boolean refused, Instant now) {}

  /** What is done about a request. */
  sealed interface Verdict {
    /** Nothing: it is evicted, if its disruption budget allows that. */
    record Pass() implements Verdict {}

    /**
     * It is refused for now.
     *
     * @param deadline from when on it isn't
     * @param why one sentence
     * @param spec that has another unit take the writes; empty when nothing is to be changed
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
   * Whether the Pod takes the writes, or somebody is about to, or it is needed: any other may be
   * evicted.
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
    return putOff("%s is about to take the writes".formatted(intent.target()), Optional.empty());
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
          "%s takes the writes, and nobody takes over while there is the annotation %s"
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
                "%s takes the writes; %s is to take them before"
                    .formatted(view.pod().name(), heir.name()),
                changed(heir)))
        .orElseGet(() ->
            putOff(
                "%s takes the writes, and no other unit can take them yet"
                    .formatted(view.pod().name()),
                Optional.empty()));
  }

  /** Whom somebody asked to take over already is asked no more, and no other one is. */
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
        "%s %s: %s. It is evicted by %s at the latest"
            .formatted(
                view.topology().raw().getKind(),
                view.topology().name(),
                why,
                Conditions.time(deadline)),
        spec);
  }
}
