package io.upm.cli.text;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.RolloutPhase;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.cli.text.Table.Column;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders the table of {@code upm plugin list}. */
public final class PluginText {
  private PluginText() {}

  /** No column is truncated, because a truncated message is useless. */
  public static List<String> lines(List<Plugin> plugins) {
    var table =
        new Table(
            Column.of("PLUGIN"),
            Column.of("VERSION"),
            Column.of("ENGINE"),
            Column.of("PHASE"),
            Column.of("UNITSETS"),
            Column.of("SIGNED BY"),
            Column.of("MESSAGE"));
    plugins.stream()
        .sorted(Comparator.comparing(plugin -> plugin.getMetadata().getName()))
        .forEach(plugin -> addRows(table, plugin));
    return table.lines(Integer.MAX_VALUE);
  }

  /** A desired version that is not cached yet gets its own row, with the reason. */
  private static void addRows(Table table, Plugin plugin) {
    String name = plugin.getMetadata().getName();
    PluginPackageStatus status = plugin.getStatus();
    List<VersionStatus> versions = status == null ? List.of() : status.versions();
    String desired = plugin.getSpec().version();
    String message = notReadyMessage(status);
    boolean cached = versions.stream().anyMatch(one -> one.version().equals(desired));
    if (!cached) {
      table.row(name, desired, "", "", "", "", message.isEmpty() ? "not processed yet" : message);
    }
    for (VersionStatus version : versions) {
      boolean isDesired = version.version().equals(desired);
      table.row(
          name,
          version.version(),
          Objects.requireNonNullElse(version.engine(), ""),
          phase(status, version),
          Integer.toString(version.unitSets()),
          Objects.requireNonNullElse(version.signedBy(), ""),
          isDesired && !message.isEmpty()
              ? message
              : Objects.requireNonNullElse(version.heldBy(), ""));
    }
  }

  /** A version in a canary rollout is shown with the phase Canary. */
  private static String phase(@Nullable PluginPackageStatus status, VersionStatus version) {
    return Optional.ofNullable(status)
        .map(PluginPackageStatus::rollout)
        .filter(rollout -> rollout.digest().equals(version.digest()))
        .filter(rollout -> rollout.phase() == RolloutPhase.CANARY)
        .map(rollout -> "Canary")
        .orElseGet(() -> displayName(version.phase()));
  }

  private static String notReadyMessage(@Nullable PluginPackageStatus status) {
    return Optional.ofNullable(status)
        .flatMap(one -> Conditions.find(one.conditions(), ConditionTypes.READY))
        .filter(ready -> !Conditions.TRUE.equals(ready.getStatus()))
        .map(Condition::getMessage)
        .orElse("");
  }

  /** A phase that only a newer runtime knows is null. */
  private static String displayName(PluginPackageStatus.@Nullable Phase phase) {
    String name = phase == null ? "UNKNOWN" : phase.name();
    return name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT);
  }
}
