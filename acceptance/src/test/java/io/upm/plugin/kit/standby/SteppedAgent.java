package io.upm.plugin.kit.standby;

import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.AgentContext;
import java.time.Duration;

/** A {@link StandbyAgent} whose rounds are run by a simulation instead of its own thread. */
public record SteppedAgent(StandbyAgent agent) {
  public SteppedAgent(AgentContext context, StandbyEngine engine) {
    this(new StandbyAgent(context, engine, _ -> Thread.ofVirtual().unstarted(() -> {})));
  }

  /** Returns the pause until the next round. */
  public Duration runRound() {
    return agent.runRound();
  }

  public ActionResult reseed(ActionContext context) {
    return agent.seed(agent.reseeder(context.instance()), context);
  }

  /** Returns whether a probe or a poll has ended that pause. */
  public boolean takeWakeUps() {
    return agent.takeWakeUps();
  }
}
