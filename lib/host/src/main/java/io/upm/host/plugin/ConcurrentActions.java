package io.upm.host.plugin;

import io.upm.records.capability.OnlineUpgradeCodec;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.capability.SnapshotCapability;

/** The actions that the runtime and the agent run beside any other action of a unit. */
public final class ConcurrentActions {
  private ConcurrentActions() {}

  /** A session may block the running action, and an action that only reads need not wait for it. */
  public static boolean includes(String action) {
    return EngineActivity.SESSION_ACTIONS.contains(action)
        || action.equals(ProvisionDescriptor.END_SESSIONS_ACTION)
        || RecoveryActions.onlyReads(action)
        || action.equals(RecoveryActions.CREATE_RESTORE_POINT)
        || UpgradeActions.CHECK.equals(action)
        || SnapshotCapability.TAKE_ACTION.equals(action)
        // Clients may be waiting for these, and they exclude each other in the server.
        || OnlineUpgradeCodec.isAction(action);
  }
}
