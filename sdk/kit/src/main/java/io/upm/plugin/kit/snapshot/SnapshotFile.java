package io.upm.plugin.kit.snapshot;

import io.upm.plugin.kit.volume.DataExchange;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** What an engine contributes to {@link FileBackups}. */
public interface SnapshotFile {

  /** Returns the name of a backup's only object. It must never change. */
  String fileName();

  /**
   * Returns the directory that a restore replaces. Call its {@link DataExchange#finish} first in
   * the lifecycle's {@code isInitialized} and {@code initialize}.
   */
  DataExchange data(Instance instance);

  /**
   * Writes a consistent snapshot with all that the running server has acknowledged.
   *
   * @param file on the data volume; it doesn't exist yet
   * @return its position in the server's history, such as a revision; empty if there is none
   */
  String save(Path file, ActionContext context) throws IOException;

  /**
   * Builds a data directory from a snapshot, while the engine is stopped. For {@code
   * spec.restoreFrom}, it runs on each unit of the new set. That set has its own passwords, so if
   * the snapshot has those of UPM's accounts, set the ones of {@code context.accounts()}.
   *
   * @param newData the directory, which doesn't exist yet
   * @param origin the backup's location, which is the same on all units
   */
  void restore(Path file, Path newData, String origin, ActionContext context) throws IOException;

  /** Is called once the restored data are in place. It may be repeated. */
  default void onRestored(Instance instance) {}

  /**
   * Reads the data of a running server after a test restore, and returns a sentence about them.
   *
   * @param position what {@link #save} has returned for the restored backup, if that is known
   * @throws io.upm.spi.PluginException of kind USER if data are damaged or missing
   */
  String check(Optional<String> position, ActionContext context) throws IOException;
}
