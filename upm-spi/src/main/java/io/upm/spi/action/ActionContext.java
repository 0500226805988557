package io.upm.spi.action;

import io.upm.spi.Password;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.util.Optional;

/** The services that the agent provides to a running action. */
public interface ActionContext {
  Instance instance();

  Accounts accounts();

  ProcessRunner processes();

  /**
   * Returns a value of the Secret that the user named for this action, such as the access key of an
   * object store. It is kept only in memory, and dropped when the action ends.
   *
   * @param key the key in the Secret
   * @return empty if the user named no Secret, or it has no such key
   */
  default Optional<Password> secret(String key) {
    return Optional.empty();
  }

  /**
   * Returns an object store to upload data to, or to download it from.
   *
   * @throws UnsupportedOperationException if the agent is older than this method
   */
  default ObjectStore store(StoreLocation location) {
    throw new UnsupportedOperationException("this agent does not support object stores");
  }

  /** Reports the action's progress. It is cheap, and may be called often. */
  void progress(Progress progress);

  /** Logs a line for the user, who sees the most recent ones. It must not contain secrets. */
  default void log(String line) {}

  /** Whether the user has cancelled the action. Check it between steps. */
  boolean cancelled();

  /**
   * The progress of an action.
   *
   * @param done the bytes or items that are done
   * @param total how many there are, or 0 if that is unknown
   * @param message what is being done
   */
  record Progress(long done, long total, String message) {}
}
