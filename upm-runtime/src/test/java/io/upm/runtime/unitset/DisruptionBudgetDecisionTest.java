package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Conditions;
import io.upm.api.TestManifests;
import io.upm.api.UnitStatus;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DisruptionBudgetDecisionTest {
  private static final String TOPOLOGY = "spec/topology={mode: pair}";

  @Test
  void letsOneUnitBeEvictedAtATime() {
    var world = new SetWorld();
    world.run();

    PodDisruptionBudget budget = Objects.requireNonNull(world.budgets.get("db-pdb"));
    assertThat(budget.getSpec().getMinAvailable()).isEqualTo(new IntOrString(2));
    assertThat(budget.getSpec().getMaxUnavailable()).isNull();
    assertThat(budget.getSpec().getSelector().getMatchLabels())
        .containsEntry("unit-operator/unitset.name", "db");
    assertThat(budget.getMetadata().getOwnerReferences().getFirst().getUid()).isEqualTo("set-uid");
    assertThat(DisruptionBudgetSource.owner(budget)).contains("db");
  }

  @Test
  void allowsNoEvictionWhileAClusterOfSetsNeedsAUnit() {
    var world = new SetWorld(TOPOLOGY);
    world.topology =
        Optional.of(
            new TopologyState(
                true, "", "db-0", Set.of(), Set.of(), Map.of("db-1", "it has the only copy")));
    world.run();
    assertThat(staying(world)).as("outside of a group").isEqualTo(2);

    world.engine.withGroupsAndEditions();
    world.step();
    assertThat(staying(world)).isEqualTo(3);

    world.topology = Optional.of(new TopologyState(true, "", "db-0"));
    world.step();
    assertThat(staying(world)).isEqualTo(2);
  }

  @Test
  void followsTheNumberOfUnitsAndGoesWhenOneIsLeft() {
    var world = new SetWorld();
    world.run();

    world.edit("spec/units=5").run();
    assertThat(staying(world)).isEqualTo(4);
    world.edit("spec/units=2").run();
    assertThat(staying(world)).isEqualTo(1);
    world.edit("spec/units=1").run();

    assertThat(world.budgets).isEmpty();
  }

  @Test
  void holdsNoNodeUpForAUnitThatHasNeverRun() {
    var world = new SetWorld();
    world.run();
    world.edit("spec/units=4");
    world.step();
    world.step();
    assertThat(staying(world)).as("while nothing is known of it").isEqualTo(3);

    world.unit(3).setStatus(Serialization.unmarshal("{\"phase\": \"Pending\"}", UnitStatus.class));
    world.step();

    assertThat(staying(world)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{matchLabels: {unit-operator/unitset.name: db}}",
        "{matchLabels: {unit-operator/unit.name: db-1}}",
        "{matchLabels: {upm.api/service-group.name: grp}}",
        "{matchExpressions: [{key: unit-operator/unitset.name, operator: In, values: [x, db]}]}",
        "{matchExpressions: [{key: unit-operator/unitset.name, operator: Exists}]}",
        "{matchExpressions: [{key: app, operator: DoesNotExist}]}",
        "{matchExpressions: [{key: unit-operator/unit.name, operator: NotIn, values: [db-0]}]}"
      })
  void yieldsToAUsersDisruptionBudget(String selector) {
    var world = new SetWorld();
    world.run();
    assertThat(world.budgets).containsOnlyKeys("db-pdb");

    world.budgets.put("mine", budget("mine", selector));
    world.run();
    assertThat(world.budgets).containsOnlyKeys("mine");
    world.budgets.clear();
    world.run();

    assertThat(world.budgets).containsOnlyKeys("db-pdb");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{matchLabels: {unit-operator/unitset.name: other}}",
        "{matchLabels: {app: db}}",
        "{matchLabels: {acme/acme-pair.name: db}}",
        "{matchExpressions: [{key: unit-operator/unitset.name, operator: NotIn, values: [db]}]}",
        "{matchExpressions: [{key: unit-operator/unitset.name, operator: DoesNotExist}]}"
      })
  void staysBesideABudgetForOtherPods(String selector) {
    var world = new SetWorld();
    world.budgets.put("mine", budget("mine", selector));

    world.run();

    assertThat(world.budgets).containsOnlyKeys("db-pdb", "mine");
  }

  /** Kubernetes' response to each eviction says only that it would violate the budget. */
  @ParameterizedTest
  @ValueSource(strings = {"spec/maxUnavailable=1", "spec/minAvailable=50%"})
  void saysThatABudgetOfTheUsersHoldsUpEachDrain(String share) {
    var world = new SetWorld();
    String all = "{matchLabels: {unit-operator/unitset.name: db}}";
    world.budgets.put("mine", budget("mine", all, "spec/minAvailable=2"));
    world.run();
    assertThat(valid(world)).isEqualTo("the spec is valid");

    world.budgets.put("mine", budget("mine", all, share));
    world.run();

    assertThat(valid(world))
        .contains(
            "a drain never finishes: PodDisruptionBudget mine needs minAvailable as an"
                + " integer");
  }

  private static String valid(SetWorld world) {
    return Conditions.find(
            Objects.requireNonNull(world.set.getStatus()).conditions(), SetConditions.VALID)
        .orElseThrow()
        .getMessage();
  }

  @Test
  void knowsTheLabelsThatATopologyGivesPods() {
    var world = new SetWorld(TOPOLOGY);
    world.topology = Optional.of(new TopologyState(true, "", "db-0"));
    world.budgets.put(
        "mine",
        budget(
            "mine", "{matchLabels: {acme/acme-pair.name: db, acme/acme-pair.readonly: 'true'}}"));

    world.run();

    assertThat(world.budgets).containsOnlyKeys("mine");
  }

  @Test
  void leavesABudgetAloneThatHasItsName() {
    var world = new SetWorld();
    world.budgets.put("db-pdb", budget("db-pdb", "{matchLabels: {app: web}}"));

    world.run();

    assertThat(world.budgets.get("db-pdb"))
        .extracting(budget -> budget.getSpec().getSelector().getMatchLabels().get("app"))
        .isEqualTo("web");
  }

  private static int staying(SetWorld world) {
    return Objects.requireNonNull(world.budgets.get("db-pdb"))
        .getSpec()
        .getMinAvailable()
        .getIntVal();
  }

  private static PodDisruptionBudget budget(String name, String selector, String... rule) {
    var changes = new ArrayList<>(List.of(rule));
    changes.add("metadata/name=" + name);
    changes.add("spec/selector=" + selector);
    return TestManifests.SERIALIZATION.convertValue(
        TestManifests.tree(
            "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {}, spec: {}}",
            changes.toArray(String[]::new)),
        PodDisruptionBudget.class);
  }
}
