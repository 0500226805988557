package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.EngineContainer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives the condition {@code OOMKilled}. The agent reports the kill of a single process, and the
 * kubelet that of the whole container. The condition itself remembers the latest kill, so it
 * outlives the Pod. Has no side effects.
 */
final class OomCondition {
  /** Long enough that a kill during the night is still shown on the next day. */
  private static final Duration RETENTION = Duration.ofDays(1);

  private OomCondition() {}

  static Optional<Condition> of(UnitView view) {
    return recentKill(view)
        .map(Conditions::time)
        .map(time ->
            new ConditionBuilder()
                .withType(ConditionTypes.OOM_KILLED)
                .withStatus(Conditions.TRUE)
                .withReason("OutOfMemory")
                .withMessage(
                    ("Unit %s ran out of memory at %s, and the kernel killed a process in it. To prevent"
                            + " that, raise spec.resources.limits.memory, or reduce the engine's memory use.")
                        .formatted(view.unit().getMetadata().getName(), time))
                .withObservedGeneration(view.unit().getMetadata().getGeneration())
                .withLastTransitionTime(time)
                .build());
  }

  /** Returns the time until the condition must be removed. */
  static Optional<Duration> remainingTime(UnitView view) {
    return recentKill(view).map(kill -> Duration.between(view.now(), kill.plus(RETENTION)));
  }

  private static Optional<Instant> recentKill(UnitView view) {
    Optional<Instant> recorded =
        Optional.ofNullable(view.unit().getStatus())
            .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.OOM_KILLED))
            .map(Condition::getLastTransitionTime)
            .map(Instant::parse);
    Optional<Instant> reported =
        view.currentReport().flatMap(report -> report.container().lastOomKill());
    return Stream.of(recorded, reported, containerKill(view))
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder())
        .filter(kill -> view.now().isBefore(kill.plus(RETENTION)));
  }

  private static Optional<Instant> containerKill(UnitView view) {
    String engine = EngineContainer.of(view.unit()).map(EngineContainer::type).orElse("");
    return view.children().pod().map(Pod::getStatus).stream()
        .flatMap(status -> status.getContainerStatuses().stream())
        .filter(container -> engine.equals(container.getName()))
        .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
        .flatMap(state -> Optional.ofNullable(state).map(ContainerState::getTerminated).stream())
        .filter(OomCondition::isOomKill)
        .flatMap(ended -> Stream.ofNullable(ended.getFinishedAt()))
        .map(Instant::parse)
        .findFirst();
  }

  /** A container that once lost a process may have this reason even after a clean exit. */
  private static boolean isOomKill(ContainerStateTerminated ended) {
    return "OOMKilled".equals(ended.getReason()) && !Objects.equals(ended.getExitCode(), 0);
  }
}
