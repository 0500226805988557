package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.standby.password.ServerPasswords;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The engine's part of a standby in another cluster. {@link StandbyAgent} makes one call at a time,
 * except for those that only read their arguments or the bucket.
 */
public interface StandbyEngine {
  /** Returns the engine's id, as in its backup manifests. */
  String engine();

  /** Returns the accounts whose passwords a standby needs. */
  List<Account> sharedAccounts();

  /** Without it, a standby's Secret gets its source's current passwords unchecked. */
  default Optional<ServerPasswords> storedPasswords() {
    return Optional.empty();
  }

  /** Whether a primary resets the passwords of UPM's accounts to those of its Secret. */
  default boolean enforcesSecret() {
    return false;
  }

  LogArchiveSettings archive(Instance instance);

  boolean isWritable(Health health);

  /**
   * Finds the newest full backup that the source's archive continues.
   *
   * @throws PluginException of kind USER if this unit can't restore it
   */
  Optional<Seed> findSeed(Upstream source, ObjectStore store);

  /** Replaces the stopped unit's data with a backup, and keeps any old data on the volume. */
  interface Seed {
    ActionResult restore(ActionContext context);
  }

  /** Whether this unit can apply the logs of a source with that version. */
  boolean canFollow(Instance instance, EngineVersion source);

  /**
   * Returns what a primary publishes for its standbys, such as its position. An omitted key keeps
   * its last value, or that of {@link #release}. While no value changes, a standby that has caught
   * up rarely reads the archive.
   */
  Map<String, String> describePrimary(Instance instance, Health health);

  /** Returns the parameters that a standby compares with its source's, if the engine has any. */
  default Optional<ConfiguredParameters> parameters(Instance instance) {
    return Optional.empty();
  }

  /** Says why a primary must not hand over yet, such as data that its logs lack, and what to do. */
  default Optional<String> handoverObstacle(Instance instance) {
    return Optional.empty();
  }

  /** Makes a primary archive its current log. */
  void flush(Instance instance);

  /** Stops the server's writes until its topology makes it writable again. */
  void fence(Instance instance);

  /**
   * Does the next piece of following. It must continue from the server's state after any restart.
   */
  StandbyProgress follow(Upstream source);

  /**
   * Stops following without making the server writable, and returns the facts with which its
   * topology starts.
   */
  Map<String, String> release(Upstream source);

  /** Closes its sessions, and forgets what it knows about the data. Further calls may follow. */
  void reset();
}
