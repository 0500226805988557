package io.upm.operations.operation;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Reasons;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.status.StatusAssembly;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Writes the progress lines of a wait for a UnitSet. A sound start passes through states that look
 * like problems, so a problem is shown only if it lasts or is certain. No line is repeated, and the
 * number of ready units never goes down.
 */
public final class WaitMessages {
  private static final Duration LASTING = Duration.ofSeconds(30);
  private static final Set<String> CERTAIN_REASONS =
      Set.of("Crashed", "Refused", "InvalidSpec", Reasons.IMAGE_UNAVAILABLE);

  private final String name;
  private final ProblemTimer problems = new ProblemTimer(LASTING);
  private final Set<String> shown = new HashSet<>();
  private int mostReady;

  public WaitMessages(String name) {
    this.name = name;
  }

  /** Returns the next line; empty if there is nothing new. */
  public String next(Snapshot snapshot, Instant now) {
    if (!snapshot.found()) {
      return name + " doesn't exist yet";
    }
    StatusView view = StatusAssembly.assemble(snapshot);
    // An open choice delays nothing.
    List<Concern> concerns =
        view.concerns().stream()
            .filter(concern -> !concern.reason().equals(Reasons.NOT_CHOSEN))
            .toList();
    Optional<String> imageProgress =
        concerns.stream()
            .filter(concern -> concern.reason().equals(Reasons.BUILDING_IMAGE))
            .map(Concern::message)
            .findFirst();
    // Nothing can start while the image is being built, so that time counts for no problem.
    problems.observe(
        imageProgress.isPresent()
            ? List.of()
            : concerns.stream().map(WaitMessages::describe).toList(),
        now);
    if (imageProgress.isPresent()) {
      return imageProgress.filter(shown::add).orElse("");
    }
    Optional<String> preparation = snapshot.set().flatMap(WaitMessages::upgradePreparation);
    if (preparation.isPresent()) {
      return preparation.filter(line -> shown.add(ProblemTimer.key(line))).orElse("");
    }
    String stage = stage(snapshot, view.subject());
    boolean newStage = shown.add(stage);
    return concerns.stream()
        .filter(this::isWorthShowing)
        .findFirst()
        .filter(concern -> shown.add(ProblemTimer.key(describe(concern))))
        .map(concern -> stage + "; " + describe(concern))
        .orElse(newStage ? stage : "");
  }

  /** Returns the progress of the check or the backup that comes before an upgrade. */
  private static Optional<String> upgradePreparation(UnitSet set) {
    return Optional.ofNullable(set.getStatus())
        .filter(status -> SetChangeProgress.isObserved(set, status.observedGeneration()))
        .map(UnitSetStatus::upgrade)
        .flatMap(upgrade ->
            switch (upgrade.phase()) {
              case CHECKING ->
                  Optional.of(checking(upgrade.version(), Fields.text(upgrade.message())));
              case BACKING_UP ->
                  Optional.of(
                      "the upgrade is irreversible, so a backup comes first. " + upgrade.message());
              case FAILED, NEEDS_CONSENT, PASSED -> Optional.empty();
            });
  }

  /** Returns the progress line of an upgrade check. */
  public static String checking(String version, String awaited) {
    return "checking version " + version + (awaited.isEmpty() ? "" : ": " + awaited);
  }

  private String stage(Snapshot snapshot, StatusView.Subject subject) {
    if (subject.wasStopped()) {
      return name + " is stopped";
    }
    Optional<UnitSetStatus> status = snapshot.set().map(UnitSet::getStatus);
    String progressing =
        status
            .flatMap(one -> Conditions.find(one.conditions(), ConditionTypes.PROGRESSING))
            .map(Condition::getReason)
            .orElse("");
    String updating = status.map(UnitSetStatus::inUpdate).orElse("false");
    if (progressing.equals("RollingOut") && !updating.equals("false")) {
      return "updating " + updating;
    }
    if (progressing.equals("ScalingIn")) {
      return "removing a unit of %s, which has %d".formatted(name, snapshot.units().size());
    }
    mostReady = Math.max(mostReady, subject.readyUnits());
    if (mostReady > 0) {
      return "%s has %d of %d ready"
          .formatted(name, Math.min(mostReady, subject.wantedUnits()), subject.wantedUnits());
    }
    return snapshot.pods().stream()
            .map(Pod::getStatus)
            .anyMatch(pod -> pod != null && "Running".equals(pod.getPhase()))
        ? name + " is starting"
        : "the Pods of %s are being created".formatted(name);
  }

  private boolean isWorthShowing(Concern concern) {
    return CERTAIN_REASONS.contains(concern.reason()) || problems.hasLasted(describe(concern));
  }

  /** Returns a problem as one line, without its hint. */
  public static String describe(Concern concern) {
    return concern.condition().equals(Concern.WAITING)
        ? "%s is waiting until %s".formatted(concern.about(), concern.reason())
        : "%s: %s"
            .formatted(
                concern.about(),
                concern.message().isBlank() ? concern.reason() : concern.message());
  }
}
