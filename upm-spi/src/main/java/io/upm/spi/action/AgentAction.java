package io.upm.spi.action;

import java.util.Optional;

/** An operation that the agent runs in the database's Pod, such as a backup. */
public interface AgentAction<P extends Record> {
  ActionDescriptor<P> descriptor();

  /**
   * Returns one sentence for users about what the action does. {@code upm explain} and the engine's
   * reference page show it. It is not part of the descriptor, so that agents that are older than
   * this method can still load the plugin.
   */
  default String description() {
    return "";
  }

  /** Describes the backups that the action takes; empty if it takes none. */
  default Optional<BackupDescriptor> backup() {
    return Optional.empty();
  }

  /**
   * Describes the declared databases or users that the action provisions; empty if it provisions
   * none.
   */
  default Optional<ProvisionDescriptor> provision() {
    return Optional.empty();
  }

  /**
   * Describes the backups that the action verifies after a test restore; empty if it checks no
   * data.
   */
  default Optional<CheckDescriptor> check() {
    return Optional.empty();
  }

  /**
   * Whether the action restores an instance onto an empty data volume, so that a {@code UnitSet}
   * can start from a backup ({@code spec.restoreFrom}). Such an action needs a stopped engine. It
   * is started on a volume without an instance, with the engine's configuration in place. If there
   * is an instance nevertheless, the action must not touch it unless a parameter says so.
   */
  default boolean restores() {
    return false;
  }

  /**
   * Whether the action is a step that only a topology or a command of UPM runs, so that a console
   * doesn't offer it. Actions that provision, check or delete something for the host are internal
   * anyway.
   */
  default boolean internal() {
    return false;
  }

  /**
   * Checks for failures that can be detected in advance, such as an unreachable peer, and changes
   * nothing. It is called before a running engine is stopped for the action, to avoid needless
   * downtime.
   *
   * @throws io.upm.spi.PluginException if the action would fail
   */
  default void precheck(P parameters, ActionContext context) {}

  /**
   * Runs the action on its own thread, which is interrupted when the action is cancelled.
   *
   * @throws io.upm.spi.PluginException if the action failed
   */
  ActionResult run(P parameters, ActionContext context);
}
