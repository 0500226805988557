package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.dump.MemoryTables;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.capability.LogArchiveCapability;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Makes the source's archiver store every commit up to now. */
public record FlushBinlogs(Supplier<BinlogArchiver> archiver) implements LogArchiveCapability {

  @Override
  public ActionResult flush(ActionContext context) {
    Instant until = archiver.get().flush(context.instance());
    var values = new HashMap<>(Map.of(CatalogKeys.UNTIL, until.toString()));
    // A restore follows, and the base backup doesn't know of tables that were created after it.
    values.putAll(LocalMysql.query(context, MemoryTables::find).resultValues());
    return new ActionResult("the binary logs are archived up to " + until, values);
  }
}
