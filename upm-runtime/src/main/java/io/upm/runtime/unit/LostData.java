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
 * A unit that had data: if its volume is empty, the engine doesn't begin with it as if nothing had
 * happened. That may be the volume of another claim, or of the same one with another disk below.
 * Only the agent sees which, so it is told always; what has data isn't touched by that. Units that
 * hold the same data as others are left to their topology, which fills them. Pure.
 */
final class LostData {
  /** Between the claim's UID and how often it has been begun with. */
  private static final String AGAIN = "/";

  private LostData() {}

  /**
   * Name of the data that the unit had last: UID of their claim, and a number when others were
   * given up there before. Null when there is nothing to remember.
   */
  static @Nullable String claim(UnitView view) {
    Unit unit = view.unit();
    String last = unit.getStatus() == null ? null : unit.getStatus().dataClaim();
    Optional<EngineContainer> container = EngineContainer.of(unit);
    if (view.engine().isEmpty() || container.isEmpty()) {
      return last;
    }
    EngineDescriptor engine = view.engine().get().descriptor();
    Optional<Pod> pod = view.children().pod();
    if (name(unit, engine).isEmpty()
        || hasTopology(engine, Documents.mode(unit, container.get()))
        || pod.filter(LostData::hasRole).isPresent()) {
      return null;
    }
    return pod.filter(UnitConditions::podReady)
        .filter(ready -> isRunning(view))
        .flatMap(ready -> live(view, engine).filter(claim -> isOf(ready, claim)))
        .map(claim -> name(claim, last, givenUp(unit)))
        .orElse(last);
  }

  /** Data are given up once: what is begun with after that is named otherwise. */
  private static String name(
      PersistentVolumeClaim claim, @Nullable String last, @Nullable String givenUp) {
    String uid = claim.getMetadata().getUid();
    if (last == null || !isOn(claim, last)) {
      return uid;
    }
    return last.equals(givenUp) ? uid + AGAIN + (times(last) + 1) : last;
  }

  private static boolean isOn(PersistentVolumeClaim claim, String data) {
    return data.split(AGAIN, 2)[0].equals(claim.getMetadata().getUid());
  }

  private static int times(String data) {
    int end = data.indexOf(AGAIN);
    return end < 0 ? 1 : Integer.parseInt(data.substring(end + 1));
  }

  /** Whether an empty volume isn't to be begun with. */
  static boolean wouldBeLost(UnitView view, UnitRules.Verdict.Fine fine) {
    String had = claim(view);
    Engine engine = fine.subject().engine();
    return had != null
        && !had.equals(givenUp(view.unit()))
        && engine.keepsData(UnitRules.input(engine, fine.document()));
  }

  /** What the user has to decide. */
  static Awaited ask(UnitView view, Engine engine) {
    Unit unit = view.unit();
    Optional<PersistentVolumeClaim> live = live(view, engine.descriptor());
    String had = claim(view);
    String volume =
        live.filter(claim -> had != null && isOn(claim, had)).isPresent()
            ? "had them, and is empty"
            : "is new%s, and empty"
                .formatted(
                    live.map(claim -> " since " + claim.getMetadata().getCreationTimestamp())
                        .orElse(""));
    String restore =
        engine.restorers().isEmpty()
            ? ""
            : "restore a backup by a GrpcCall with action %s, or "
                .formatted(String.join(" or ", engine.restorers().keySet()));
    String begin =
        unit.getSpec().restoreFrom() == null
            ? "begin without data"
            : "begin with what spec.restoreFrom names, which is older than what was lost";
    return new Awaited(
        "the unit's data: the volume of claim %s %s"
            .formatted(name(unit, engine.descriptor()).orElseThrow(), volume),
        "%s%s: upm start unit/%s --accept-data-loss"
            .formatted(restore, begin, unit.getMetadata().getName()));
  }

  private static @Nullable String givenUp(Unit unit) {
    Map<String, String> annotations = unit.getMetadata().getAnnotations();
    return annotations == null ? null : annotations.get(Names.ANNOTATION_GIVEN_UP);
  }

  private static boolean hasTopology(EngineDescriptor engine, String mode) {
    return engine
        .mode(mode)
        .or(() -> engine.modes().stream().findFirst())
        .map(Mode::topologyKind)
        .filter(kind -> !kind.isEmpty())
        .isPresent();
  }

  /** One that somebody's own topology object has, whatever its mode. */
  private static boolean hasRole(Pod pod) {
    Map<String, String> labels = pod.getMetadata().getLabels();
    return labels != null && labels.keySet().stream().anyMatch(LateEviction::isRole);
  }

  private static boolean isRunning(UnitView view) {
    return AgentState.of(view) == AgentState.REPORTING
        && view.agent()
            .flatMap(AgentView::report)
            .filter(report -> report.process() == AgentView.Process.RUNNING)
            .isPresent();
  }

  /**
   * A claim that was made while the Pod ran is for the next one; this one has the former volume.
   */
  private static boolean isOf(Pod pod, PersistentVolumeClaim claim) {
    String made = Objects.requireNonNullElse(claim.getMetadata().getCreationTimestamp(), "");
    String started = pod.getStatus().getStartTime();
    return made.compareTo(pod.getMetadata().getCreationTimestamp()) <= 0
        || (started != null && made.compareTo(started) <= 0);
  }

  private static Optional<PersistentVolumeClaim> live(UnitView view, EngineDescriptor engine) {
    return name(view.unit(), engine).map(view.children().claims()::get);
  }

  /** Name of the claim for the data; empty when they lie elsewhere. */
  private static Optional<String> name(Unit unit, EngineDescriptor engine) {
    return unit.getSpec().volumeClaimTemplates().stream()
        .filter(template -> template.metadata().name().equals(engine.dataVolume().name()))
        .map(template -> ClaimObjects.name(unit, template))
        .findFirst();
  }
}
