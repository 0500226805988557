package io.upm.records.capability;

import io.upm.spi.action.RecoveryActions;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.capability.SnapshotCapability;
import io.upm.spi.topology.StandbyProtocol;
import java.util.EnumSet;
import java.util.Set;

/**
 * What shows the capabilities of one mode, whether a plugin declares them or has the actions of SPI
 * 0.1.4. An Engine object of UPM 0.4.0 has the same facts.
 *
 * @param actions the names of all the plugin's actions
 * @param hasBackups whether {@code spec.backup} has a method in this mode
 * @param hasLogs whether that also stores the logs
 */
public record CapabilityMarkers(Set<String> actions, boolean hasBackups, boolean hasLogs) {

  /** Returns the kinds that they show. Activity has no marker. */
  public Set<Kind> kinds() {
    var kinds = EnumSet.noneOf(Kind.class);
    for (Kind kind : Kind.values()) {
      if (shows(kind)) {
        kinds.add(kind);
      }
    }
    return kinds;
  }

  private boolean shows(Kind kind) {
    return switch (kind) {
      case BACKUPS -> hasBackups;
      case LOG_ARCHIVE -> hasLogs;
      case RECOVERY -> actions.contains(RecoveryActions.LOAD);
      case IMPORT -> actions.contains(ImportCodec.Step.START.action());
      case STANDBY -> actions.contains(StandbyProtocol.DEMOTE_ACTION);
      case UPGRADE_CHECK -> actions.contains(UpgradeActions.CHECK);
      case ONLINE_UPGRADE -> actions.contains(OnlineUpgradeCodec.Action.HAND_OVER.id());
      case SNAPSHOTS -> actions.contains(SnapshotCapability.TAKE_ACTION);
      case ACTIVITY -> false;
    };
  }
}
