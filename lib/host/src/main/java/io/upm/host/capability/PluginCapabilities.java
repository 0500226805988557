package io.upm.host.capability;

import io.upm.records.capability.CapabilityMarkers;
import io.upm.spi.EnginePlugin;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.capability.BackupCapability;
import io.upm.spi.capability.Capability;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All that a plugin can do, whether it declares capabilities or has the actions of SPI 0.1.4. Hosts
 * ask this instead of the plugin. Use it only within a call of the plugin.
 */
public record PluginCapabilities(EnginePlugin plugin, AgentContext context) {

  /** Returns the plugin's own actions, followed by those of its capabilities. */
  public List<AgentAction<?>> actions() {
    var actions = new ArrayList<>(plugin.actions(context));
    for (Capability capability : plugin.capabilities(context)) {
      actions.addAll(CapabilityActions.of(capability, plugin.descriptor()));
    }
    return List.copyOf(actions);
  }

  /** Returns the backups that {@code spec.backup} turns on in a mode. */
  public Optional<BackupProfile> backupProfile(String mode) {
    return plugin
        .backupProfile(mode)
        .or(() ->
            declared(Kind.BACKUPS)
                .map(backups -> ((BackupCapability) backups).methods().getFirst())
                .map(method -> BackupProfile.withoutLogs(method.descriptor().name())));
  }

  /** Whether a running engine gets the passwords of a changed Secret. */
  public boolean rotatesPasswords() {
    try (EngineLifecycle lifecycle = plugin.lifecycle(context)) {
      return lifecycle.liveAccounts().isPresent();
    } catch (RuntimeException e) {
      // Before SPI 0.1.5, a lifecycle only had to work in an agent. Not rotating is the safe side.
      return false;
    }
  }

  public boolean supportsStandby(String mode) {
    return declared(Kind.STANDBY)
        .map(standby -> standby.isOfferedIn(mode))
        .orElseGet(() -> plugin.supportsStandby(mode));
  }

  /**
   * Returns the capabilities of a new set, in the order of their kinds.
   *
   * @param mode {@code spec.topology.mode}; empty for none
   */
  public Set<Kind> kindsIn(String mode) {
    Optional<BackupProfile> backups =
        plugin.backupProfileOfNewSets(mode).or(() -> backupProfile(mode));
    Set<Kind> kinds =
        new CapabilityMarkers(
                actions().stream().map(one -> one.descriptor().name()).collect(Collectors.toSet()),
                backups.isPresent(),
                backups
                    .filter(one -> !one.logAction().isEmpty() || !one.archiveSettings().isEmpty())
                    .isPresent())
            .kinds();
    declared(Kind.ACTIVITY).ifPresent(activity -> kinds.add(activity.kind()));
    if (!supportsStandby(mode)) {
      kinds.remove(Kind.STANDBY);
    }
    plugin.capabilities(context).stream()
        .filter(capability -> !capability.isOfferedIn(mode))
        .forEach(capability -> kinds.remove(capability.kind()));
    return kinds;
  }

  private Optional<Capability> declared(Kind kind) {
    return plugin.capabilities(context).stream().filter(one -> one.kind() == kind).findFirst();
  }
}
