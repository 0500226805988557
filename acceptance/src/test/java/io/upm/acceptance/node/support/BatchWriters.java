package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.DataSafetyError;
import io.upm.testkit.scenario.Bystander;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs two jobs whose slow transactions overlap, so that a switchover never finds a moment without
 * a long write. A batch may be rolled back, but only completely, and not after its commit.
 */
public final class BatchWriters implements Bystander {
  private static final long BATCH_MILLIS = 5000;

  private final SqlApplication application;
  private final List<ClientLoop> jobs =
      List.of(
          new ClientLoop(() -> writeBatches(0)),
          new ClientLoop(() -> writeBatches(BATCH_MILLIS / 2)));
  private final AtomicLong lastId = new AtomicLong();
  private final Set<Long> committed = ConcurrentHashMap.newKeySet();
  private int committedBeforeStep;

  public BatchWriters(SqlApplication application) throws SQLException {
    this.application = application;
    application.execute("CREATE TABLE batches (id BIGINT, part INT, PRIMARY KEY (id, part))");
    jobs.forEach(ClientLoop::start);
  }

  private void writeBatches(long offsetMillis) throws SQLException {
    try (var connection = application.connect();
        var statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      while (true) {
        long id = lastId.incrementAndGet();
        statement.execute("INSERT INTO batches VALUES (%d, 1)".formatted(id));
        // Batches end by the clock, so the jobs still alternate after both have reconnected.
        long remaining = BATCH_MILLIS - (System.currentTimeMillis() + offsetMillis) % BATCH_MILLIS;
        statement.execute(
            "INSERT INTO batches SELECT %d, 2 WHERE %s"
                .formatted(id, application.slowCondition(Duration.ofMillis(remaining))));
        connection.commit();
        committed.add(id);
      }
    }
  }

  @Override
  public void beforeStep(Step step) {
    committedBeforeStep = committed.size();
  }

  @Override
  public void verify(Outcome outcome) throws SQLException {
    var lost = new TreeSet<>(committed);
    lost.removeAll(application.queryIds("SELECT id FROM batches"));
    Set<Long> partial =
        application.queryIds("SELECT id FROM batches GROUP BY id HAVING COUNT(*) <> 2");
    if (!lost.isEmpty() || !partial.isEmpty()) {
      throw new DataSafetyError(
          "These committed batches are lost: %s. These batches are incomplete: %s."
              .formatted(lost, partial));
    }
    assertThat(committed.size()).as("%s", summary()).isGreaterThan(committedBeforeStep);
  }

  @Override
  public String summary() {
    return "%d batches are committed (%s)."
        .formatted(committed.size(), jobs.getFirst().describeErrors());
  }

  @Override
  public void close() {
    jobs.forEach(ClientLoop::stop);
  }
}
