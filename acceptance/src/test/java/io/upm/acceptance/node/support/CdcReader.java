package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.DataSafetyError;
import io.upm.testkit.scenario.Bystander;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Follows the inserts of the walk's writer as Debezium does: it takes a snapshot, and then streams
 * from a position. It must get each acknowledged id at least once. It takes another snapshot only
 * after a loss of its position that the manual allows.
 */
public abstract class CdcReader implements Bystander {
  /** The writer never pauses, so a silent server is probably gone. */
  protected static final Duration MAX_SILENCE = Duration.ofSeconds(15);

  private final SqlApplication database;
  private final ClientLoop loop = new ClientLoop(this::streamAndRecordLoss);
  private final Set<Long> received = ConcurrentHashMap.newKeySet();
  private volatile LostPosition loss;
  private int snapshots;

  /** The servers no longer have the changes since the reader's position. */
  protected static final class LostPosition extends Exception {
    private static final long serialVersionUID = 1;

    public LostPosition(Exception cause) {
      super(cause.getMessage(), cause);
    }
  }

  protected CdcReader(SqlApplication database) {
    this.database = database;
  }

  /** Sets the position to the current end of the log. */
  protected abstract void resetPosition() throws SQLException;

  /** Connects, and passes each inserted id to {@link #receive}. */
  protected abstract void stream() throws Exception;

  /** Returns whether the manual says that such a step can lose the position. */
  protected abstract boolean mayLosePosition(Outcome outcome);

  protected final void receive(long id) {
    loss = null;
    received.add(id);
  }

  public final CdcReader start() throws SQLException {
    resetPosition();
    received.addAll(database.queryIds("SELECT id FROM numbered"));
    snapshots++;
    loss = null;
    loop.start();
    return this;
  }

  private void streamAndRecordLoss() throws Exception {
    try {
      stream();
    } catch (LostPosition e) {
      loss = e;
      throw e;
    }
  }

  @Override
  public final void beforeStep(Step step) {
    // The reader chooses its server again, because the last step may have changed the roles.
    loop.stop();
    if (!step.has(Trait.STOPPED_CONSUMERS)) {
      loop.start();
    }
  }

  @Override
  public final void resume() {
    loop.start();
  }

  @Override
  public final void verify(Outcome outcome) throws SQLException {
    LostPosition lost = loss;
    if (lost != null) {
      if (!mayLosePosition(outcome)) {
        throw new DataSafetyError(
            "The CDC reader has lost its position: %s%nThe step's FailoverRecords: %s"
                .formatted(lost.getMessage(), outcome.failoverRecords()));
      }
      System.out.println("The CDC reader needs a new snapshot: " + lost.getMessage());
      loop.stop();
      start();
    }
    List<Long> missing =
        outcome.acknowledged().stream().filter(id -> !received.contains(id)).sorted().toList();
    assertThat(missing.stream().limit(10))
        .as(
            "the first of %d ids that the CDC reader lacks (%s)",
            missing.size(), loop.describeErrors())
        .isEmpty();
  }

  @Override
  public final String summary() {
    return "The CDC reader has %d ids, and has taken %d snapshots (%s)."
        .formatted(received.size(), snapshots, loop.describeErrors());
  }

  @Override
  public final void close() {
    loop.stop();
  }
}
