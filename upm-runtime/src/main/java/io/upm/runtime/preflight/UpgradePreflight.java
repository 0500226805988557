package io.upm.runtime.preflight;

import io.upm.runtime.engine.EngineRegistry;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of the check before an upgrade of UPM, which {@code upm preflight} and the chart's
 * hook print.
 */
public record UpgradePreflight(List<UpgradeObstacle> obstacles) {
  /**
   * Checks an installation. Has no side effects.
   *
   * @param bundled the plugins of the new release
   */
  public static UpgradePreflight of(CurrentInstallation installation, EngineRegistry bundled) {
    return new UpgradePreflight(OldPrograms.in(installation, bundled))
        .and(UnstatedChoices.in(installation.sets(), bundled));
  }

  public UpgradePreflight and(List<UpgradeObstacle> further) {
    return new UpgradePreflight(Stream.concat(obstacles.stream(), further.stream()).toList());
  }

  public boolean passed() {
    return obstacles.isEmpty();
  }

  public String text() {
    if (passed()) {
      return "UPM can be upgraded to this release.\n";
    }
    return obstacles.stream()
        .map(one ->
            "%s\n%s%s\n".formatted(one.object(), one.problem().indent(2), one.remedy().indent(2)))
        .collect(
            Collectors.joining(
                "",
                "",
                "UPM can't be upgraded yet, and this check has changed nothing. If manifests in Git declare these objects, change them there.\n"));
  }
}
