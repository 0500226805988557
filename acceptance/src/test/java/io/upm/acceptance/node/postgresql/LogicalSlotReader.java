package io.upm.acceptance.node.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.acceptance.node.support.CdcReader;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.postgresql.PGConnection;
import org.postgresql.replication.PGReplicationStream;

/** Streams from a failover slot with {@code pgoutput}, through the read-write Service. */
final class LogicalSlotReader extends CdcReader {
  private static final String SLOT = "walk_feed";
  private static final String UNDEFINED_OBJECT = "42704";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Before it are 'I', the table's OID, 'N', the number of columns, 't' and the value's length. */
  private static final int FIRST_VALUE_OFFSET = 13;

  private final PostgresApplication application;

  LogicalSlotReader(PostgresApplication application) throws SQLException {
    super(application);
    this.application = application;
    application.execute("CREATE PUBLICATION %s FOR TABLE numbered".formatted(SLOT));
  }

  @Override
  protected void resetPosition() throws SQLException {
    application.execute(
        "SELECT pg_create_logical_replication_slot('%s', 'pgoutput', failover => true)"
            .formatted(SLOT));
  }

  @Override
  protected void stream() throws SQLException, InterruptedException, LostPosition {
    try (var connection =
        application.connectWith(
            "replication=database&preferQueryMode=simple&assumeMinServerVersion=17")) {
      readUntilSilent(
          connection
              .unwrap(PGConnection.class)
              .getReplicationAPI()
              .replicationStream()
              .logical()
              .withSlotName(SLOT)
              .withSlotOption("proto_version", 1)
              .withSlotOption("publication_names", SLOT)
              .withStatusInterval(1, TimeUnit.SECONDS)
              .start());
    } catch (SQLException e) {
      if (UNDEFINED_OBJECT.equals(e.getSQLState())) {
        throw new LostPosition(e);
      }
      throw e;
    }
  }

  private void readUntilSilent(PGReplicationStream stream)
      throws SQLException, InterruptedException {
    Instant lastMessage = Instant.now();
    while (Instant.now().isBefore(lastMessage.plus(MAX_SILENCE))) {
      ByteBuffer message = stream.readPending();
      if (message == null) {
        Thread.sleep(POLL_INTERVAL);
        continue;
      }
      lastMessage = Instant.now();
      ByteBuffer body = message.slice();
      if (body.get(0) == 'I') {
        receive(Long.parseLong(UTF_8.decode(body.position(FIRST_VALUE_OFFSET)).toString()));
      } else if (body.get(0) == 'C') {
        stream.setFlushedLSN(stream.getLastReceiveLSN());
        stream.setAppliedLSN(stream.getLastReceiveLSN());
      }
    }
  }

  /** The warning about missing copies has other words. It appears while nothing waits yet. */
  @Override
  public boolean isNamedAsObstacle(String status) {
    return status.contains("usable copy of logical slot " + SLOT);
  }

  /** A failover never waits for a copy of the slot, but must report the loss. */
  @Override
  protected boolean mayLosePosition(Outcome outcome) {
    return outcome.step().has(Trait.CRASH) && outcome.failoverRecords().contains(SLOT);
  }
}
