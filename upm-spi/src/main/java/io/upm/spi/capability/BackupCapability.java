package io.upm.spi.capability;

import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupDescriptor;
import java.util.List;
import java.util.Optional;

/**
 * Backups and restores. They are actions, because each engine's have parameters of their own. The
 * kit's {@code FileBackups} provides all of them for an engine whose backup is one file.
 *
 * @param methods the actions that take a backup. Unless {@link
 *     io.upm.spi.EnginePlugin#backupProfile} says otherwise, {@code spec.backup} runs the first
 * @param restore the action that {@linkplain AgentAction#restores restores} all of them
 * @param discard the action that deletes a backup
 * @param others related actions, such as the {@linkplain AgentAction#check check} after a test
 *     restore
 */
public record BackupCapability(
    List<AgentAction<?>> methods,
    AgentAction<?> restore,
    AgentAction<?> discard,
    List<AgentAction<?>> others)
    implements Capability {

  /**
   * @throws IllegalArgumentException if an action doesn't declare its role
   */
  public BackupCapability {
    methods = List.copyOf(methods);
    others = List.copyOf(others);
    var discarded = Optional.of(new BackupDescriptor(discard.descriptor().name()));
    if (methods.isEmpty() || !methods.stream().allMatch(one -> one.backup().equals(discarded))) {
      throw new IllegalArgumentException(
          "Backups need a method, and backup() of each method must name the action %s."
              .formatted(discard.descriptor().name()));
    }
    if (!restore.restores()) {
      throw new IllegalArgumentException(
          "restores() of the action %s must be true.".formatted(restore.descriptor().name()));
    }
  }

  @Override
  public Kind kind() {
    return Kind.BACKUPS;
  }
}
