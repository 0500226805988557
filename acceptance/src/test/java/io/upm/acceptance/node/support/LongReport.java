package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.scenario.Bystander;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs long queries on a table, while another session updates it.
 *
 * <p>A query alone blocks no writer. So if the writer's lock timeout expires, a third session has
 * queued for a lock between them. Unlike a gap between writes, that can't be a failover's pause.
 */
public final class LongReport implements Bystander {
  private static final Duration QUERY = Duration.ofSeconds(40);

  /** A dump that needs a lock can start in this pause. */
  private static final Duration BETWEEN_QUERIES = Duration.ofSeconds(15);

  /** A backup may make writers wait for one of the {@link BatchWriters}, but not for a report. */
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration BETWEEN_UPDATES = Duration.ofMillis(250);

  private final SqlApplication application;
  private final ClientLoop reader = new ClientLoop(this::runReport);
  private final ClientLoop writer = new ClientLoop(this::updateRepeatedly);
  private final AtomicLong reports = new AtomicLong();
  private final AtomicLong updatesInStep = new AtomicLong();
  private final List<Instant> lockTimeoutsInStep = new CopyOnWriteArrayList<>();

  public LongReport(SqlApplication application) throws SQLException {
    this.application = application;
    application.execute(
        "CREATE TABLE reported (id INT PRIMARY KEY, total BIGINT)",
        "INSERT INTO reported VALUES (1, 0)");
    reader.start();
    writer.start();
  }

  private void runReport() throws SQLException, InterruptedException {
    application.execute("SELECT total FROM reported WHERE " + application.slowCondition(QUERY));
    reports.incrementAndGet();
    Thread.sleep(BETWEEN_QUERIES);
  }

  private void updateRepeatedly() throws SQLException, InterruptedException {
    try (var connection = application.connect();
        var statement = connection.createStatement()) {
      statement.execute(application.setLockTimeout(LOCK_TIMEOUT));
      while (true) {
        // It matches no row, because a commit that waits for a replica would keep its row lock.
        statement.execute("UPDATE reported SET total = total + 1 WHERE id = 2");
        updatesInStep.incrementAndGet();
        Thread.sleep(BETWEEN_UPDATES);
      }
    } catch (SQLException e) {
      if (application.isLockTimeout(e)) {
        lockTimeoutsInStep.add(Instant.now());
      }
      throw e;
    }
  }

  @Override
  public void beforeStep(Step step) {
    updatesInStep.set(0);
    lockTimeoutsInStep.clear();
    if (step.has(Trait.BACKUP)) {
      // The backup must meet a query that outlasts the lock timeout.
      reader.stop();
      reader.start();
    }
  }

  @Override
  public void verify(Outcome outcome) {
    if (outcome.step().has(Trait.BACKUP)) {
      assertThat(lockTimeoutsInStep)
          .as(
              "times when a writer had waited %d s for a table lock, in a step with a backup",
              LOCK_TIMEOUT.toSeconds())
          .isEmpty();
    }
    assertThat(reports).as("finished reports (%s)", reader.describeErrors()).hasPositiveValue();
    assertThat(updatesInStep).as("updates (%s)", writer.describeErrors()).hasPositiveValue();
  }

  @Override
  public String summary() {
    return "%d reports have finished (%s). Their table's writer had %d lock timeouts in this step."
        .formatted(reports.get(), reader.describeErrors(), lockTimeoutsInStep.size());
  }

  @Override
  public void close() {
    reader.stop();
    writer.stop();
  }
}
