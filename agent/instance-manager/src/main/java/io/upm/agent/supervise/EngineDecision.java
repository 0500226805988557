package io.upm.agent.supervise;

import io.upm.agent.supervise.EngineSituation.Availability;
import io.upm.agent.supervise.EngineSituation.Config;
import io.upm.agent.supervise.EngineSituation.DesiredState;

/**
 * Decides the supervisor's next step, as a pure function.
 *
 * <ol>
 *   <li>Without a document, the desired state is unknown and nothing is changed, except that the
 *       engine is stopped gracefully when the container terminates.
 *   <li>A running engine is stopped only on request, and killed only after its grace period has
 *       expired. For a restart, it is stopped only if everything needed to start it is available.
 *   <li>The engine is started only on an initialized volume, with an active configuration that this
 *       version of the engine has accepted, now or before.
 *   <li>A volume is initialized only after a configuration has been rendered for it, and never
 *       while it awaits a restore.
 * </ol>
 */
final class EngineDecision {
  private EngineDecision() {}

  static EngineStep next(EngineSituation situation) {
    return switch (situation.engine()) {
      case OVERDUE -> EngineStep.KILL;
      case STOPPING -> EngineStep.AWAIT_STOP;
      case PRESENT -> whenPresent(situation);
      case ABSENT -> whenAbsent(situation);
    };
  }

  private static EngineStep whenPresent(EngineSituation situation) {
    if (situation.desired() == DesiredState.END) {
      return EngineStep.STOP;
    }
    if (situation.availability() == Availability.NO_DOCUMENT) {
      return EngineStep.WATCH;
    }
    if (situation.desired() == DesiredState.STOPPED
        || situation.desired() == DesiredState.CHECKED) {
      return EngineStep.STOP;
    }
    if (situation.availability() == Availability.NO_PLUGIN) {
      return EngineStep.WATCH;
    }
    if (situation.config() == Config.DUE && !situation.backingOff()) {
      return EngineStep.CONFIGURE;
    }
    boolean canStartAgain =
        situation.config() != Config.DUE && situation.config() != Config.REFUSED;
    return situation.desired() == DesiredState.RESTART && canStartAgain
        ? EngineStep.STOP
        : EngineStep.WATCH;
  }

  private static EngineStep whenAbsent(EngineSituation situation) {
    if (situation.desired() == DesiredState.END) {
      return EngineStep.FINISH;
    }
    if (situation.availability() == Availability.NO_DOCUMENT) {
      return EngineStep.AWAIT_DOCUMENT;
    }
    if (situation.desired() == DesiredState.STOPPED) {
      return EngineStep.REST;
    }
    if (situation.availability() == Availability.NO_PLUGIN) {
      return EngineStep.AWAIT_PLUGIN;
    }
    if (situation.desired() == DesiredState.CHECKED) {
      return situation.config() == Config.DUE ? EngineStep.CONFIGURE : EngineStep.REST;
    }
    if (situation.backingOff()) {
      return EngineStep.PAUSE;
    }
    return towardsStart(situation);
  }

  private static EngineStep towardsStart(EngineSituation situation) {
    return switch (situation.config()) {
      case DUE, REFUSED -> EngineStep.CONFIGURE;
      case UNCHECKED -> withData(situation, EngineStep.CONFIGURE);
      case GOOD, LAST_GOOD -> withData(situation, EngineStep.START);
    };
  }

  private static EngineStep withData(EngineSituation situation, EngineStep next) {
    return switch (situation.data()) {
      case INITIALIZED -> next;
      case TO_BE_RESTORED -> EngineStep.AWAIT_RESTORE;
      case EMPTY -> EngineStep.INITIALIZE;
    };
  }
}
