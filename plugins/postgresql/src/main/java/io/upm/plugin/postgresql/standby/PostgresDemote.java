package io.upm.plugin.postgresql.standby;

import io.upm.plugin.kit.standby.DemoteAction;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.HandoverGuard;
import io.upm.plugin.postgresql.archive.WalArchiver;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.RestartAsStandby;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import java.util.function.Supplier;

/** Ends a primary's WAL with a clean shutdown, which the agent does for this action. */
public final class PostgresDemote extends DemoteAction {
  private final Supplier<WalArchiver> archiver;

  public PostgresDemote(Supplier<WalArchiver> archiver) {
    super(ActionDescriptor.Engine.STOPPED);
    this.archiver = archiver;
  }

  @Override
  public void precheck(DemoteAction.Parameters parameters, ActionContext context) {
    requireSwitchover(context);
    RestartAsStandby.checkpoint(context);
  }

  @Override
  protected String finishLog(ActionContext context) {
    // Clients have written since the switchover began.
    HandoverGuard.requireNoObstacle(context.instance());
    String position =
        archiver.get().finishWithShutdownCheckpoint(context.instance(), ARCHIVE_TIMEOUT);
    StandbyStart.createStandbySignal(PostgresLayout.of(context.instance()).data());
    return position;
  }
}
