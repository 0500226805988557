package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSpec;
import io.upm.runtime.validation.ParameterValues;
import io.upm.spi.Problem;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.engine.EngineVersion;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AmbiguousValuesTest {
  private final SetWorld world = new SetWorld();

  @ParameterizedTest
  @CsvSource({"30m, 1800", "90s, 90", "1h30m, 5400", "7 days, 604800", "600, 600"})
  void aDurationReachesTheEngineInItsParametersUnit(String typed, String seconds) {
    world.edit("spec/parameters={idle: %s}".formatted(typed)).run();

    assertThat(world.units.values()).hasSize(3).extracting(this::idle).containsOnly(seconds);
    assertThat(AmbiguousValues.notes(world.view())).isEmpty();
    assertThat(AmbiguousValues.added(world.view().set(), Optional.empty(), world.engine)).isEmpty();
  }

  @Test
  void aLogScheduleIsRefusedUnlessTheEngineHasALogArchive() {
    world.engine.backupProfile(BackupProfile.withoutLogs("copy"));
    UnitSet set = world.edit("spec/backup={store: main, logSchedule: '*/5 * * * *'}").view().set();

    assertThat(AmbiguousValues.added(set, Optional.empty(), world.engine))
        .singleElement()
        .asString()
        .contains("spec.backup.logSchedule", "has no log archive");
    assertThat(AmbiguousValues.added(set, Optional.of(set), world.engine)).isEmpty();

    world.engine.backupProfile(new BackupProfile("copy", "polish", Map.of()));
    assertThat(AmbiguousValues.added(set, Optional.empty(), world.engine)).isEmpty();
  }

  @Test
  void aSetThatRunsWithAMisreadValueKeepsItAndIsReported() {
    world.run();
    for (Unit unit : world.units.values()) {
      ObjectNode spec = TestManifests.SERIALIZATION.convertValue(unit.getSpec(), ObjectNode.class);
      spec.putObject("parameters").put("idle", "30m");
      unit.setSpec(TestManifests.SERIALIZATION.convertValue(spec, UnitSpec.class));
    }

    world.edit("spec/parameters={idle: 30m}", "spec/units=4").run();

    assertThat(world.units.values()).hasSize(4).extracting(this::idle).containsOnly("31457280");
    assertThat(AmbiguousValues.notes(world.view()))
        .singleElement()
        .asString()
        .contains("spec.parameters.idle is 30m", "31457280 seconds", "30min");

    world.edit("spec/parameters={idle: 30min}", "spec/units=4").run();

    assertThat(world.units.values()).extracting(this::idle).containsOnly("1800");
    assertThat(AmbiguousValues.notes(world.view())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spec/parameters={idle: 10k}",
        "spec/parameters={idle: 30M}",
        "spec/parameters={idle: '0100'}",
        "spec/storages/0/size=10k",
        "spec/storages/0/size=0.5Mi",
        "spec/storagePolicy={growUpTo: 500Ki}",
        "spec/emptyDir=[{name: scratch, mountPath: /scratch, size: 10k}]",
        "spec/resources={requests: {memory: 512Ki}}",
        "spec/storagePolicy={growUpTo: \"100\"}",
        "spec/storages/0/size='10'",
        "spec/emptyDir=[{name: scratch, mountPath: /scratch, size: '10'}]",
        "spec/resources={requests: {memory: 512}}",
        "spec/extraContainers=[{name: helper, image: helper, resources: {limits: {memory: 500m}}}]"
      })
  void anAmbiguousValueIsRefusedOnlyWhenItIsNew(String change) {
    UnitSet before = world.view().set();
    UnitSet after = world.edit(change).view().set();

    assertThat(AmbiguousValues.added(after, Optional.of(before), world.engine))
        .singleElement()
        .extracting(Problem::allowed)
        .asString()
        .contains("write");
    assertThat(AmbiguousValues.added(after, Optional.of(after), world.engine)).isEmpty();
  }

  @Test
  void aSetWithASizeInBytesStaysValidAndIsReported() {
    world.edit("spec/storages/0/size='10'").run();

    assertThat(world.units).hasSize(3);
    assertThat(AmbiguousValues.notes(world.view()))
        .containsExactly(
            "spec.storages.data.size is 10: without a unit it is a number of bytes; write 10Gi");
  }

  @ParameterizedTest
  @CsvSource({
    "1Gi, 1073741824",
    "1.5G, 1610612736",
    "512 megabytes, 536870912",
    "500m, 500m",
    "1GB, 1GB"
  })
  void aSizeReachesThePluginInAFormThatItReads(String typed, String passed) {
    UnitSet set = world.edit("spec/parameters={buffer: %s}".formatted(typed)).view().set();
    var catalog = world.engine.parameters(EngineVersion.parse("1.2.3"));

    assertThat(SetPlanning.plan(world.view())).isInstanceOf(SetValidation.Verdict.Valid.class);
    assertThat(ParameterValues.text(set.getSpec().parameters(), catalog))
        .containsEntry("buffer", passed);
  }

  @Test
  void aFractionOfTheUnitIsNotRounded() {
    assertThat(SetPlanning.plan(world.edit("spec/parameters={idle: 1500ms}").view()))
        .isInstanceOf(SetValidation.Verdict.Invalid.class);
  }

  private String idle(Unit unit) {
    var catalog = world.engine.parameters(EngineVersion.parse("1.2.3"));
    return catalog
        .normalize(ParameterValues.text(unit.getSpec().parameters(), catalog))
        .getOrDefault("idle", "");
  }

  @Test
  void aSetKeepsAValueThatItsEngineMisreadsAndIsReported() {
    world.edit("spec/parameters={idle: '0100'}", "spec/storages/0/size=10k").run();

    assertThat(world.units.values()).hasSize(3).extracting(this::idle).containsOnly("0100");
    assertThat(AmbiguousValues.notes(world.view()))
        .containsExactly(
            "spec.parameters.idle is 0100: it is 64; write 100",
            "spec.storages.data.size is 10k: it is only 10000 bytes, and the minimum is 1Mi; write 10Mi or 10Gi");
  }

  @Test
  void aProxysParameterIsRefusedInItsDatabasesSpecWhenItIsNew() {
    UnitSet before = world.view().set();
    UnitSet after = world.edit("spec/proxy={parameters: {idle: '0100'}}").view().set();
    UnitSet proxy = world.edit("spec/parameters={idle: '0100'}").view().set();
    var plan = new SetPlan(proxy, world.engine, EngineVersion.parse("1.2.3"), new TreeMap<>());

    assertThat(AmbiguousValues.addedToProxy(after, Optional.of(before), plan))
        .extracting(Problem::field)
        .containsExactly("spec.proxy.parameters.idle");
    assertThat(AmbiguousValues.addedToProxy(after, Optional.of(after), plan)).isEmpty();
  }
}
