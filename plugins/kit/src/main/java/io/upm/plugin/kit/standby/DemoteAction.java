package io.upm.plugin.kit.standby;

import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.topology.StandbyProtocol;
import java.time.Duration;

/**
 * The action that ends a primary's log for a switchover to another cluster. It doesn't hand over:
 * the runtime does that with the result, or else lets the topology make a server writable again.
 */
public abstract class DemoteAction implements AgentAction<DemoteAction.Parameters> {
  /** How long archiving may take while writes are stopped. */
  protected static final Duration ARCHIVE_TIMEOUT = Duration.ofSeconds(20);

  private final ActionDescriptor.Engine engine;

  /** The action has no parameters. */
  public record Parameters() {}

  protected DemoteAction(ActionDescriptor.Engine engine) {
    this.engine = engine;
  }

  /** Stops the writes, archives all of them, and returns the final position. */
  protected abstract String finishLog(ActionContext context);

  @Override
  public final ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        StandbyProtocol.DEMOTE_ACTION, Parameters.class, false, engine, false);
  }

  @Override
  public final String description() {
    return "Stops the primary's writes and archives its last logs. UPM does this for a switchover to a standby in another cluster.";
  }

  @Override
  public final boolean internal() {
    return true;
  }

  /** Refuses a set whose spec asks for no switchover. */
  protected static void requireSwitchover(ActionContext context) {
    if (StandbyCodec.decodeSettings(context.instance().settings()).isEmpty()) {
      throw PluginException.user(
          "%s has no spec.standbyOf, so it stays the primary."
              .formatted(context.instance().identity().set()));
    }
  }

  @Override
  public final ActionResult run(Parameters parameters, ActionContext context) {
    return new ActionResult(
        "every commit is archived", StandbyCodec.encodeFinalPosition(finishLog(context)));
  }
}
