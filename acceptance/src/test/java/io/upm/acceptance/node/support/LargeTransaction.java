package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.LongConsumer;
import org.awaitility.Awaitility;

/** Interrupts a MySQL source while it sends a transaction of 60 MB to its replicas. */
final class LargeTransaction {
  private static final long MB = 1_000_000;
  private static final int ROWS = 12_000;
  private static final int ROW_BYTES = 5000;

  /** Less than half, because the replicas go on reading until their socket buffers are empty. */
  private static final long INTERRUPT_AT = 15 * MB;

  private final FaultStage stage;
  private final List<Receiver> receivers = new ArrayList<>();

  LargeTransaction(FaultStage stage) {
    this.stage = stage;
  }

  /** Commits the transaction, and passes the source's process id to the fault midway. */
  void interruptWith(LongConsumer fault) throws SQLException {
    long process = PodProcesses.get(stage.source(), stage.engine().server());
    Connection source = connect(stage.set().source());
    insertRows(source);
    for (String replica : stage.replicaNames()) {
      receivers.add(new Receiver(connect(replica)));
    }
    stage.awaitRows(20);
    stage.countFromNow();
    long began = System.nanoTime();
    var commit =
        new FutureTask<Boolean>(() -> {
          source.commit();
          return true;
        });
    Thread.ofVirtual().name("large commit").start(commit);
    Awaitility.await("each replica receives the transaction")
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(10))
        .until(
            this::receivedBytes,
            bytes -> Collections.min(bytes) > MB && Collections.max(bytes) > INTERRUPT_AT);
    fault.accept(process);
    stage.remark(
        "fault %d ms after COMMIT"
            .formatted(Duration.ofNanos(System.nanoTime() - began).toMillis()));

    List<Long> received = awaitEndOfTransfer();
    stage.remark("MB received: " + received.stream().map(bytes -> bytes / MB).toList());
    stage.awaitPause();
    assertThat(Collections.max(received))
        .as("bytes of the transaction that a replica has received")
        .isLessThan((long) ROWS * ROW_BYTES);
    assertThat(commit.state()).as("the large commit").isNotEqualTo(FutureTask.State.SUCCESS);
  }

  private Connection connect(String unit) throws SQLException {
    Connection connection = DatabaseClient.ofUnit(stage.cluster(), unit).connect(20_000, 120_000);
    stage.afterFault(() -> connection.abort(Runnable::run));
    return connection;
  }

  private static void insertRows(Connection source) throws SQLException {
    try (var statement = source.createStatement()) {
      statement.execute("DROP TABLE IF EXISTS acceptance.large");
      statement.execute("CREATE TABLE acceptance.large (id INT PRIMARY KEY, filler BLOB)");
      statement.execute("SET cte_max_recursion_depth = " + ROWS);
      source.setAutoCommit(false);
      statement.execute(
          """
          INSERT INTO acceptance.large
          WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d)
          SELECT i, REPEAT('x', %d) FROM n
          """
              .formatted(ROWS, ROW_BYTES));
    }
  }

  private List<Long> awaitEndOfTransfer() throws SQLException {
    var readings = new ArrayList<List<Long>>(List.of(receivedBytes()));
    Awaitility.await("the replicas receive no more")
        .atMost(Cluster.PATIENCE)
        .pollInterval(Duration.ofMillis(150))
        .until(() -> {
          List<Long> previous = readings.getLast();
          readings.add(receivedBytes());
          return previous.equals(readings.getLast());
        });
    return readings.getLast();
  }

  private List<Long> receivedBytes() throws SQLException {
    var bytes = new ArrayList<Long>();
    for (Receiver receiver : receivers) {
      bytes.add(receiver.receivedBytes());
    }
    return bytes;
  }

  /** Follows a replica's position in the source's current binary log, until it leaves that file. */
  private static final class Receiver {
    private final Connection replica;
    private final Position start;
    private long received;

    private record Position(String source, String file, long offset) {}

    Receiver(Connection replica) throws SQLException {
      this.replica = replica;
      this.start = readPosition();
    }

    long receivedBytes() throws SQLException {
      Position now = readPosition();
      if (now.source().equals(start.source()) && now.file().equals(start.file())) {
        received = Math.max(received, now.offset() - start.offset());
      }
      return received;
    }

    private Position readPosition() throws SQLException {
      try (var statement = replica.createStatement();
          var status = statement.executeQuery("SHOW REPLICA STATUS")) {
        return status.next()
            ? new Position(
                status.getString("Source_Host"),
                status.getString("Source_Log_File"),
                status.getLong("Read_Source_Log_Pos"))
            : new Position("", "", 0);
      }
    }
  }
}
