package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Conditions;
import io.upm.api.EngineContainer;
import io.upm.api.SyncState;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EditionsAndEndOfLifeTest {
  private static final String TWIN = "spec/edition=twin";

  private static SetWorld running(String... changes) {
    var world = new SetWorld(changes);
    world.engine.offers("1.2.3").withTwinEdition();
    world.run();
    return world;
  }

  @Test
  void anEditionGetsItsOwnDefaultVersionAndItsUnitsKnowTheEdition() {
    SetWorld world =
        running(
            "spec={type: acme, units: 1, storageSize: 5Gi, image: 'r.example.com/twin:{version}'}",
            TWIN);

    assertThat(world.set.effectiveSpec().version()).isEqualTo("3.1.0");
    assertThat(UnitObjects.version(world.unit(0))).isEqualTo("3.1.0+twin");
    assertThat(EngineContainer.of(world.unit(0)).orElseThrow().container().getImage())
        .isEqualTo("r.example.com/twin:3.1.0");
    assertThat(world.set.getStatus().unitImageSynced()).isEqualTo(SyncState.SYNCED);
  }

  @ParameterizedTest
  @CsvSource({
    "community, 2.1, twin, 2.1",
    "community, 2.1, twin, 3.0",
    "twin, 2.1, community, 2.5"
  })
  void anUnsafeEditionChangeTouchesNoUnitAndRevertingHeals(
      String edition, String version, String newEdition, String newVersion) {
    String[] original = {"spec/edition=" + edition, "spec/version='%s'".formatted(version)};
    SetWorld world = running(original);

    assertThat(
            world
                .edit("spec/edition=" + newEdition, "spec/version='%s'".formatted(newVersion))
                .step()
                .problems())
        .singleElement()
        .asString()
        .contains("spec.edition", "the current edition");
    assertThat(world.changing()).isEmpty();
    assertThat(world.edit(original).step().problems()).isEmpty();
  }

  @Test
  void aSafeEditionChangeIsRolledOut() {
    SetWorld world = running("spec/version='1.5'");

    world.edit(TWIN, "spec/version='3.0'").run();

    assertThat(world.units.values()).extracting(UnitObjects::version).containsOnly("3.0+twin");
  }

  @ParameterizedTest
  @CsvSource({"1.5", "2.1"})
  void aSetThatRanAnEditionFromItsOwnImageIsUnchangedOnceThePluginDeclaresIt(String version) {
    var world =
        new SetWorld(
            TWIN, "spec/version='%s'".formatted(version), "spec/image=r.example.com/twin:1");
    world.run();
    world.engine.withTwinEdition();

    assertThat(world.step().problems()).isEmpty();
    assertThat(world.changing()).isEmpty();
  }

  @Test
  void aSetWhoseEditionWasATagSuffixKeepsThatImageAfterThePluginDeclaresTheEdition() {
    for (String version : List.of("1.5", "2.5")) {
      String field = "spec/version='%s'".formatted(version);
      var world = new SetWorld(field, TWIN);
      world.run();
      world.engine.withTwinEdition();

      assertThat(world.step().problems()).isEmpty();
      assertThat(world.changing()).isEmpty();

      world.edit(field, TWIN, "spec/units=4").run();
      assertThat(UnitObjects.image(world.unit(3))).isEqualTo("acme:%s-twin".formatted(version));
    }
  }

  @Test
  void aVersionWithoutItsEditionIsRefusedWithTheEditionsName() {
    assertThat(running("spec/version='3.0'").step().problems())
        .singleElement()
        .asString()
        .contains("from 2.0 to before 4.0, with spec.edition twin");
  }

  @Test
  void anEndedSeriesIsAWarningFromTheNextDayUntilTheUpgrade() {
    SetWorld world = running("spec/version='1.5'");
    world.engine.endsOn(LocalDate.ofInstant(world.now, ZoneOffset.UTC));
    assertThat(endOfLifeWarning(world)).isEmpty();

    world.now = world.now.plus(Duration.ofDays(1));
    assertThat(endOfLifeWarning(world).orElseThrow())
        .contains("ACME 1.5", "end of life on 2026-11-21");
    assertThat(Conditions.isTrue(world.set.getStatus().conditions(), "Ready")).isTrue();

    assertThat(endOfLifeWarning(world.edit("spec/version='2.1'"))).isEmpty();
  }

  private static Optional<String> endOfLifeWarning(SetWorld world) {
    world.run();
    return Conditions.find(world.set.getStatus().conditions(), "EndOfLife")
        .map(Condition::getMessage);
  }
}
