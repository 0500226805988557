package io.upm.runtime.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.BackupSchedule;
import io.upm.api.Conditions;
import io.upm.api.RecoveryStatus;
import io.upm.api.RecoveryStatus.Phase;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.action.RecoveryActions;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecideRecoveryTest {
  private final RecoveryWorld world = new RecoveryWorld();

  @Test
  void checksEachUnitTwiceAndLoadsOnThePrimary() {
    assertThat(world.runToEnd().message())
        .isEqualTo("The table was recovered as items in database shop, with 1,039 rows.");
    assertThat(world.callNames())
        .containsExactly(
            "check0-1",
            "check1-1",
            "flush-1",
            "export-1",
            "space0-1",
            "space1-1",
            "load-1",
            "discard-1");
    assertNothingIsLeft(world);
  }

  @Test
  void eachUnitOfAnEngineThatRestoresDirectlyDownloadsAndCleansUp() {
    world.restoresDirectly = true;

    world.runUntil(() -> world.recovery.ended() || world.temporarySet.isPresent());

    assertThat(world.status().message()).isEqualTo("shop is back, with 1,039 records.");
    assertThat(world.callNames())
        .containsExactly(
            "check0-1",
            "check1-1",
            "flush-1",
            "download0-1",
            "download1-1",
            "load-1",
            "discard0-1",
            "discard1-1");
    assertThat(String.valueOf(world.calls.get(4).getSpec().parameters()))
        .contains("before:7", "orders-0", "orders-1");
  }

  @Test
  void aRefusedDownloadIsDiscardedOnAllUnits() {
    world.restoresDirectly = true;
    world.refusalsByCallSuffix.put("download1-1", "The volume is too small.");

    assertThat(world.runToEnd().message()).startsWith("The volume is too small.");
    assertThat(world.unitsThatGot(RecoveryActions.LOAD)).isEmpty();
    assertThat(world.unitsThatGot(RecoveryActions.DISCARD)).containsExactly("orders-0", "orders-1");
  }

  @Test
  void theTemporarySetArchivesNothingAndKeepsTheNetworkPolicy() {
    world.runUntil(() -> world.temporarySet.isPresent());

    UnitSetSpec spec = world.temporarySet.orElseThrow().getSpec();
    assertThat(spec.backup()).isNull();
    assertThat(spec.networkPolicy()).isNotNull();
    assertThat(spec.env())
        .extracting(EnvVar::getName)
        .containsExactly(RecoveryActions.TEMPORARY_SERVER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"check1-1", "export-1", "space1-1"})
  void aRefusalEndsItWithoutALoad(String call) {
    world.refusalsByCallSuffix.put(call, "It is refused.");

    assertThat(world.runToEnd().message()).startsWith("It is refused.");
    assertThat(world.unitsThatGot(RecoveryActions.LOAD)).isEmpty();
    assertNothingIsLeft(world);
  }

  @Test
  void aFailedRestoreEndsIt() {
    world.restorePhase = "Failed";

    assertThat(world.runToEnd().message())
        .isEqualTo("The restore has failed: the cause. No data were changed.");
    assertNothingIsLeft(world);
  }

  @Test
  void aFailedFlushDoesNotEndIt() {
    world.failingActions.add(BackupProfile.FLUSH_ACTION);

    assertThat(world.runToEnd().phase()).isEqualTo(Phase.SUCCEEDED);
  }

  @Test
  void aSetWithScheduledLogBackupsTakesOneMore() {
    world.logSchedule =
        Optional.of(
            Serialization.unmarshal(
                "metadata: {name: orders-logs}\nspec: {backup: {type: acme, action: logs}}",
                BackupSchedule.class));

    assertThat(world.runToEnd().phase()).isEqualTo(Phase.SUCCEEDED);
    assertThat(world.logBackup.orElseThrow().getSpec().unit()).isEqualTo("orders-0");
  }

  @Test
  void theLoadMovesToANewPrimaryAlthoughTheOldOneNeverAnswers() {
    world.runUntil(() -> !world.unitsThatGot(RecoveryActions.LOAD).isEmpty());
    world.primary = "orders-1";
    world.reconcile();
    world.reconcile();

    assertThat(world.unitsThatGot(RecoveryActions.LOAD)).containsExactly("orders-0", "orders-1");
  }

  @Test
  void aLoadThatKeepsFailingIsGivenUp() {
    world.failingActions.add(RecoveryActions.LOAD);

    assertThat(world.runToEnd().phase()).isEqualTo(Phase.FAILED);
    assertThat(world.unitsThatGot(RecoveryActions.LOAD)).hasSize(DecideRecovery.MAX_ATTEMPTS);
    assertNothingIsLeft(world);
  }

  @Test
  void aDumpThatCannotBeDeletedIsNamed() {
    world.failingActions.add(RecoveryActions.DISCARD);

    assertThat(world.runToEnd().message())
        .contains("1,039 rows", "sales/orders_recovery/0123456789ab/");
    assertThat(Conditions.isTrue(world.status().conditions(), RecoveryStatus.CLEANED_UP)).isFalse();
  }

  @Test
  void theDeletionOfItsSetEndsIt() {
    world.runUntil(() -> world.hasVolume);
    world.setExists = false;

    assertThat(world.runToEnd().message()).startsWith("UnitSet orders doesn't exist.");
    assertThat(world.hasVolume).isFalse();
  }

  @Test
  void aWaitForThePrimaryTimesOut() {
    world.primary = "";
    world.reconcile();
    world.now = world.now.plus(DecideRecovery.CHECK_TIMEOUT);

    assertThat(world.runToEnd().message()).contains("no progress", "upm status orders");
  }

  @Test
  void itWaitsForAnOlderRecoveryOfTheSameSet() {
    world.others.add(RecoveryWorld.recovery("first", "2026-11-22T13:00:00Z"));
    world.reconcile();
    assertThat(world.status().message()).endsWith("Recovery first runs first");

    world.others.set(0, RecoveryWorld.recovery("third", "2026-11-22T15:00:00Z"));
    assertThat(world.runToEnd().phase()).isEqualTo(Phase.SUCCEEDED);
  }

  @Test
  void aForeignSetOfTheSameNameIsNeitherUsedNorDeleted() {
    world.temporarySet = Optional.of(new UnitSet());

    assertThat(world.runToEnd().phase()).isEqualTo(Phase.FAILED);
    assertThat(world.unitsThatGot(RecoveryActions.EXPORT)).isEmpty();
    assertThat(world.temporarySet).isPresent();
  }

  @Test
  void noOrderOfCrashesFailoversAndCancellationLeavesAnythingBehind() {
    for (int seed = 0; seed < 60; seed++) {
      var random = new Random(seed);
      var shaken = new RecoveryWorld();
      for (int event = 0; event < seed * 2 && !shaken.recovery.ended(); event++) {
        switch (random.nextInt(8)) {
          case 0 -> shaken.reconcileWithoutStatus();
          case 1 -> shaken.primary = "orders-" + random.nextInt(2);
          case 2, 3, 4 -> shaken.advance();
          default -> shaken.reconcile();
        }
      }
      shaken.recovery.getMetadata().setDeletionTimestamp(shaken.now.toString());

      assertThat(shaken.runToEnd().phase() == Phase.SUCCEEDED)
          .as("whether seed %d reports its load", seed)
          .isEqualTo(!shaken.unitsThatGot(RecoveryActions.LOAD).isEmpty());
      assertNothingIsLeft(shaken);
    }
  }

  @Test
  void theOutcomeNamesSeveralTablesAndSchemas() {
    assertThat(world.request("schemas: [audit]").message())
        .isEqualTo(
            "The recovery of schema audit and table items of database shop has returned 1 table, with 1,039 rows.");
    assertThat(new RecoveryWorld().request("table: null\ntables: [items]").message())
        .startsWith("The table was recovered as items");
  }

  @Test
  void anInspectedServerMovesForwardAndIsRebuiltBeforeItsExport() {
    assertThat(world.request("inspect: true").message())
        .contains("at the log position before:7", "upm connect recovery-0123456789ab -n sales");
    UnitSetSpec spec = world.temporarySet.orElseThrow().getSpec();
    assertThat(spec.env()).extracting(EnvVar::getName).contains(RecoveryActions.INSPECTED_SERVER);
    assertThat(spec.storages().getFirst().size()).isEqualTo("3072Mi");

    assertThat(world.request("until: 'before:9'").message())
        .contains("at the log position before:9");
    assertThat(world.calls.getLast().getSpec().parameterTree())
        .hasToString("{\"source\":\"night\",\"until\":\"before:9\",\"overwrite\":\"true\"}");

    assertThat(world.request("inspect: false").phase()).isEqualTo(Phase.SUCCEEDED);
    assertThat(world.callNames())
        .containsSequence("flush-1", "flush3-1", "replay3-1", "replay4-1", "export-1");
    assertNothingIsLeft(world);
  }

  @Test
  void aRefusedTargetLoadsNothingAndLeavesTheInspectionUsable() {
    world.request("inspect: true");
    world.refusalsByCallSuffix.put("replay3-1", "It is earlier.");

    assertThat(world.request("until: 'before:5'\ninspect: false").message())
        .contains("before:5 was refused", "It is earlier.", "at the log position before:7");
    assertThat(world.request("until: 'before:7'\ninspect: true").message())
        .startsWith("The temporary server shows");
    assertThat(world.callNames()).endsWith("replay3-1");
    assertThat(world.request("inspect: false").phase()).isEqualTo(Phase.SUCCEEDED);
  }

  @Test
  void aFailingReplayEndsTheInspectionOnlyIfItsServerStaysDown() {
    world.request("inspect: true");
    world.failingActions.add(RecoveryActions.REPLAY);
    assertThat(world.request("until: 'before:8'").phase()).isEqualTo(Phase.INSPECTING);

    world.isTemporaryReady = false;
    assertThat(world.request("until: 'before:9'").message()).contains("7 attempts has failed");
    assertThat(world.status().phase()).isEqualTo(Phase.FAILED);
    assertNothingIsLeft(world);
  }

  @Test
  void aForgottenInspectionExpires() {
    world.request("inspect: true");
    world.now = world.now.plus(DecideRecovery.INSPECTION_TIMEOUT).minusSeconds(1);
    world.reconcile();
    assertThat(world.recovery.awaitsUser()).isTrue();

    assertThat(world.runToEnd().message()).contains("has expired", "No data were changed.");
    assertNothingIsLeft(world);
  }

  @Test
  void anInspectionTakesItsTurnOnlyForItsLoad() {
    world.others.add(RecoveryWorld.recovery("first", "2026-11-22T13:00:00Z"));
    assertThat(world.request("inspect: true").phase()).isEqualTo(Phase.INSPECTING);

    var later = new RecoveryWorld();
    later.others.add(world.recovery);
    assertThat(later.runToEnd().phase()).isEqualTo(Phase.SUCCEEDED);

    RecoveryWorld.edit(world.recovery, "inspect: false");
    world.now = world.now.plus(DecideRecovery.INSPECTION_TIMEOUT);
    world.reconcile();
    assertThat(world.status().message()).isEqualTo("The load is queued: Recovery first runs first");

    world.others.clear();
    assertThat(world.runToEnd().phase()).isEqualTo(Phase.SUCCEEDED);
  }

  private static void assertNothingIsLeft(RecoveryWorld world) {
    assertThat(world.hasVolume).isFalse();
    world.advance();
    assertThat(world.temporarySet).isEmpty();
    assertThat(world.hasDump).isFalse();
    assertThat(world.calls)
        .extracting(call -> call.getMetadata().getName())
        .doesNotHaveDuplicates();
  }
}
