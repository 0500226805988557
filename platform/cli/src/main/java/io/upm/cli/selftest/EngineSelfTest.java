package io.upm.cli.selftest;

import io.upm.cli.text.SelfTestReport.EngineResult;
import io.upm.cli.text.SelfTestReport.StepResult;
import io.upm.spi.engine.SelfTestProfile;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The steps of one engine's self-test.
 *
 * <p>The old primary stays stopped until another unit has acknowledged a write, so that a restart
 * can't pass as a failover. Rows are written before and after the restore's target, so that a
 * restore fails the comparison whether it ends too early or too late. A read that lacks an
 * acknowledged row is repeated only on a replica, which may lag.
 */
final class EngineSelfTest {
  /** The steps, in their order. */
  private enum Stage {
    CREATE,
    WRITE,
    FAILOVER,
    REJOIN,
    BACKUP,
    RESTORE,
    COMPARE,
    SNAPSHOT,
    DELETE;

    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The reasons why parts of the test can't run. */
  record Skips(Optional<String> failover, Optional<String> backup, Optional<String> deletion) {}

  /** Throws {@link StepFailure} if it should be repeated. */
  @FunctionalInterface
  private interface Attempt<T> {
    T run() throws InterruptedException;
  }

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final int QUERY_ATTEMPTS = 10;
  private static final int UNTIL_TIMEOUT = Integer.MAX_VALUE;

  private final String engine;
  private final TestedDatabase database;
  private final SelfTestSteps steps;
  private final RowLedger ledger = new RowLedger();
  private final RowClient client;
  private RowLedger atTarget = new RowLedger();
  private String oldPrimary = "";
  private String primary = "";
  private String backup = "";
  private String restoredUnit = "";

  EngineSelfTest(
      String engine, TestedDatabase database, SelfTestProfile profile, SelfTestSteps steps) {
    this.engine = engine;
    this.database = database;
    this.steps = steps;
    this.client = new RowClient(database, profile, ledger);
  }

  /** Returns the result of an engine that isn't tested. */
  static EngineResult skipped(String engine, String reason) {
    return new EngineResult(
        engine,
        Stream.of(Stage.values()).map(stage -> StepResult.skipped(stage.text(), reason)).toList());
  }

  EngineResult run(Skips skips) {
    var results = new ArrayList<StepResult>();
    for (Stage stage : Stage.values()) {
      results.add(
          reasonToSkip(stage, skips, results)
              .map(reason -> StepResult.skipped(stage.text(), reason))
              .orElseGet(
                  () -> withProblems(steps.run(engine, stage.text(), () -> perform(stage)))));
    }
    return new EngineResult(engine, results);
  }

  private Optional<String> reasonToSkip(Stage stage, Skips skips, List<StepResult> earlier) {
    Optional<String> failure =
        earlier.stream()
            .filter(StepResult::failed)
            .findFirst()
            .map(step -> "The step \"%s\" didn't pass.".formatted(step.step()));
    return switch (stage) {
      case CREATE, WRITE -> failure;
      case FAILOVER, REJOIN -> skips.failover().or(() -> failure);
      case BACKUP, RESTORE, COMPARE -> skips.backup().or(() -> failure);
      case SNAPSHOT -> failure.or(database::snapshotObstacle);
      // It also runs after a failure, because the next engine needs the capacity.
      case DELETE -> skips.deletion().or(() -> failure.filter(_ -> steps.isInterrupted()));
    };
  }

  private StepResult withProblems(StepResult step) {
    return step.failed() && !steps.isInterrupted() ? step.withDetails(database.problems()) : step;
  }

  private String perform(Stage stage) throws InterruptedException {
    return switch (stage) {
      case CREATE -> database.create();
      case WRITE -> write();
      case FAILOVER -> failOver();
      case REJOIN -> rejoin();
      case BACKUP -> backUp();
      case RESTORE -> restore();
      case COMPARE -> compare();
      case SNAPSHOT -> cloneFromSnapshot();
      case DELETE -> {
        database.delete();
        yield "The Pods and PVCs are deleted.";
      }
    };
  }

  private String write() throws InterruptedException {
    primary = database.primary().orElse(database.units().getFirst());
    client.setUp(primary);
    client.write(primary);
    ledger.verify(primary, read(primary));
    return "%s acknowledged %d rows, and returned them."
        .formatted(primary, ledger.acknowledgedCount());
  }

  private String failOver() throws InterruptedException {
    oldPrimary = retry(QUERY_ATTEMPTS, () -> client.primary(primary));
    String survivor =
        database.units().stream()
            .filter(unit -> !unit.equals(oldPrimary))
            .findFirst()
            .orElseThrow();
    steps.progress("stopping the primary " + oldPrimary);
    // The newest writes are the ones that a failover would lose.
    client.write(oldPrimary);
    database.stop(oldPrimary);
    primary = retry(UNTIL_TIMEOUT, () -> writeToNewPrimary(survivor));
    ledger.verify(primary, read(primary));
    return "%s took over from %s, and has all %d acknowledged rows."
        .formatted(primary, oldPrimary, ledger.acknowledgedCount());
  }

  private String writeToNewPrimary(String survivor) throws InterruptedException {
    String current = client.primary(survivor);
    if (current.equals(oldPrimary)) {
      throw new StepFailure("%s is still the primary".formatted(oldPrimary));
    }
    client.write(current);
    return current;
  }

  private String rejoin() throws InterruptedException {
    database.start(oldPrimary);
    return retry(
        UNTIL_TIMEOUT,
        () -> {
          ledger.verify(oldPrimary, client.read(oldPrimary));
          return "%s has rejoined, and has all rows.".formatted(oldPrimary);
        });
  }

  private String backUp() throws InterruptedException {
    backup = database.backUp();
    return "The backup is in " + backup;
  }

  private String restore() throws InterruptedException {
    primary = database.primary().orElse(primary);
    Optional<Instant> target = Optional.empty();
    if (!client.profile().clock().isEmpty()) {
      // Only the archived logs have these rows.
      client.write(primary);
      target = Optional.of(client.clock(primary));
    }
    atTarget = ledger.copy();
    client.write(primary);
    restoredUnit = database.restore(backup, target);
    return target
        .map("The backup and the logs were restored up to %s."::formatted)
        .orElse("The backup was restored, without point-in-time recovery.");
  }

  private String compare() throws InterruptedException {
    atTarget.verify(restoredUnit, read(restoredUnit));
    return "%s has all %d rows from before the target, and none of the %d later ones."
        .formatted(
            restoredUnit,
            atTarget.acknowledgedCount(),
            ledger.acknowledgedCount() - atTarget.acknowledgedCount());
  }

  private String cloneFromSnapshot() throws InterruptedException {
    primary = database.primary().orElse(primary);
    client.write(primary);
    String unit = database.cloneFromSnapshot();
    ledger.verify(unit, read(unit));
    return "%s was created from a snapshot, and has all %d acknowledged rows."
        .formatted(unit, ledger.acknowledgedCount());
  }

  private Set<String> read(String unit) throws InterruptedException {
    return retry(QUERY_ATTEMPTS, () -> client.read(unit));
  }

  private <T> T retry(int attempts, Attempt<T> attempt) throws InterruptedException {
    for (int count = 1; count < attempts; count++) {
      try {
        return attempt.run();
      } catch (StepFailure e) {
        steps.problem("waiting: " + e.getMessage());
        Thread.sleep(RETRY_INTERVAL);
      }
    }
    return attempt.run();
  }
}
