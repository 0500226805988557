package io.upm.plugin.postgresql.standby;

import io.upm.plugin.kit.standby.StandbyAgent;
import io.upm.plugin.kit.standby.StandbySteps;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.HandoverGuard;
import io.upm.plugin.postgresql.archive.WalArchiver;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.RestartAsStandby;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import java.util.function.Supplier;

/**
 * A standby's steps. A demotion ends the WAL with a clean shutdown, which the agent does for it.
 */
public final class PostgresStandbySteps extends StandbySteps {
  private final Supplier<WalArchiver> archiver;

  public PostgresStandbySteps(Supplier<StandbyAgent> standby, Supplier<WalArchiver> archiver) {
    super(standby);
    this.archiver = archiver;
  }

  @Override
  public boolean isOfferedIn(String mode) {
    return PostgresEngine.isReplicated(mode);
  }

  @Override
  public ActionDescriptor.Engine stateForDemotion() {
    return ActionDescriptor.Engine.STOPPED;
  }

  @Override
  public void checkDemotion(ActionContext context) {
    super.checkDemotion(context);
    RestartAsStandby.checkpoint(context);
  }

  @Override
  public String demote(ActionContext context) {
    // Clients have written since the switchover began.
    HandoverGuard.requireNoObstacle(context.instance());
    String position =
        archiver.get().finishWithShutdownCheckpoint(context.instance(), ARCHIVE_TIMEOUT);
    StandbyStart.createStandbySignal(PostgresLayout.of(context.instance()).data());
    return position;
  }
}
