package io.upm.plugin.mysql.standby;

import io.upm.plugin.kit.standby.DemoteAction;
import io.upm.plugin.mysql.backup.pitr.BinlogArchiver;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import java.util.function.Supplier;

/**
 * Ends a source's binary log by making it read-only. A long writing statement makes that fail, and
 * goes on.
 */
public final class MysqlDemote extends DemoteAction {
  private final Supplier<BinlogArchiver> archiver;

  public MysqlDemote(Supplier<BinlogArchiver> archiver) {
    super(ActionDescriptor.Engine.RUNNING);
    this.archiver = archiver;
  }

  @Override
  protected String finishLog(ActionContext context) {
    requireSwitchover(context);
    // This proves that the unit is the source, and that the bucket works, before the writes stop.
    var _ = archiver.get().flush(context.instance());
    LocalMysql.query(
        context,
        session -> {
          MysqlStandby.makeReadOnly(session, context.instance());
          return true;
        });
    return archiver.get().finish(context.instance(), ARCHIVE_TIMEOUT).toString();
  }
}
