package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Names;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.engine.RevisedDefault;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which sets get a revised default. */
class DefaultsTableTest {
  private static final RevisedDefault LINKS =
      new RevisedDefault("Links", "It has more links.", Map.of("max_links", "7", "removed", "1"));
  private static final RevisedDefault BUFFER =
      new RevisedDefault("Buffer", "It is faster.", Map.of("buffer", "2M"));

  private final SetWorld world = new SetWorld("spec/parameters={}");

  @Test
  void aNewSetKeepsItsValuesWhenThePluginIsRolledBack() {
    world.engine.revise(LINKS);
    world.run();
    assertThat(outdated()).isEmpty();

    world.engine.revise();
    world.edit("spec/parameters={}", "spec/units=4").run();

    assertThat(world.unit(3).getSpec().parameters()).hasToString("{max_links=\"7\"}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Max-Links", "max.links", "maxLinks"})
  void theSpecWinsInAnySpelling(String name) {
    world.edit("spec/parameters={%s: 9}".formatted(name)).run();
    world.engine.revise(LINKS);
    assertThat(outdated()).isEmpty();

    adopt("Links");

    assertThat(world.unit(0).getSpec().parameters()).containsOnlyKeys(name);
  }

  @Test
  void anOlderSetChangesOnlyByAdoptionAndKeepsWhatItHasAdopted() {
    world.run();
    String before = CanonicalJson.hash(world.units);
    world.engine.revise(LINKS, BUFFER);
    world.run();
    assertThat(CanonicalJson.hash(world.units)).isEqualTo(before);
    assertThat(outdated().orElseThrow().message())
        .isEqualTo(
            "Buffer: It is faster. It sets buffer=2M (after a restart).\nLinks: It has more links. It sets max_links=7.");

    adopt(" links, Bufer");
    assertThat(world.set.getStatus().conditions())
        .anyMatch(one -> one.getMessage().contains("\"Bufer\" in the annotation"));
    adopt("");

    assertThat(world.unit(0).getSpec().parameters()).containsOnlyKeys("max_links");
    assertThat(outdated().orElseThrow().reason()).isEqualTo("Buffer");
  }

  @Test
  void aPausedSetStaysOutdated() {
    world.run();
    world.engine.revise(LINKS);
    world.edit("spec/parameters={}", "spec/pause=true");

    adopt("Links");

    assertThat(outdated().orElseThrow().reason()).isEqualTo("Links");
  }

  @Test
  void anOlderSetAdoptsTheBackupMethodAndZones() {
    world.run();
    world.units.values().forEach(unit -> unit.getSpec().template().spec().setAffinity(null));
    world.engine.backupProfileOfNewSets(new BackupProfile("copy", "", Map.of("destination", "TO")));
    assertThat(outdated()).isEmpty();
    world.edit("spec/backup={store: s3}", "spec/units=4");
    assertThat(outdated().orElseThrow().reason()).isEqualTo("BackupMethod");

    adopt("BackupMethod,ZoneSpread");
    adopt("");

    assertThat(outdated()).isEmpty();
    assertThat(world.view().set().getSpec().backup())
        .hasFieldOrPropertyWithValue("logSchedule", "continuous");
    assertThat(world.units.values())
        .map(Placement::spreadsOverZones)
        .containsExactly(false, false, false, true);
  }

  @Test
  void anOlderSetGetsAnAutomaticDefaultAtOnce() {
    world.run();
    world.engine.revise(LINKS.automatic());
    world.run();

    assertThat(world.unit(0).getSpec().parameters()).containsOnlyKeys("max_links");
    assertThat(outdated()).isEmpty();
  }

  @Test
  void aDefaultThatBecomesOptInStaysOnlyWhereItWasRequested() {
    world.engine.revise(LINKS);
    world.run();

    world.engine.revise(LINKS.optIn());
    world.run();
    assertThat(world.unit(0).getSpec().parameters()).isEmpty();
    assertThat(outdated()).isEmpty();

    adopt("Links");
    assertThat(world.unit(0).getSpec().parameters()).containsOnlyKeys("max_links");
  }

  private void adopt(String names) {
    world.set.getMetadata().setAnnotations(Map.of(Names.ANNOTATION_ADOPT_DEFAULTS, names));
    world.run();
  }

  private Optional<DesiredCondition> outdated() {
    return LackingDefaults.conditions(LackingDefaults.of(DefaultsTable.of(world.view()))).stream()
        .filter(one -> one.type().equals(ConditionTypes.OUTDATED_DEFAULTS))
        .findFirst();
  }
}
