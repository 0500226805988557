package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.ownership.TakeOverFolder.Parameters;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.time.InstantSource;

/** The action {@link TakeOverFolder} for an engine that has no {@code StandbyAgent}. */
public record TakeOverFolderAtNextBackup(InstantSource clock) implements AgentAction<Parameters> {
  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return TakeOverFolder.DESCRIPTOR;
  }

  @Override
  public String description() {
    return TakeOverFolder.DESCRIPTION;
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    ScheduledRegistration.requestTakeover(context.instance(), clock.instant());
    return TakeOverFolder.resultFor(context.instance());
  }
}
