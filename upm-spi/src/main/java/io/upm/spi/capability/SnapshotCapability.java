package io.upm.spi.capability;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.ClonedServer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Backups as snapshots of the data volume. The host takes the snapshot, and creates volumes from
 * it. The engine must be able to recover from it as from a power failure.
 *
 * <p>On such a volume, the agent first moves all files into the folder {@link #COPY}, so the
 * instance has no data until a restore adopts them. That is {@link #restore}, or the restore action
 * of the {@link BackupCapability}, for which the copy is a later state of the backup's database.
 * Either must delete the folder, and whatever makes the data act as their original server.
 */
public non-sealed interface SnapshotCapability extends Capability {
  /** The name of the action that runs {@link #prepare}. A Backup with it is a snapshot. */
  String TAKE_ACTION = "volume-snapshot";

  /** The name of the action that runs {@link #restore}. */
  String RESTORE_ACTION = "restore-volume-snapshot";

  /** The folder in the data volume that has the snapshot's files. */
  String COPY = ".snapshot-copy";

  /** The parameters of {@link #restore}. */
  record RestoreParameters(
      @JsonPropertyDescription("Comma-separated kinds of data that the result may lack.")
          @Nullable String omit,
      @JsonPropertyDescription(ClonedServer.MASK_DESCRIPTION) @Nullable String mask) {}

  /**
   * Makes a running server's volume fit for a snapshot, which follows within minutes. It may run
   * beside any other action. A snapshot must then have every commit from before this call.
   *
   * @return the values to record with the backup
   * @throws io.upm.spi.PluginException of kind USER if a snapshot would lack data
   */
  Map<String, String> prepare(ActionContext context);

  /** Turns the folder {@link #COPY} into the data of an empty instance. It reads no bucket. */
  ActionResult restore(RestoreParameters parameters, ActionContext context);

  @Override
  default Kind kind() {
    return Kind.SNAPSHOTS;
  }
}
