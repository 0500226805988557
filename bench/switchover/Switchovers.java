import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs the rounds of bench/switchover/run, and writes the table of results after each one. */
final class Switchovers {
  private enum Case {
    FLOOR,
    IDLE,
    DIRTY,
    BACKUP
  }

  private static final String DIRECT = "direct";
  private static final String PROXY = "proxy";

  private final Database database;
  private final Map<String, Map<Case, List<Double>>> results = new TreeMap<>();
  private final Map<String, Client> clients = new LinkedHashMap<>();
  private int verifiedRows;

  private Switchovers(Database database) {
    this.database = database;
  }

  /** The arguments are the engine, the rounds, the namespace, the results file and the cases. */
  static void main(String[] arguments) {
    Locale.setDefault(Locale.ROOT);
    try {
      boolean mysql = arguments[0].equals("mysql");
      var run = new Switchovers(mysql ? new Mysql(arguments[2]) : new Postgres(arguments[2]));
      List<Case> cases =
          Stream.of(Case.values())
              .filter(one -> arguments.length == 4 || List.of(arguments).contains(one.name()))
              .toList();
      run.database.createTables();
      for (int round = 1; round <= Integer.parseInt(arguments[1]); round++) {
        for (Case one : cases) {
          System.err.printf("Round %d, %s:", round, one);
          run.measure(one);
        }
        Files.writeString(Path.of(arguments[3]), run.table(round));
      }
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1); // Clients may still be writing.
    }
  }

  private void measure(Case one) throws Exception {
    int from = database.primary();
    int to = (from + 1) % 3;
    if (one == Case.DIRTY && database.dirtyBuffers(from) < 500) {
      throw new IllegalStateException("Less than 500 MB are dirty.");
    } else if (one == Case.FLOOR) {
      database.pause(database.topology);
    }
    // Three servers share one disk here, and their setup would otherwise stall commits by itself.
    new ProcessBuilder("sync").start().waitFor();
    clients.put(DIRECT, new Client(database.administrator, database.hosts, 5));
    database.clientOfProxy().ifPresent(client -> clients.put(PROXY, client));
    Database.await(
        "writes", 100, () -> clients.values().stream().allMatch(Client::isWritingSteadily));
    switch (one) {
      case FLOOR -> measureFloor(from, to);
      case BACKUP -> measureDuringBackup(from, to);
      case IDLE, DIRTY -> {
        clients.values().forEach(Client::startMeasuring);
        database.prefer(to);
        finish(one, to);
      }
    }
    if (one == Case.DIRTY) {
      database.cleanBuffers(to);
    }
    database.awaitHealthy();
  }

  private void measureFloor(int from, int to) throws Exception {
    try (var floor = database.prepareFloor(from, to, 3 - from - to)) {
      clients.values().forEach(Client::startMeasuring);
      floor.switchOver();
      finish(Case.FLOOR, to);
    } finally {
      database.resume(database.topology);
    }
  }

  private void measureDuringBackup(int from, int to) throws Exception {
    String backup;
    try (var holder = database.connect(from)) {
      backup = database.startDump(holder, from);
      clients.values().forEach(Client::startMeasuring);
      database.prefer(to);
      Database.await(
          "a status that names the backup",
          200,
          () -> database.upm.get(database.topology, ".status").contains("logical-backup"));
    }
    finish(Case.BACKUP, to);
    database.upm.kubectl("wait", backup, "--for=condition=Complete");
  }

  /** Waits for writes on the new primary, records the pauses, and verifies the rows. */
  private void finish(Case one, int primary) throws Exception {
    Database.await("a new primary", 100, clients.get(DIRECT)::isWritingSteadily);
    for (String path : clients.keySet()) {
      Client client = clients.get(path);
      int before = client.acknowledgedIds().size();
      Database.await("a write", 10, () -> client.acknowledgedIds().size() > before);
      double seconds = client.longestPauseSeconds();
      results
          .computeIfAbsent(path, _ -> new TreeMap<>())
          .computeIfAbsent(one, _ -> new ArrayList<>())
          .add(seconds);
      System.err.printf(" %s %.3f s", path, seconds);
    }
    System.err.println();
    clients.values().forEach(Client::close);
    List<String> stored = database.query(primary, "SELECT id FROM numbered");
    for (Client client : clients.values()) {
      Set<String> missing = client.acknowledgedIds();
      verifiedRows += missing.size();
      stored.forEach(missing::remove);
      if (!missing.isEmpty()) {
        throw new IllegalStateException("These acknowledged rows are lost: " + missing);
      }
    }
    if (clients.containsKey(PROXY)) {
      clients.get(PROXY).requireNoError();
    }
  }

  private String table(int rounds) {
    var text = new StringBuilder();
    text.append(
        """
        Up to round %d, none of %,d acknowledged rows was lost.

        | client | case | median | shortest | longest |
        | --- | --- | --- | --- | --- |
        """
            .formatted(rounds, verifiedRows));
    for (String path : results.keySet()) {
      for (var entry : results.get(path).entrySet()) {
        List<Double> times = entry.getValue().stream().sorted().toList();
        double median = times.get((times.size() - 1) / 2);
        text.append(
            "| %s | %s | %.3f s | %.3f s | %.3f s |\n"
                .formatted(path, entry.getKey(), median, times.getFirst(), times.getLast()));
      }
    }
    return text.toString();
  }
}
