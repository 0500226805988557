package io.upm.agent.supervise;

import io.upm.agent.plugin.ProbationFiles.Probation;
import java.util.Optional;

/**
 * How far a new plugin version has come in its probation.
 *
 * <pre>Stable → Verifying → FirstHour → AwaitingStart → Stable</pre>
 *
 * <p>A rejection returns to {@link Stable} from each of them, and {@link Suspended} interrupts
 * them.
 */
sealed interface ProbationStage {
  /** There is no previous version to return to. */
  record Stable() implements ProbationStage {}

  /** The new version is active, and the previous one is kept. */
  sealed interface OnProbation extends ProbationStage {
    Probation probation();
  }

  /** The new version has yet to find the ready engine ready. */
  record Verifying(Probation probation) implements OnProbation {}

  /** Any fault that the previous version didn't have rejects the new one. */
  record FirstHour(Probation probation) implements OnProbation {}

  /** The hour is over. Only a fault while the engine isn't running rejects the new version. */
  record AwaitingStart(Probation probation) implements OnProbation {}

  /** The previous version is active, to see whether it can start the engine. */
  record Suspended(OnProbation interrupted) implements ProbationStage {}

  /** Returns the stage of the new version, whether or not that is suspended. */
  default Optional<OnProbation> ofCandidate() {
    return switch (this) {
      case Stable _ -> Optional.empty();
      case OnProbation stage -> Optional.of(stage);
      case Suspended suspended -> Optional.of(suspended.interrupted());
    };
  }
}
