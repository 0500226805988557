package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.volume.DiscardReplaced;
import io.upm.plugin.kit.volume.DiscardReplaced.NoParameters;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.util.List;

/** The action {@code discard-replaced}, which must not delete the only copy of a WAL file. */
public record DiscardOnceArchived(DiscardReplaced discard) implements AgentAction<NoParameters> {
  @Override
  public ActionDescriptor<NoParameters> descriptor() {
    return discard.descriptor();
  }

  @Override
  public String description() {
    return discard.description();
  }

  @Override
  public ActionResult run(NoParameters parameters, ActionContext context) {
    List<ReadyWal> unarchived = ReadyWal.pendingInReplacedData(context.instance());
    if (!unarchived.isEmpty()) {
      throw PluginException.user(
          ("%s has WAL that is not archived yet. Run this action again when it is"
                  + " archived; upm status shows whether archiving fails")
              .formatted(
                  context.instance().layout().data().relativize(unarchived.getFirst().data())));
    }
    return discard.run(parameters, context);
  }
}
