package io.upm.runtime.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.operation.BlockedCommits;
import io.upm.operations.plan.FieldChanges;
import io.upm.operations.plan.PlanView.Fate;
import io.upm.operations.plan.PlanView.FieldChange;
import io.upm.operations.plan.PlanView.ObjectPlan;
import io.upm.operations.plan.PlanView.UnitPlan;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.unitset.Forecast;
import io.upm.runtime.validation.IndependentUnits;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the plan that is reported for a current and a desired UnitSet. */
class PlanTest {
  private final Forecasts forecasts = new Forecasts();

  @Test
  void reportsWhatAnotherVersionAndAParameterDo() {
    ObjectPlan plan = forecasts.newVersionAndParameter();

    assertThat(plan.units())
        .extracting(UnitPlan::name, UnitPlan::fate, UnitPlan::turn)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("db-0", Fate.REPLACED, 2),
            org.assertj.core.groups.Tuple.tuple("db-1", Fate.REPLACED, 3),
            org.assertj.core.groups.Tuple.tuple("db-2", Fate.REPLACED, 1));
  }

  @Test
  void warnsIfCommitsWaitForAReplacedPod() {
    forecasts.blockedCommits = new BlockedCommits(List.of("db-0"));

    assertThat(forecasts.newVersionAndParameter().notes())
        .anyMatch(note -> note.startsWith("Commits wait while db-0 or db-1"));
    assertThat(forecasts.plan(Forecasts.TOPOLOGY, "spec/parameters={max_links: 7}").notes())
        .noneMatch(note -> note.startsWith("Commits"));
  }

  @Test
  void reportsThatAParameterReplacesNothing() {
    ObjectPlan plan = forecasts.plan(Forecasts.TOPOLOGY, "spec/parameters={max_links: 7}");

    assertThat(plan.units()).extracting(UnitPlan::fate).containsOnly(Fate.KEPT);
    assertThat(plan.notes())
        .contains("on units that keep running, the new configuration takes effect after a restart");
    assertThat(plan.files().getFirst().lines()).containsExactly("- links=0", "+ links=7");
    assertThat(plan.files().getFirst().units()).containsExactly("db-0", "db-1", "db-2");
  }

  @Test
  void reportsThatOtherResourcesReplaceNothing() {
    ObjectPlan plan = forecasts.plan(Forecasts.TOPOLOGY, "spec/resources/limits/cpu='3'");

    assertThat(plan.units()).extracting(UnitPlan::fate).containsOnly(Fate.RESIZED);
  }

  @Test
  void reportsScalingAndPauseAndProblems() {
    ObjectPlan more = forecasts.plan(Forecasts.TOPOLOGY, "spec/units=4");
    assertThat(more.units().getLast()).isEqualTo(new UnitPlan("db-3", Fate.MADE, 1, ""));
    assertThat(more.notes()).contains("PVC db-3-data of 10Gi is created");
    assertThat(forecasts.plan(Forecasts.TOPOLOGY, "spec/units=2").units().getLast().fate())
        .isEqualTo(Fate.REMOVED);
    assertThat(forecasts.plan(Forecasts.TOPOLOGY, "spec/pause=true", "spec/units=9").notes())
        .containsExactly("no change is applied: spec.pause is true: set it to false to resume");
    assertThat(forecasts.plan(Forecasts.TOPOLOGY, "spec/version='9.9'").problems()).hasSize(1);
  }

  @Test
  void reportsThatHibernationReplacesNothing() {
    assertThat(forecasts.plan(Forecasts.TOPOLOGY, "spec/hibernate=true").units())
        .isNotEmpty()
        .allMatch(
            unit -> unit.fate() == Fate.REMOVED && unit.toString().contains("keeps its volumes"));
  }

  @Test
  void aHibernatedSetHasNoPodThatKeepsRunning() {
    UnitSet set = TestManifests.set(Forecasts.TOPOLOGY, "spec/hibernate=true");
    List<Unit> units = Forecast.of(forecasts.view(set, List.of())).units();
    var forecast =
        new SetForecast(
            new PlanInput(
                forecasts.view(set, units),
                Optional.of(set),
                Optional.empty(),
                Map.of(),
                (_, _) -> List.of()));

    assertThat(forecast.units()).isEmpty();
    assertThat(forecast.notes()).contains("the set stays hibernated");
  }

  @Test
  void onlyAModeWithoutATopologyHasIndependentUnitsForGood() {
    var engine = new AcmeEngine();

    assertThat(
            Stream.of(
                "spec/env/+={name: ARCH_MODE, value: single}",
                Forecasts.TOPOLOGY,
                "spec/pause=false"))
        .map(change ->
            Forecast.of(
                    forecasts.view(
                        TestManifests.set(
                            change, "spec/units=" + (change.contains("pair") ? 2 : 1)),
                        List.of()))
                .units()
                .getFirst())
        .map(unit -> IndependentUnits.isChosenFor(unit, engine))
        .containsExactly(true, false, false);
  }

  @Test
  void reportsNewSets() {
    var forecast =
        new SetForecast(forecasts.world(TestManifests.set(Forecasts.TOPOLOGY), List.of()));

    assertThat(forecast.units()).extracting(UnitPlan::fate).containsOnly(Fate.MADE);
    assertThat(forecast.notes()).contains("Service db-headless-svc is created");
  }

  @Test
  void hidesSecretValuesOfFields() throws IOException {
    JsonNode one =
        json(
            """
            {"kind":"UnitSet","spec":{"env":[{"name":"ADM_PASSWORD","value":"abc123"},\
            {"name":"A","value":"1"}],"units":1},"status":{"x":1}}\
            """);
    JsonNode other =
        json(
            """
            {"kind":"UnitSet","spec":{"env":[{"name":"ADM_PASSWORD","value":"def456"},\
            {"name":"B","value":"2"}],"units":2},"status":{"x":2}}\
            """);

    assertThat(FieldChanges.between(one, other))
        .containsExactly(
            new FieldChange("spec.env[ADM_PASSWORD].value", "(hidden)", "(hidden)"),
            new FieldChange("spec.env[A].name", "A", ""),
            new FieldChange("spec.env[A].value", "1", ""),
            new FieldChange("spec.env[B].name", "", "B"),
            new FieldChange("spec.env[B].value", "", "2"),
            new FieldChange("spec.units", "1", "2"));
    assertThat(
            FieldChanges.between(
                json("{\"kind\":\"Secret\",\"data\":{\"a\":\"x\"}}"),
                json("{\"kind\":\"Secret\",\"data\":{\"a\":\"y\"}}")))
        .containsExactly(new FieldChange("data.a", "(hidden)", "(hidden)"));
  }

  @Test
  void removesWhatTheLastManifestHad() throws IOException {
    assertThat(
            DryRun.mergePatch(
                json("{\"spec\":{\"a\":1,\"b\":{\"c\":1,\"d\":2}}}"),
                json("{\"spec\":{\"b\":{\"d\":3}}}")))
        .isEqualTo(json("{\"spec\":{\"b\":{\"d\":3,\"c\":null},\"a\":null}}"));
  }

  @Test
  void reportsLinesThatGoAndCome() {
    assertThat(LineChanges.between("a\nb\nc\n", "a\nx\nc\nd\n"))
        .containsExactly("- b", "+ x", "+ d");
    assertThat(LineChanges.between("a\n", "a\n")).isEmpty();
  }

  @Test
  void comparesLongTextsInLinearMemory() {
    assertThat(LineChanges.between(numbers(0, 200_000), numbers(1, 200_001)))
        .containsExactly("- 0", "+ 200000");
    assertThat(LineChanges.between(numbers(0, 200_000), numbers(200_000, 400_000)))
        .hasSize(400_000);
  }

  private static String numbers(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(number -> number + "\n")
        .collect(Collectors.joining());
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text);
  }
}
