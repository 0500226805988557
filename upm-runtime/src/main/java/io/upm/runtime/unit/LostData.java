package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.EngineContainer;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.Mode;
import io.upm.spi.instance.Health;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a unit that had data from silently starting on an empty volume. Has no side effects.
 *
 * <p>The empty volume may belong to a new PVC, or to the same PVC with a replaced disk. Only the
 * agent can see whether a volume is empty, so it always gets the flag, which has no effect on a
 * volume with data.
 *
 * <p>A member of a topology is guarded only if its plugin reports {@link Health#HAS_DATA}. Other
 * topologies wait by themselves, unless they were restored without their status. The flag is lifted
 * only after the agent has found the volume empty while a copy has the data. Lifting it in advance
 * would be too late to undo when all units fail together.
 */
final class LostData {
  /** Separates the PVC's UID from the number of times that the unit has started empty on it. */
  private static final String GENERATION_SEPARATOR = "/";

  private LostData() {}

  /**
   * Returns the id of the data that the unit last had: the UID of its PVC, followed by a number if
   * a loss was accepted on that PVC before. Returns null if there is nothing to remember.
   */
  static @Nullable String dataId(UnitView view) {
    Unit unit = view.unit();
    String last = lastDataId(unit);
    Optional<EngineContainer> container = EngineContainer.of(unit);
    if (view.engine().isEmpty() || container.isEmpty()) {
      return last;
    }
    EngineDescriptor engine = view.engine().get().descriptor();
    Optional<Pod> pod = view.children().pod();
    Optional<Health> health = pod.filter(UnitConditions::isPodReady).flatMap(_ -> running(view));
    Optional<String> hasData = health.map(one -> one.facts().get(Health.HAS_DATA));
    boolean isMember =
        hasTopology(engine, container.get().modeIn(unit))
            || pod.filter(LostData::hasRole).isPresent();
    if (name(unit, engine).isEmpty() || (isMember && health.isPresent() && hasData.isEmpty())) {
      return null;
    }
    return pod.filter(_ -> health.isPresent() && !hasData.equals(Optional.of("false")))
        .flatMap(ready -> liveDataClaim(view, engine).filter(claim -> isMountedBy(ready, claim)))
        .map(claim -> name(claim, last, acceptedLoss(unit)))
        .orElse(last);
  }

  /** A recreated Unit has no status yet, so its set passes on the id that it had. */
  private static @Nullable String lastDataId(Unit unit) {
    String reported = unit.getStatus() == null ? null : unit.getStatus().dataClaim();
    if (reported != null) {
      return reported;
    }
    String previous = annotation(unit, Names.ANNOTATION_PREVIOUS_DATA);
    return previous != null ? previous : originalUid(unit);
  }

  /** Velero restores a Unit and its topology without the status that remembers their data. */
  private static @Nullable String originalUid(Unit unit) {
    String uid = annotation(unit, Names.ANNOTATION_HAD_DATA);
    return Objects.equals(uid, unit.getMetadata().getUid()) ? null : uid;
  }

  /** A loss is accepted only once, so the data that is created afterwards gets a new id. */
  private static String name(
      PersistentVolumeClaim claim, @Nullable String last, @Nullable String acceptedLoss) {
    String uid = claim.getMetadata().getUid();
    if (last == null || !isOn(claim, last)) {
      return uid;
    }
    return last.equals(acceptedLoss) ? uid + GENERATION_SEPARATOR + (generation(last) + 1) : last;
  }

  private static boolean isOn(PersistentVolumeClaim claim, String data) {
    return data.split(GENERATION_SEPARATOR, 2)[0].equals(claim.getMetadata().getUid());
  }

  private static int generation(String data) {
    int end = data.indexOf(GENERATION_SEPARATOR);
    return end < 0 ? 1 : Integer.parseInt(data.substring(end + 1));
  }

  /** Whether the engine must not start on an empty volume. */
  static boolean mustNotStartEmpty(UnitView view, UnitRules.Verdict.Valid valid) {
    String previousData = dataId(view);
    Engine engine = valid.subject().engine();
    return previousData != null
        && !previousData.equals(acceptedLoss(view.unit()))
        && view.copies().stream().noneMatch(LostData::hasData)
        && engine.keepsData(UnitRules.configInput(engine, valid.document()));
  }

  /** A copy that doesn't report it is guarded like this unit, so it isn't ready without data. */
  private static boolean hasData(Health copy) {
    String reported = copy.facts().get(Health.HAS_DATA);
    return reported == null ? copy.ready() : Boolean.parseBoolean(reported);
  }

  /** Whether the agent has found the data volume empty, and waits. */
  static boolean isEmpty(Optional<AgentView> agent) {
    return agent
        .filter(AgentView::connected)
        .flatMap(AgentView::report)
        .filter(report -> report.process() == AgentView.Process.AWAITING_RESTORE)
        .isPresent();
  }

  /**
   * Returns the names of the units that hold the same data. A topology object that the user wrote
   * has a layout of its own, so any other unit of the set may be one.
   */
  static List<String> copies(Unit unit, Engine engine) {
    int own = UnitLabels.ordinal(unit);
    int count = UnitLabels.count(unit);
    String mode = EngineContainer.of(unit).map(one -> one.modeIn(unit)).orElse("");
    Optional<String> set = UnitLabels.set(unit);
    if (set.isEmpty() || !hasTopology(engine.descriptor(), mode)) {
      return List.of();
    }
    Stream<Integer> ordinals =
        UnitLabels.topologyMode(unit).isPresent()
            ? engine.copies(mode, own, count).stream()
            : IntStream.range(0, count).filter(other -> other != own).boxed();
    return ordinals.sorted().map(ordinal -> Names.unit(set.get(), ordinal)).toList();
  }

  /** Describes the loss, and the choices that the user has. */
  static Awaited askUser(UnitView view, Engine engine) {
    Unit unit = view.unit();
    Optional<PersistentVolumeClaim> live = liveDataClaim(view, engine.descriptor());
    String previousData = dataId(view);
    String volume =
        live.filter(claim -> previousData != null && isOn(claim, previousData)).isPresent()
            ? "had it before, and is now empty"
            : "is new%s and empty"
                .formatted(
                    live.map(claim ->
                            " (created " + claim.getMetadata().getCreationTimestamp() + ")")
                        .orElse(""));
    String restore =
        engine.restorers().isEmpty()
            ? ""
            : "restore a backup with a GrpcCall with action %s, or "
                .formatted(String.join(" or ", engine.restorers().keySet()));
    String startOver =
        unit.getSpec().restoreFrom() == null
            ? "start without data"
            : "start from spec.restoreFrom, which is older than the lost data";
    String missing =
        "the unit's data is missing: the volume of PVC %s %s"
            .formatted(name(unit, engine.descriptor()).orElseThrow(), volume);
    String choices = restore + startOver + ": upm start %s --accept-data-loss";
    List<String> copies = copies(unit, engine);
    return copies.isEmpty()
        ? new Awaited(missing, choices.formatted("unit/" + unit.getMetadata().getName()))
        : new Awaited(
            missing + ", and no running unit has a copy",
            "start %s if it still has the data; otherwise %s"
                .formatted(
                    String.join(" or ", copies),
                    choices.formatted(UnitLabels.set(unit).orElseThrow())));
  }

  private static @Nullable String acceptedLoss(Unit unit) {
    return annotation(unit, Names.ANNOTATION_GIVEN_UP);
  }

  private static @Nullable String annotation(Unit unit, String key) {
    Map<String, String> annotations = unit.getMetadata().getAnnotations();
    return annotations == null ? null : annotations.get(key);
  }

  static boolean hasTopology(EngineDescriptor engine, String mode) {
    return engine
        .mode(mode)
        .or(() -> engine.modes().stream().findFirst())
        .map(Mode::topologyKind)
        .filter(kind -> !kind.isEmpty())
        .isPresent();
  }

  /** Detects a Pod that belongs to a user-created topology object, whatever its mode is. */
  private static boolean hasRole(Pod pod) {
    Map<String, String> labels = pod.getMetadata().getLabels();
    return labels != null && labels.keySet().stream().anyMatch(DelayedEviction::isRoleLabel);
  }

  private static Optional<Health> running(UnitView view) {
    return view.currentReport()
        .filter(report -> report.process() == AgentView.Process.RUNNING)
        .map(AgentView.Report::health);
  }

  /** A PVC that was created while the Pod ran is for the next Pod. This one has the old volume. */
  private static boolean isMountedBy(Pod pod, PersistentVolumeClaim claim) {
    String created = Objects.requireNonNullElse(claim.getMetadata().getCreationTimestamp(), "");
    String started = pod.getStatus().getStartTime();
    return created.compareTo(pod.getMetadata().getCreationTimestamp()) <= 0
        || (started != null && created.compareTo(started) <= 0);
  }

  private static Optional<PersistentVolumeClaim> liveDataClaim(
      UnitView view, EngineDescriptor engine) {
    return name(view.unit(), engine).map(view.children().claims()::get);
  }

  /** Returns the name of the data PVC, or empty if the data isn't on a PVC. */
  private static Optional<String> name(Unit unit, EngineDescriptor engine) {
    return unit.getSpec().volumeClaimTemplates().stream()
        .filter(template -> template.metadata().name().equals(engine.dataVolume().name()))
        .map(template -> ClaimObjects.name(unit, template))
        .findFirst();
  }
}
