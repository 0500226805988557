import io.upm.plugin.kit.client.SqlSession;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Measures the scan for accidents, which is all that recording adds to archiving a log without any.
 * Each round writes twice, in alternating order: once alone, and once beside the scan of as much
 * log.
 */
abstract class AccidentCost {
  private static final int CLIENTS = 4;
  private static final int UPDATED_TABLE_ROWS = 100_000;

  private record Run(
      double statementsPerSecond,
      double serverSeconds,
      double scanSeconds,
      LocalUnit.Work scanOfItsLog) {}

  abstract SqlSession connect() throws Exception;

  /**
   * Completes the current log file, and returns the scan of what was logged since the last call.
   */
  abstract LocalUnit.Work rotate(SqlSession session) throws Exception;

  /** Needs an empty schema d, and a function of the engine that returns a number below 1. */
  final void compare(String random, String[] arguments) throws Exception {
    Duration time = Duration.ofSeconds(Long.parseLong(arguments[0]));
    int rounds = Integer.parseInt(arguments[1]);
    try (SqlSession session = connect()) {
      session.run("CREATE TABLE d.t (id serial PRIMARY KEY, customer int, note text)");
      session.run("CREATE INDEX by_customer ON d.t (customer)");
      for (int rows : List.of(1, 1000)) {
        String insert = insert(rows, random);
        System.out.printf("Inserted rows in each commit: %d%n", rows);
        compare(session, () -> insert, time, rounds);
      }
      session.run("TRUNCATE d.t");
      for (int rows = 0; rows < UPDATED_TABLE_ROWS; rows += 1000) {
        session.run(insert(1000, random));
      }
      session.run("CREATE TABLE d.u (id int PRIMARY KEY, customer int, note text)");
      session.run("INSERT INTO d.u SELECT row_number() OVER (), customer, note FROM d.t");
      for (int rows : List.of(10, 1000)) {
        System.out.printf("Updated rows in each commit: %d%n", rows);
        compare(session, () -> update(rows), time, rounds);
      }
    }
  }

  private static String insert(int rows, String random) {
    return ("INSERT INTO d.t (customer, note) WITH RECURSIVE s (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < %d)"
            + " SELECT %s * 1e5, repeat('some words', 10) FROM s")
        .formatted(rows, random);
  }

  /** It changes no index, so it is the cheapest for the server. */
  private static String update(int rows) {
    int first = 1 + rows * ThreadLocalRandom.current().nextInt(UPDATED_TABLE_ROWS / rows);
    return "UPDATE d.u SET customer = customer + 1 WHERE id BETWEEN %d AND %d"
        .formatted(first, first + rows - 1);
  }

  private void compare(SqlSession session, Supplier<String> change, Duration time, int rounds)
      throws Exception {
    Run last = write(session, change, time, () -> {});
    last.scanOfItsLog().run();
    var ratios = new ArrayList<Double>();
    double scanSeconds = 0;
    double serverSeconds = 0;
    for (int round = 0; round < rounds; round++) {
      double ratio = 1;
      for (boolean scans : List.of(round % 2 == 0, round % 2 != 0)) {
        Run run = write(session, change, time, scans ? last.scanOfItsLog() : () -> {});
        ratio *= scans ? run.statementsPerSecond() : 1 / run.statementsPerSecond();
        scanSeconds += scans ? run.scanSeconds() : 0;
        serverSeconds += scans ? last.serverSeconds() : 0;
        last = run;
      }
      ratios.add(100 * ratio);
    }
    Collections.sort(ratios);
    System.out.printf(
        "  With the scan, the median throughput is %.1f %% (%.1f to %.1f). The goal is at least 98 %%.%n",
        (ratios.get((rounds - 1) / 2) + ratios.get(rounds / 2)) / 2,
        ratios.getFirst(),
        ratios.getLast());
    System.out.printf(
        "  The scan took %.3f s of CPU time, which is %.2f %% of the server's %.1f s for the same log.%n",
        scanSeconds, 100 * scanSeconds / serverSeconds, serverSeconds);
  }

  private Run write(
      SqlSession session, Supplier<String> change, Duration time, LocalUnit.Work beside)
      throws Exception {
    session.run("TRUNCATE d.t");
    var sessions = new ArrayList<SqlSession>();
    while (sessions.size() < CLIENTS) {
      sessions.add(connect());
    }
    double serverBefore = serverSeconds();
    long start = System.nanoTime();
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      List<Future<Long>> clients =
          sessions.stream()
              .map(one -> threads.submit(() -> repeat(one, change, start + time.toNanos())))
              .toList();
      long scanBefore = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      beside.run();
      double scan =
          (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - scanBefore) / 1e9;
      long statements = 0;
      for (Future<Long> client : clients) {
        statements += client.get();
      }
      return new Run(
          statements * 1e9 / (System.nanoTime() - start),
          serverSeconds() - serverBefore,
          scan,
          rotate(session));
    } finally {
      sessions.forEach(SqlSession::close);
    }
  }

  private static long repeat(SqlSession session, Supplier<String> statement, long deadline)
      throws SQLException {
    long count = 0;
    for (; System.nanoTime() - deadline < 0; count++) {
      session.run(statement.get());
    }
    return count;
  }

  private static double serverSeconds() {
    return ProcessHandle.current()
            .descendants()
            .flatMap(process -> process.info().totalCpuDuration().stream())
            .mapToLong(Duration::toNanos)
            .sum()
        / 1e9;
  }
}
