package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;

/** A deletion of a backup that the {@link FolderGuard} keeps out of another set's folder. */
public record GuardedDiscard(AgentAction<SourceParameters> discard)
    implements AgentAction<SourceParameters> {
  @Override
  public ActionDescriptor<SourceParameters> descriptor() {
    return discard.descriptor();
  }

  @Override
  public String description() {
    return discard.description();
  }

  @Override
  public ActionResult run(SourceParameters parameters, ActionContext context) {
    new FolderGuard().checkDeletion(parameters, context);
    return discard.run(parameters, context);
  }
}
