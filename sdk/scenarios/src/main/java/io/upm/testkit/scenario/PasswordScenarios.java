package io.upm.testkit.scenario;

import io.upm.testkit.scenario.EngineAdapter.Administrator;
import java.io.IOException;
import org.junit.jupiter.api.Order;

/** Scenario 4 checks that UPM keeps a way into the engine. */
interface PasswordScenarios {
  @Scenario(
      id = "4a",
      action = "changes the administrator's password in the engine, and then loses the primary",
      result =
          "UPM restores the Secret's password, or status says to update the Secret. Writes resume.",
      needs = Prerequisite.ADMINISTRATOR)
  @Order(180)
  default void passwordChangedByHandDoesNotLockUpmOut(ScenarioRun run) throws Exception {
    ScenarioSet set = run.sharedSet();
    Administrator administrator = run.engine.administrator().require();
    String primary = set.primary();
    administrator.changePassword().run(set, primary);

    Eventually.passes(
        "the Secret's password works, or status mentions the Secret",
        () -> {
          if (set.problemWith("Secret").isPresent()) {
            set.manifest.passwords.put(administrator.secretKey(), Administrator.CHANGED_PASSWORD);
            set.applySecret(set.manifest.secretName(), set.manifest.passwords);
          } else {
            administrator.logIn().run(set, primary);
          }
        });
    set.assertNoDataLossOffered();
    set.faults().killPod(primary);

    set.verifyHealthyWithAllData();
    verifyLogins(set, administrator);
  }

  @Scenario(
      id = "4b",
      action = "reinstalls on retained volumes with new passwords",
      result = "The new passwords work, at once or after the advised restart. All data are there.")
  @Order(170)
  default void reinstallOnRetainedVolumesUsesTheNewSecret(ScenarioRun run) throws IOException {
    ScenarioSet set = run.sharedSet();
    set.deleteKeepingVolumes();
    set.manifest.passwords.replaceAll((_, password) -> "New-" + password);
    set.create();
    set.awaitReady();
    set.units().forEach(set::verifyData);
    Eventually.holds(
        "the new passwords are in force",
        () -> {
          if (set.followAdviceIfGiven("^upm stop ")) {
            set.upm("start", set.name()).requireSuccess();
          }
          return run.engine.status(set).exitCode() == 0;
        });

    set.verifyHealthyWithAllData();
    run.engine.administrator().value().ifPresent(administrator -> verifyLogins(set, administrator));
  }

  private static void verifyLogins(ScenarioSet set, Administrator administrator) {
    for (String unit : set.units()) {
      Eventually.passes(
          unit + " accepts the Secret's password", () -> administrator.logIn().run(set, unit));
    }
  }
}
