package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;

/** Scenarios 1 and 2 check that a backup which UPM calls good has the data. */
interface BackupScenarios {
  @Scenario(
      id = "1",
      action = "backs up a set with a stale replica, and a later backup fails",
      result = "The backup has current data, and retention keeps it.",
      needs = {Prerequisite.BACKUPS, Prerequisite.REPLICATION})
  @Order(10)
  default void backupAvoidsAStaleReplicaAndSurvivesRetention(ScenarioRun run) throws IOException {
    ScenarioSet set = run.sharedSet();
    var backups = new ScenarioBackups(run, "retention");
    String preferred = backups.take(set, "outdated");
    if (run.upmChoosesPrimary()) {
      assertThat(preferred).as("a healthy replica is preferred").isNotEqualTo(set.primary());
      set.upm("fence", preferred).requireSuccess();
    } else {
      set.upm("stop", "unit/" + preferred).requireSuccess();
    }
    set.writeSome();
    set.units().stream().filter(unit -> !unit.equals(preferred)).forEach(set::verifyData);
    assertThat(backups.take(set, "good")).isNotEqualTo(preferred);
    set.followAdvice("^upm (unfence|start)");

    backups.useKeys(Map.of("encryptionKey", "not a key"));
    assertThat(backups.attempt(set, "failed").path("phase").asText()).isEqualTo("Failed");
    backups.useKeys(Map.of("encryptionKey", ScenarioBackups.key('a')));
    backups.keepOnlyLast(set);
    run.namespace.awaitGone("Backup", "outdated");

    ScenarioSet restored = run.defineSmallSet("restored");
    ScenarioBackups.startRestore("good", set, restored);
    restored.verifyHealthyWithAllData();
    run.namespace.delete("BackupSchedule", "retention");
    run.namespace.delete("Backup", "failed");
    set.verifyHealthyWithAllData();
  }

  @Scenario(
      id = "2",
      action =
          "restores after a key change, loses the new primary's volume, backs up and restores again",
      result = "The restore names the missing key. With the key, all data are there both times.",
      needs = Prerequisite.BACKUPS)
  @Order(20)
  default void restoresSurviveAKeyChangeAndAFailover(ScenarioRun run) throws IOException {
    ScenarioSet set = run.sharedSet();
    var backups = new ScenarioBackups(run, "rotation");
    backups.take(set, "before-rotation");

    backups.useKeys(Map.of("encryptionKey", ScenarioBackups.key('b')));
    ScenarioSet restored = run.defineSet("restored", set.units().size());
    ScenarioBackups.startRestore("before-rotation", set, restored);
    restored.awaitProblem("encryptionKey");
    assertThat(restored.isReady()).as("a set whose restore failed is ready").isFalse();

    backups.useKeys(
        Map.of(
            "encryptionKey",
            ScenarioBackups.key('b'),
            "encryptionKey.1",
            ScenarioBackups.key('a')));
    Eventually.holds(
        "the restore succeeds",
        () -> {
          restored.followAdviceIfGiven("delete grpccall");
          return restored.isReady();
        });
    restored.verifyHealthyWithAllData();

    if (restored.units().size() > 1) {
      restored.faults().loseVolumes(List.of(restored.primary()));
      restored.verifyHealthyWithAllData();
    }
    backups.take(restored, "after-failover");
    run.deleteExtraSets();
    ScenarioSet again = run.defineSmallSet("restored");
    ScenarioBackups.startRestore("after-failover", restored, again);
    again.verifyHealthyWithAllData();
  }
}
