package io.upm.testkit.scenario;

import io.upm.testkit.DataSafety;
import io.upm.testkit.scenario.EngineAdapter.Declaration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Order;

/** Scenario 3 checks declared databases and users. */
interface DeclarationScenarios {
  @Scenario(
      id = "3",
      action =
          "renames a declared object, drops its database or user by hand, and recreates the set",
      result = "The rename drops nothing. What is Ready exists in the engine.",
      needs = Prerequisite.DECLARATION)
  @Order(200)
  default void declaredObjectsSurviveARenameAndAreRecreated(ScenarioRun run) throws Exception {
    ScenarioSet set = run.sharedSet();
    Declaration declaration = run.engine.declaration().require();
    String kind = declaration.kind();
    declare(run, set, "old-name");
    awaitReady(run, "old-name");
    declaration.addContent().run(set, set.primary());

    declare(run, set, "new-name");
    run.namespace.delete(kind, "old-name");
    run.namespace.awaitGone(kind, "old-name");
    awaitReady(run, "new-name");
    DataSafety.verify(
        "the rename keeps the content", () -> declaration.assertContent().run(set, set.primary()));

    declaration.drop().run(set, set.primary());
    // Without this, the next comparison with the engine can be five minutes away.
    run.namespace.touch(kind, "new-name", "upm.io/apply-at");
    Eventually.passes(
        "it is created again", () -> declaration.addContent().run(set, set.primary()));

    set.deleteKeepingVolumes();
    Eventually.holds(
        "it isn't Ready without its set", () -> !run.namespace.isReady(kind, "new-name"));
    for (String pvc : set.units().stream().flatMap(unit -> set.pvcs(unit).stream()).toList()) {
      run.namespace.delete("PersistentVolumeClaim", pvc);
      run.namespace.awaitGone("PersistentVolumeClaim", pvc);
    }
    set.acknowledged.clear();
    set.create();
    set.verifyHealthyWithAllData();
    awaitReady(run, "new-name");
    declaration.addContent().run(set, set.primary());
  }

  static void declare(ScenarioRun run, ScenarioSet set, String objectName) {
    Declaration declaration = run.engine.declaration().require();
    run.namespace.apply(
        "Secret",
        Declaration.NAME,
        Map.of("stringData", Map.of(Declaration.NAME, Declaration.PASSWORD)));
    var spec = new HashMap<>(declaration.spec());
    spec.putAll(
        Map.of("unitSet", set.name(), "name", Declaration.NAME, "deletionPolicy", "Delete"));
    run.namespace.apply(declaration.kind(), objectName, Map.of("spec", spec));
  }

  static void awaitReady(ScenarioRun run, String objectName) {
    String kind = run.engine.declaration().require().kind();
    Eventually.holds(
        "%s %s is Ready".formatted(kind, objectName),
        () -> run.namespace.isReady(kind, objectName));
  }
}
