package io.upm.plugin.kit.standby;

import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.capability.StandbyCapability;
import java.time.Duration;
import java.util.function.Supplier;

/** The part of a {@link StandbyCapability} that is the same for all engines. */
public abstract class StandbySteps implements StandbyCapability {
  /** How long archiving may take while writes are stopped. */
  protected static final Duration ARCHIVE_TIMEOUT = Duration.ofSeconds(20);

  private final Supplier<StandbyAgent> standby;

  /**
   * @param standby returns the agent of the plugin's lifecycle, which exists only in a Pod
   */
  protected StandbySteps(Supplier<StandbyAgent> standby) {
    this.standby = standby;
  }

  /** Refuses a set whose spec asks for no switchover. */
  @Override
  public void checkDemotion(ActionContext context) {
    if (StandbyCodec.decodeSettings(context.instance().settings()).isEmpty()) {
      throw PluginException.user(
          "%s has no spec.standbyOf, so it stays the primary."
              .formatted(context.instance().identity().set()));
    }
  }

  @Override
  public final void checkReseeding(ActionContext context) {
    var _ = standby.get().reseeder(context.instance()).prepare();
  }

  @Override
  public final ActionResult reseed(ActionContext context) {
    return standby.get().seed(standby.get().reseeder(context.instance()), context);
  }
}
