package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Order;

/** The scenario about changes of the version and the image. */
interface UpgradeScenarios {
  /**
   * A change that must not reach any server.
   *
   * @param words what its refusal names
   */
  record BadChange(String words, Consumer<SetManifest> edit) {}

  @Scenario(
      id = "17",
      action =
          "asks for a missing image, an image that exits and a parameter that the target rejects, then upgrades, and reverts at each stage",
      result =
          "The bad changes replace no Pod, and fail no write. Without the check, the unit goes back by itself. A revert heals, or is refused.",
      needs = Prerequisite.UPGRADE)
  @Order(170)
  default void noChangeStopsAServerThatWouldNotStartAgain(ScenarioRun run) throws IOException {
    EngineAdapter.Upgrade upgrade = run.engine.upgrade().require();
    ScenarioSet set = run.defineSet("aging", run.engine.replication().value().isPresent() ? 3 : 1);
    set.manifest.setField("version", upgrade.from());
    set.create();
    set.verifyHealthyWithAllData();
    // Every cluster has this image, and it has none of the engine's programs.
    String noEngine =
        run.namespace.get("Pod", set.unit(0)).at("/spec/initContainers/0/image").asText();
    annotate(run, set, "upm.io/allow-irreversible-upgrade", upgrade.to());

    try (var writer = set.startWriter()) {
      writer.awaitMoreWrites();
      for (BadChange change :
          List.of(
              new BadChange(upgrade.missing(), spec -> spec.setField("version", upgrade.missing())),
              new BadChange("not safe", spec -> spec.setField("image", noEngine)),
              new BadChange(
                  upgrade.rejectedParameter(),
                  spec -> {
                    spec.setField("version", upgrade.to());
                    spec.setParameter(upgrade.rejectedParameter(), upgrade.rejectedValue());
                  }))) {
        refuseAndRevert(run, set, change, writer);
      }
      rollBackWithoutTheCheck(run, set, noEngine);
      revertHalfway(run, set, upgrade);
      changeVersion(run, set, upgrade.to());
      set.verifyHealthyWithAllData();
      revertIfAllowed(run, set, upgrade);
    }
    set.verifyHealthyWithAllData();
  }

  private static void refuseAndRevert(
      ScenarioRun run, ScenarioSet set, BadChange change, BackgroundWriter writer) {
    List<String> pods = podIds(run, set);
    long errors = writer.errors();
    JsonNode good = set.manifest.spec.deepCopy();
    change.edit().accept(set.manifest);

    assertThat(set.tryApplyingSpec().orElseGet(() -> awaitDegraded(run, set, "UpgradeCheckFailed")))
        .contains(change.words());

    revertTo(run, set, good);
    writer.awaitMoreWrites();
    assertThat(podIds(run, set)).as("Pods after the change to %s", change.words()).isEqualTo(pods);
    assertThat(writer.errors())
        .as("failed writes, the last with %s", writer.lastError())
        .isEqualTo(errors);
  }

  private static void rollBackWithoutTheCheck(ScenarioRun run, ScenarioSet set, String image) {
    JsonNode good = set.manifest.spec.deepCopy();
    annotate(run, set, "upm.io/skip-upgrade-check", good.path("version").asText());
    set.manifest.setField("image", image);
    set.applySpec();

    assertThat(awaitDegraded(run, set, "RolledBack")).contains("could not start");
    set.awaitReady();
    set.awaitProblem("could not start");

    annotate(run, set, "upm.io/skip-upgrade-check", "");
    revertTo(run, set, good);
    set.verifyHealthyWithAllData();
  }

  private static void revertHalfway(
      ScenarioRun run, ScenarioSet set, EngineAdapter.Upgrade upgrade) {
    int last = set.units().size() - 1;
    if (last == 0) {
      return;
    }
    set.manifest.setField("updateStrategy", Map.of("rollingUpdate", Map.of("partition", last)));
    set.manifest.setField("version", upgrade.to());
    set.applySpec();
    awaitVersion(run, set, List.of(set.unit(last)), upgrade.to());
    set.manifest.spec.remove("updateStrategy");
    revertIfAllowed(run, set, upgrade);
  }

  /** An accepted revert must end with the previous version, and a refusal must name the version. */
  private static void revertIfAllowed(
      ScenarioRun run, ScenarioSet set, EngineAdapter.Upgrade upgrade) {
    set.manifest.setField("version", upgrade.from());
    Optional<String> refusal = set.tryApplyingSpec();
    if (refusal.isPresent()) {
      assertThat(refusal.get()).contains("spec.version");
      set.manifest.setField("version", upgrade.to());
    } else {
      awaitVersion(run, set, set.units(), upgrade.from());
    }
  }

  private static void changeVersion(ScenarioRun run, ScenarioSet set, String version) {
    set.manifest.setField("version", version);
    set.applySpec();
    awaitVersion(run, set, set.units(), version);
  }

  private static void awaitVersion(
      ScenarioRun run, ScenarioSet set, List<String> units, String version) {
    // Each unit has its own timeout, whichever the rollout takes first.
    for (int count = 1; count <= units.size(); count++) {
      int awaited = count;
      Eventually.holds(
          "%d of %s serve with version %s".formatted(awaited, units, version),
          () -> units.stream().filter(unit -> serves(run, unit, version)).count() >= awaited);
    }
    set.awaitReady();
  }

  private static boolean serves(ScenarioRun run, String name, String version) {
    JsonNode unit = run.namespace.get("Unit", name);
    return run.namespace.isReady("Unit", name)
        && unit.at("/metadata/annotations")
            .valueStream()
            .anyMatch(one -> one.asText().equals(version))
        && condition(unit, "Updated").path("status").asText().equals("True");
  }

  private static void revertTo(ScenarioRun run, ScenarioSet set, JsonNode spec) {
    set.manifest.spec.removeAll();
    spec.forEachEntry(set.manifest.spec::set);
    set.applySpec();
    Eventually.holds("the revert has healed the set", () -> run.engine.status(set).exitCode() == 0);
  }

  /** Returns the message of the condition, once it has this reason. */
  private static String awaitDegraded(ScenarioRun run, ScenarioSet set, String reason) {
    return Eventually.returns(
        "the set is Degraded with the reason " + reason,
        () -> {
          JsonNode degraded = condition(run.namespace.get("UnitSet", set.name()), "Degraded");
          assertThat(degraded.path("reason").asText()).isEqualTo(reason);
          return degraded.path("message").asText();
        });
  }

  private static JsonNode condition(JsonNode object, String type) {
    JsonNode conditions = object.at("/status/conditions");
    return conditions
        .valueStream()
        .filter(one -> one.path("type").asText().equals(type))
        .findFirst()
        .orElse(conditions.path(type));
  }

  private static List<String> podIds(ScenarioRun run, ScenarioSet set) {
    return set.units().stream()
        .map(unit -> run.namespace.get("Pod", unit).at("/metadata/uid").asText())
        .toList();
  }

  private static void annotate(ScenarioRun run, ScenarioSet set, String key, String value) {
    run.namespace.patch(
        "UnitSet", set.name(), Map.of("metadata", Map.of("annotations", Map.of(key, value))));
  }
}
