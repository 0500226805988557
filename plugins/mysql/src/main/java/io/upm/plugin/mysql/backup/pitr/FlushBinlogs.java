package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.backup.MemoryTables;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupProfile;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Makes the source's archiver store every commit up to now. */
public record FlushBinlogs(Supplier<BinlogArchiver> archiver)
    implements AgentAction<FlushBinlogs.Parameters> {
  private static final String NAME = BackupProfile.FLUSH_ACTION;

  /** The action has no parameters. */
  public record Parameters() {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        NAME, Parameters.class, false, ActionDescriptor.Engine.RUNNING, true);
  }

  @Override
  public String description() {
    return "Archives the source's current binary log, so that any time up to now can be restored.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Instant until = archiver.get().flush(context.instance());
    var values = new HashMap<>(Map.of(CatalogKeys.UNTIL, until.toString()));
    // A restore follows, and the base backup doesn't know of tables that were created after it.
    values.putAll(LocalMysql.query(context, MemoryTables::find).resultValues());
    return new ActionResult("the binary logs are archived up to " + until, values);
  }
}
