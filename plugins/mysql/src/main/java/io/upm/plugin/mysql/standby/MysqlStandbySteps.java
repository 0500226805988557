package io.upm.plugin.mysql.standby;

import io.upm.plugin.kit.standby.StandbyAgent;
import io.upm.plugin.kit.standby.StandbySteps;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.pitr.BinlogArchiver;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import java.util.function.Supplier;

/**
 * A standby's steps. A demotion ends a source's binary log by making it read-only. A long writing
 * statement makes that fail, and goes on.
 */
public final class MysqlStandbySteps extends StandbySteps {
  private final Supplier<BinlogArchiver> archiver;

  public MysqlStandbySteps(Supplier<StandbyAgent> standby, Supplier<BinlogArchiver> archiver) {
    super(standby);
    this.archiver = archiver;
  }

  @Override
  public boolean isOfferedIn(String mode) {
    return MysqlEngine.replicates(mode);
  }

  @Override
  public ActionDescriptor.Engine stateForDemotion() {
    return ActionDescriptor.Engine.RUNNING;
  }

  @Override
  public String demote(ActionContext context) {
    checkDemotion(context);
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
