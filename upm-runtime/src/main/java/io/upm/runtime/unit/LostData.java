package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.EngineContainer;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.Mode;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a unit that had data from silently starting on an empty volume. Has no side effects.
 *
 * <p>The empty volume may belong to a new PVC, or to the same PVC with a replaced disk. Only the
 * agent can see whether a volume is empty, so it always gets the flag, which has no effect on a
 * volume with data. Units that replicate each other's data are left to their topology, which
 * re-clones them.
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
    String last = unit.getStatus() == null ? null : unit.getStatus().dataClaim();
    Optional<EngineContainer> container = EngineContainer.of(unit);
    if (view.engine().isEmpty() || container.isEmpty()) {
      return last;
    }
    EngineDescriptor engine = view.engine().get().descriptor();
    Optional<Pod> pod = view.children().pod();
    if (name(unit, engine).isEmpty()
        || hasTopology(engine, UnitDocuments.mode(unit, container.get()))
        || pod.filter(LostData::hasRole).isPresent()) {
      return null;
    }
    return pod.filter(UnitConditions::isPodReady)
        .filter(ready -> isRunning(view))
        .flatMap(ready -> liveDataClaim(view, engine).filter(claim -> isMountedBy(ready, claim)))
        .map(claim -> name(claim, last, acceptedLoss(unit)))
        .orElse(last);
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
        && engine.keepsData(UnitRules.configInput(engine, valid.document()));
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
    return new Awaited(
        "the unit's data is missing: the volume of PVC %s %s"
            .formatted(name(unit, engine.descriptor()).orElseThrow(), volume),
        "%s%s: upm start unit/%s --accept-data-loss"
            .formatted(restore, startOver, unit.getMetadata().getName()));
  }

  private static @Nullable String acceptedLoss(Unit unit) {
    Map<String, String> annotations = unit.getMetadata().getAnnotations();
    return annotations == null ? null : annotations.get(Names.ANNOTATION_GIVEN_UP);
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

  private static boolean isRunning(UnitView view) {
    return AgentState.of(view) == AgentState.REPORTING
        && view.agent()
            .flatMap(AgentView::report)
            .filter(report -> report.process() == AgentView.Process.RUNNING)
            .isPresent();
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
