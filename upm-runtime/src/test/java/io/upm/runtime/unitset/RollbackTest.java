package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.FailedTemplateSpec;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.unit.pod.PodObjects;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RollbackTest {
  private static final String PAIR = "spec/topology={mode: pair}";
  private static final String MAJOR = "spec/version=\"2.0.0\"";

  private final SetWorld world = new SetWorld();

  RollbackTest() {
    world.reportsFailedStarts = true;
    world.dataVersionByImage.put("acme:1.2.3", "1.2.3");
    world.run();
  }

  @Test
  void unitThatCannotStartGoesBackAndStopsTheRollout() {
    var template = world.unit(2).getSpec().template();
    world.broken.add("acme:2.0.0");

    world.edit(MAJOR, "spec/parameters={buffer: 64M}").run();

    assertThat(versions()).containsOnly("1.2.3");
    assertThat(world.units.values()).allMatch(UnitState::isReady);
    assertThat(world.unit(2).getSpec().template()).isEqualTo(template);
    assertThat(world.unit(2).getSpec().parameters()).isEmpty();
    assertThat(world.unit(2).getMetadata().getGeneration()).isEqualTo(3);
    assertThat(degraded()).startsWith("RolledBack: db-2 could not start").contains("it crashed");
  }

  @Test
  void revertingTheSpecClearsTheFailureAndReplacesNoPod() {
    world.broken.add("acme:2.0.0");
    world.edit(MAJOR).run();
    var templates = world.units.values().stream().map(PodObjects::templateHash).toList();

    world.edit().step();

    assertThat(world.units.values()).map(PodObjects::templateHash).isEqualTo(templates);
    assertThat(degraded()).startsWith("Healthy");
    assertThat(world.unit(2).getMetadata().getAnnotations())
        .doesNotContainKey(Names.ANNOTATION_PREVIOUS_TEMPLATE);
    assertThat(world.unit(2).getSpec().failedTemplate()).isNull();
  }

  @Test
  void theBackupOfANewVersionWaitsUntilEveryUnitRunsIt() {
    world.broken.add("acme:2.0.0");
    world.edit(MAJOR).run();
    assertThat(world.step().isRolledOut(world.view())).as("after a rollback").isFalse();

    world.broken.clear();
    String retry = "metadata/annotations={upm.io/restartedAt: now}";
    world.edit(MAJOR, retry, "spec/updateStrategy={rollingUpdate: {partition: 2}}").run();
    assertThat(world.step().isRolledOut(world.view())).as("with a canary").isFalse();

    world.edit(MAJOR, retry).run();
    assertThat(world.step().isRolledOut(world.view())).isTrue();
  }

  @Test
  void restartTriesTheSameSpecAgain() {
    world.broken.add("acme:2.0.0");
    world.edit(MAJOR).run();
    world.broken.clear();
    world.run();
    assertThat(versions()).containsOnly("1.2.3");

    world.edit(MAJOR, "metadata/annotations={upm.io/restartedAt: now}").run();

    assertThat(versions()).containsOnly("2.0.0");
    assertThat(world.unit(2).getMetadata().getAnnotations())
        .doesNotContainKey(Names.ANNOTATION_PREVIOUS_TEMPLATE);
    assertThat(world.unit(2).getSpec().failedTemplate()).isNull();
  }

  @Test
  void aClientNoticesThatItsRetryHasFailedToo() {
    world.broken.add("acme:2.0.0");
    world.edit(MAJOR).run();

    world.edit(MAJOR, "metadata/annotations={upm.io/restartedAt: now}").run();

    assertThat(world.units.values())
        .flatMap(unit -> Stream.ofNullable(unit.getSpec().failedTemplate()).toList())
        .extracting(FailedTemplateSpec::restart)
        .containsExactly("now");
  }

  @Test
  void noUnitIsCreatedWithTheTemplateThatHasFailed() {
    world.broken.add("acme:2.0.0");
    world.edit(MAJOR).run();

    world.edit(MAJOR, "spec/units=4").run();

    assertThat(world.units).hasSize(3);
  }

  @Test
  void unitWithConvertedDataStaysAndTheRevertIsRefused() {
    convertOneUnitAndFail();
    assertThat(versions()).containsExactly("1.2.3", "1.2.3", "2.0.0");
    assertThat(degraded()).startsWith("StartFailed: db-2 can't start");

    assertThat(world.edit().step().problems())
        .extracting(Problem::sentence)
        .singleElement()
        .asString()
        .contains("use 2.0.0 or later", "db-2");
  }

  @Test
  void revertIsAcceptedWhileTheEngineCanRecloneFromAnUnconvertedPrimary() {
    world.engine.reclonesConvertedUnits();
    convertOneUnitAndFail();

    world.topology = Optional.of(new TopologyState(true, "", "db-2"));
    assertThat(world.edit(PAIR).step().problems()).as("with a converted primary").isNotEmpty();

    world.topology = Optional.of(new TopologyState(true, "", "db-0"));
    assertThat(world.step().problems()).isEmpty();
    assertThat(versions()).containsOnly("1.2.3");
  }

  @Test
  void unitThatALastAttemptHasConvertedGoesForwardAgain() {
    world.broken.add("acme:2.0.0");
    world.edit(MAJOR).run();

    world.broken.clear();
    world.dataVersions.put("db-2", "2.0.0");
    world.dataVersionByImage.clear();
    world.run();

    assertThat(UnitObjects.version(world.unit(2))).isEqualTo("2.0.0");
  }

  @Test
  void irreversibleVersionThatHasRunIsNotRolledBackWithoutADataVersion() {
    world.dataVersionByImage.clear();
    world.dataVersions.clear();
    world.run();
    world.broken.add("acme:2.0.0");

    world.edit(MAJOR).run();

    assertThat(versions()).containsExactly("1.2.3", "1.2.3", "2.0.0");
  }

  @Test
  void imageWithLaterDataThanItsTagIsNotRefused() {
    world.dataVersionByImage.put("acme:1.2.3", "1.2.9");
    world.run();

    assertThat(world.step().problems()).isEmpty();
  }

  @Test
  void standbysThatWaitGoBackWithThePrimaryOfAPreparedUpgrade() {
    world.topology = Optional.of(new TopologyState(true, "", "db-0"));
    world.edit(PAIR).run();
    world.prepared.put("db-0", "2.0.0");
    world.settle();
    world.broken.add("acme:2.0.0");
    world.waiting.addAll(List.of("db-1", "db-2"));

    world.edit(PAIR, MAJOR).run();

    assertThat(versions()).containsOnly("1.2.3");
    assertThat(degraded()).startsWith("RolledBack: db-0 could not start");
  }

  private void convertOneUnitAndFail() {
    world.broken.add("acme:2.0.0");
    world.dataVersionByImage.put("acme:2.0.0", "2.0.0");
    world.edit(MAJOR).run();
  }

  private List<String> versions() {
    return world.units.values().stream().map((Unit unit) -> UnitObjects.version(unit)).toList();
  }

  private String degraded() {
    var found =
        Conditions.find(world.set.getStatus().conditions(), ConditionTypes.DEGRADED).orElseThrow();
    return found.getReason() + ": " + found.getMessage();
  }
}
