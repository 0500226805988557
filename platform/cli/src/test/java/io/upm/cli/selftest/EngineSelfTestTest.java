package io.upm.cli.selftest;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.status.StatusCommand;
import io.upm.cli.text.SelfTestReport;
import io.upm.cli.text.SelfTestReport.EngineResult;
import io.upm.cli.text.SelfTestReport.Outcome;
import io.upm.cli.text.SelfTestReport.StepResult;
import io.upm.cli.text.SelfTestText;
import io.upm.cli.text.Style;
import io.upm.spi.engine.SelfTestProfile;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that each fault fails the right step, and how that is reported. */
class EngineSelfTestTest {
  private static final SelfTestProfile WITH_CLOCK = FaultyDatabase.PROFILE.withClock("time");
  private static final EngineSelfTest.Skips NO_SKIPS =
      new EngineSelfTest.Skips(Optional.empty(), Optional.empty(), Optional.empty());
  private static final StepResult CLEANED =
      new StepResult("cleanup", Outcome.PASSED, 1, "All was deleted.");

  private final SelfTestSteps steps =
      new SelfTestSteps(Duration.ofSeconds(3), new PrintWriter(new StringWriter()));

  @ParameterizedTest
  @CsvSource({"NONE", "REFUSES_FIRST_WRITE_AFTER_FAILOVER"})
  void passesIfNoAcknowledgedRowIsLost(FaultyDatabase.Fault fault) {
    EngineResult result = run(fault, WITH_CLOCK, NO_SKIPS);
    assertThat(result.steps()).extracting(StepResult::result).containsOnly(Outcome.PASSED);
    assertThat(result.steps())
        .extracting(StepResult::message)
        .contains(
            "acme-1 took over from acme-0, and has all 30 acknowledged rows.",
            "restored-0 has all 40 rows from before the target, and none of the 10 later ones.");
    assertThat(StatusCommand.json(report(result, CLEANED)))
        .contains("\"passed\" : true", "\"result\" : \"passed\"");
  }

  @ParameterizedTest
  @CsvSource({
    "NO_ACKNOWLEDGEMENT, write, acknowledge a write: no replicas",
    "KEEPS_PRIMARY, failover, timed out after 3 s (waiting: acme-0 is still the primary)",
    "LOSES_LAST_ROW, failover, acme-1 lacks 1 of 30 acknowledged rows",
    "REJOINS_EMPTY, rejoin, acme-0 lacks 30 of 30 acknowledged rows",
    "IGNORES_LOGS, compare, restored-0 lacks 10 of 40 acknowledged rows",
    "IGNORES_TARGET, compare, restored-0 has rows that were written after",
    "SNAPSHOT_LACKS_LAST_ROW, snapshot, clone-0 lacks 1 of 60 acknowledged rows"
  })
  void faultFailsItsStepAndOnlyTheDeletionFollows(
      FaultyDatabase.Fault fault, String step, String message) {
    EngineResult result = run(fault, WITH_CLOCK, NO_SKIPS);
    assertThat(report(result, CLEANED).passed()).isFalse();
    List<StepResult> fromFailure = result.steps().stream().dropWhile(one -> !one.failed()).toList();
    assertThat(fromFailure.getFirst().step()).isEqualTo(step);
    assertThat(fromFailure.getFirst().message()).contains(message, "Hint: Check the node.");
    assertThat(fromFailure)
        .filteredOn(one -> one.result() == Outcome.PASSED)
        .extracting(StepResult::step)
        .containsExactly("delete");
  }

  @Test
  void stopsTheLeaderThatTheEngineNamesAndRestoresASnapshot() {
    EngineResult result =
        run(FaultyDatabase.Fault.NONE, FaultyDatabase.PROFILE.withLeader("leader"), NO_SKIPS);
    assertThat(result.steps())
        .extracting(StepResult::message)
        .contains(
            "acme-0 took over from acme-2, and has all 30 acknowledged rows.",
            "restored-0 has all 30 rows from before the target, and none of the 10 later ones.");
  }

  @Test
  void showsSkippedStepsWithTheirReason() {
    var skips =
        new EngineSelfTest.Skips(Optional.empty(), Optional.of("Add --store."), Optional.empty());
    assertThat(
            String.join(
                "\n",
                SelfTestText.lines(
                    report(run(FaultyDatabase.Fault.NONE, WITH_CLOCK, skips), CLEANED),
                    Style.PLAIN)))
        .contains(
            "ENGINE  CREATE  WRITE   FAILOVER  REJOIN  BACKUP   RESTORE  COMPARE  SNAPSHOT  DELETE  TIME",
            "acme    passed  passed  passed    passed  skipped  skipped  skipped  passed    passed",
            "acme: backup, restore, compare skipped\n  Add --store.",
            "The self-test passed. Steps: 6 passed, 0 failed, 3 skipped.");
  }

  @Test
  void failsIfNothingRanOrTheCleanupFailed() {
    assertThat(report(EngineSelfTest.skipped("acme", "It has no plugin."), CLEANED).passed())
        .isFalse();
    var failed = new StepResult("cleanup", Outcome.FAILED, 1, "It timed out.");
    assertThat(report(run(FaultyDatabase.Fault.NONE, WITH_CLOCK, NO_SKIPS), failed).passed())
        .isFalse();
  }

  @Test
  void interruptEndsTheRunningStepButNotTheCleanup() throws InterruptedException {
    var database = new FaultyDatabase(FaultyDatabase.Fault.NEVER_READY);
    var result =
        CompletableFuture.supplyAsync(
            () -> new EngineSelfTest("acme", database, WITH_CLOCK, steps).run(NO_SKIPS));
    database.creating.await();
    steps.interrupt();
    assertThat(result.join().steps())
        .filteredOn(step -> step.result() != Outcome.SKIPPED)
        .extracting(StepResult::message)
        .containsExactly(SelfTestSteps.INTERRUPTED);
    assertThat(steps.runCleanup(() -> "All was deleted.").result()).isEqualTo(Outcome.PASSED);
  }

  private EngineResult run(
      FaultyDatabase.Fault fault, SelfTestProfile profile, EngineSelfTest.Skips skips) {
    return new EngineSelfTest("acme", new FaultyDatabase(fault), profile, steps).run(skips);
  }

  private static SelfTestReport report(EngineResult result, StepResult cleanup) {
    return new SelfTestReport(
        "upm-selftest-0123abcd", List.of(result), cleanup, /* interrupted= */ false);
  }
}
