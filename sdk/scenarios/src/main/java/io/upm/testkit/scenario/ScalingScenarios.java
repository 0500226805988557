package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;

/**
 * Scenario 10 checks that changes of the number of units neither expose an empty server nor
 * deadlock.
 */
interface ScalingScenarios {
  @Scenario(
      id = "10a",
      action =
          "declares an object while the smallest set is stopped, starts it, and grows it to three units",
      result = "The object is applied. The address stays, and no Service leads to an empty server.",
      needs = Prerequisite.REPLICATION)
  @Order(1)
  default void growingKeepsTheAddressAndServesNoEmptyUnit(ScenarioRun run) throws IOException {
    ScenarioSet set = run.defineSmallSet("growing");
    set.create();
    set.verifyHealthyWithAllData();
    String address = set.readWriteAddress();

    set.upm("stop", set.name()).requireSuccess();
    run.engine
        .declaration()
        .value()
        .ifPresent(_ -> DeclarationScenarios.declare(run, set, "queued"));
    set.upm("start", set.name()).requireSuccess();
    run.engine.declaration().value().ifPresent(_ -> DeclarationScenarios.awaitReady(run, "queued"));

    set.scaleTo(3);
    var checked = new HashSet<String>();
    Eventually.holds(
        "all units serve",
        () -> {
          for (String unit : servingUnits(run, set)) {
            if (!checked.contains(unit)) {
              DataSafety.assertNoWriteLost(unit, set.acknowledged, run.engine.read(set, unit));
              checked.add(unit);
            }
          }
          return checked.containsAll(set.units());
        });
    assertThat(set.readWriteAddress()).isEqualTo(address);
    set.awaitReady();
    run.engine.completeScaleOut(set);
    set.verifyHealthyWithAllData();
  }

  @Scenario(
      id = "10b",
      action = "scales in while clients write, and reverts it at once",
      result = "Whether the scale-in was refused or had begun, the set heals and no write is lost.",
      needs = Prerequisite.REPLICATION)
  @Order(100)
  default void revertedScaleInHeals(ScenarioRun run) throws IOException {
    ScenarioSet set = run.sharedSet();
    if (run.upmChoosesPrimary() && !set.primary().equals(set.unit(2))) {
      set.upm("switchover", set.name(), "--to", set.unit(2)).requireSuccess();
    }
    try (var writer = set.startWriter()) {
      writer.awaitMoreWrites();
      set.scaleTo(2);
      writer.awaitMoreWrites();
      set.scaleTo(3);
      writer.awaitMoreWrites();
    }
    set.verifyHealthyWithAllData();
  }

  private static List<String> servingUnits(ScenarioRun run, ScenarioSet set) {
    return Stream.of("-readwrite", "-readonly")
        .flatMap(suffix ->
            run
                .namespace
                .list("EndpointSlice", Map.of("kubernetes.io/service-name", set.name() + suffix))
                .stream())
        .flatMap(slice -> slice.path("endpoints").valueStream())
        .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean())
        .map(endpoint -> endpoint.at("/targetRef/name").asText())
        .toList();
  }
}
