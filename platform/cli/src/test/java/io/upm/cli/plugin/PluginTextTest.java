package io.upm.cli.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageSpec;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.Phase;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.cli.text.PluginText;
import io.upm.operations.plugin.PluginInstallProgress;
import io.upm.operations.plugin.RollbackTarget;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PluginTextTest {
  private static final DesiredCondition SERVING =
      DesiredCondition.is("Ready", "Serving", "version 1.1.0 serves");
  private static final DesiredCondition REFUSED =
      DesiredCondition.not("Ready", "DigestMismatch", "its digest is another one");

  @Test
  void listsVersionsTheOneThatServesFirst() {
    Plugin plugin =
        plugin(
            "1.1.0",
            SERVING,
            entry("1.1.0", "b", Phase.ACTIVE, null),
            entry("1.0.0", "a", Phase.LEAKED, "thread \"timer\""));

    assertThat(PluginText.lines(List.of(plugin)))
        .containsExactly(
            "PLUGIN  VERSION  ENGINE  PHASE   UNITSETS  SIGNED BY  MESSAGE",
            "toy     1.1.0    toy     Active  2         us         -",
            "toy     1.0.0    toy     Leaked  2         us         thread \"timer\"");
  }

  @Test
  void listsWhatIsWantedAndWhyItIsNotThere() {
    Plugin refused = plugin("1.2.0", REFUSED, entry("1.1.0", "b", Phase.ACTIVE, null));
    Plugin fresh = plugin("1.0.0", SERVING);
    fresh.setStatus(null);
    fresh.getMetadata().setName("a-new-one");

    assertThat(PluginText.lines(List.of(refused, fresh)))
        .containsExactly(
            "PLUGIN     VERSION  ENGINE  PHASE   UNITSETS  SIGNED BY  MESSAGE",
            "a-new-one  1.0.0    -       -       -         -          not processed yet",
            "toy        1.2.0    -       -       -         -          its digest is another one",
            "toy        1.1.0    toy     Active  2         us         -");
  }

  @Test
  void saysWhatThereIsWhenNoneIsInstalled() {
    assertThat(PluginListCommand.noPluginsMessage(Optional.of(new TreeMap<>())))
        .contains("no engine is available. To install one, run: upm plugin install");
    assertThat(
            PluginListCommand.noPluginsMessage(
                Optional.of(new TreeMap<>(Map.of("toy", "toys 1.2.0")))))
        .endsWith("These engines are bundled with the runtime: toy (plugin toys 1.2.0)");
    assertThat(PluginListCommand.noPluginsMessage(Optional.empty()))
        .doesNotContain("no engine is available");
  }

  @Test
  void waitsForTheSpecThatItWroteAndEndsAtARefusal() {
    assertThat(PluginInstallProgress.of(plugin("1.1.0", SERVING)))
        .isEqualTo(new PluginInstallProgress(true, false, "version 1.1.0 serves"));
    assertThat(PluginInstallProgress.of(plugin("1.1.0", REFUSED)))
        .isEqualTo(new PluginInstallProgress(false, true, "its digest is another one"));
    assertThat(
            PluginInstallProgress.of(
                plugin("1.1.0", DesiredCondition.not("Ready", "FetchFailed", "it can't be read"))))
        .isEqualTo(new PluginInstallProgress(false, false, "it can't be read"));
    Plugin changed = plugin("1.1.0", SERVING);
    changed.getMetadata().setGeneration(2L);
    assertThat(PluginInstallProgress.of(changed))
        .isEqualTo(
            new PluginInstallProgress(
                false, false, "the runtime has not processed the change yet"));
  }

  @Test
  void rollsBackToTheBuildBeforeOrToOneThatIsNamed() {
    Plugin plugin =
        plugin(
            "1.2.0",
            SERVING,
            entry("1.2.0", "c", Phase.ACTIVE, null),
            entry("1.1.0", "b", Phase.RECLAIMED, null),
            entry("1.0.0", "a", Phase.RECLAIMED, null));

    assertThat(RollbackTarget.of(plugin, null).digest()).isEqualTo("b");
    assertThat(RollbackTarget.of(plugin, "1.0.0").digest()).isEqualTo("a");
    assertThatThrownBy(() -> RollbackTarget.of(plugin, "1.2.0"))
        .hasMessage(
            "no other build of version 1.2.0 of plugin toy is cached. Available versions: 1.1.0, 1.0.0");
  }

  @Test
  void rollsBackToTheActiveBuildAfterAnAutomaticRollback() {
    var versions =
        List.of(
            entry("1.2.0", "c", Phase.RECLAIMED, null), entry("1.1.0", "b", Phase.ACTIVE, null));
    var failed =
        new PluginPackageStatus.Rollout(
            "1.2.0", "c", 1, PluginPackageStatus.RolloutPhase.ROLLED_BACK, "", null, "it hung");
    Plugin plugin = plugin("1.2.0", SERVING);
    plugin.setStatus(
        new PluginPackageStatus(1L, "1.1.0", "b", 0, null, versions, failed, List.of()));

    assertThat(RollbackTarget.of(plugin, null).digest()).isEqualTo("b");
    assertThat(RollbackTarget.of(plugin, "1.2.0").digest()).isEqualTo("c");
  }

  private static Plugin plugin(String version, DesiredCondition ready, VersionStatus... versions) {
    var plugin = new Plugin();
    plugin.getMetadata().setName("toy");
    plugin.getMetadata().setGeneration(1L);
    plugin.setSpec(
        new PluginPackageSpec("file:///toy.zip", version, null, null, null, Map.of(), null));
    plugin.setStatus(
        new PluginPackageStatus(
            1L,
            versions.length == 0 ? null : versions[0].version(),
            versions.length == 0 ? null : versions[0].digest(),
            0,
            null,
            List.of(versions),
            null,
            Conditions.merge(null, List.of(ready), 1L, Instant.EPOCH)));
    return plugin;
  }

  private static VersionStatus entry(
      String version, String digest, Phase phase, @Nullable String holder) {
    return new VersionStatus(
        version, digest, null, phase, null, "toy", List.of(), "us", null, 2, null, holder, null);
  }
}
