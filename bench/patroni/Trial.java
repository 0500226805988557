import module java.base;

import java.sql.SQLException;

/** Injects one fault into one cluster while a client writes, and verifies the rows afterwards. */
final class Trial {
  enum Fault {
    SWITCHOVER,
    KILLED,
    FROZEN
  }

  static final int BOUND_SECONDS = 60;
  private static final int HEALTHY_SECONDS = 180;
  private static final Set<ProcessHandle> FROZEN_PROCESSES = ConcurrentHashMap.newKeySet();

  private final Cluster cluster;
  private final Fault fault;
  private final String primary;
  private final Client client;
  private double seconds;

  Trial(Cluster cluster, Fault fault) throws Exception {
    this.cluster = cluster;
    this.fault = fault;
    primary = awaitHealthyPrimary(cluster);
    Client.query(primary, "CREATE TABLE IF NOT EXISTS numbered (id bigint PRIMARY KEY)");
    client = new Client(cluster.hosts());
    if (!await(BOUND_SECONDS, client::isWritingSteadily)) {
      throw new IllegalStateException(cluster.name() + " accepts no writes before the fault.");
    }
  }

  /** Returns the seconds without writes, or infinity if writes don't resume within the bound. */
  double measure() throws Exception {
    ProcessHandle postmaster = cluster.postmaster(primary);
    Thread.sleep(ThreadLocalRandom.current().nextLong(cluster.loopSeconds() * 1000L));
    client.startMeasuring();
    switch (fault) {
      case SWITCHOVER -> cluster.switchOver(primary);
      case KILLED -> postmaster.destroyForcibly();
      case FROZEN -> {
        freeze(List.of(postmaster));
        freeze(postmaster.children().toList());
      }
    }
    // The extra seconds are for the rows that show steady writing.
    boolean resumed = await(BOUND_SECONDS + 3, client::isWritingSteadily);
    if (!resumed && client.longestPauseSeconds() < BOUND_SECONDS) {
      throw new IllegalStateException(
          "%s had no clear effect on %s.".formatted(fault, cluster.name()));
    }
    seconds = resumed ? client.longestPauseSeconds() : Double.POSITIVE_INFINITY;
    return seconds;
  }

  /** Waits for all three servers, fails if a row is lost, and returns the number of rows. */
  int verifyRows() throws Exception {
    String newPrimary = awaitHealthyPrimary(cluster);
    client.close();
    Set<String> missing = client.acknowledgedIds();
    int rows = missing.size();
    Client.query(newPrimary, "SELECT id FROM numbered").forEach(missing::remove);
    if (!missing.isEmpty()) {
      throw new IllegalStateException(cluster.name() + " lost the acknowledged rows " + missing);
    }
    System.err.printf(
        "  %s, %s: %s; %s primary, which has all %d rows%n",
        fault, cluster.name(), format(seconds), newPrimary.equals(primary) ? "same" : "new", rows);
    return rows;
  }

  static String format(double seconds) {
    return Double.isFinite(seconds)
        ? "%.2f s".formatted(seconds)
        : "more than " + BOUND_SECONDS + " s";
  }

  /** Waits until the manager reports health and the primary has two standbys in its quorum. */
  static String awaitHealthyPrimary(Cluster cluster) throws Exception {
    String standbys =
        "SELECT pid FROM pg_stat_replication WHERE state = 'streaming' AND sync_state = 'quorum'";
    Exception lastError = null;
    Instant deadline = Instant.now().plusSeconds(HEALTHY_SECONDS);
    while (Instant.now().isBefore(deadline)) {
      try {
        for (String host : cluster.hosts()) {
          if (Client.query(host, standbys).size() == 2 && cluster.reportsHealthy()) {
            return host;
          }
        }
      } catch (SQLException | IOException e) {
        lastError = e;
      }
      Thread.sleep(500);
    }
    throw new IllegalStateException(
        "%s is not healthy after %d s.".formatted(cluster.name(), HEALTHY_SECONDS), lastError);
  }

  static void thawAll() {
    signal("CONT", FROZEN_PROCESSES);
    FROZEN_PROCESSES.clear();
  }

  private static void freeze(List<ProcessHandle> processes) {
    FROZEN_PROCESSES.addAll(processes);
    signal("STOP", processes);
  }

  private static void signal(String signal, Collection<ProcessHandle> processes) {
    var command = new ArrayList<>(List.of("kill", "-" + signal));
    processes.stream()
        .filter(ProcessHandle::isAlive)
        .forEach(process -> command.add(Long.toString(process.pid())));
    try {
      if (command.size() > 2) {
        new ProcessBuilder(command).start().onExit().join();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean await(int seconds, BooleanSupplier condition) throws InterruptedException {
    Instant deadline = Instant.now().plusSeconds(seconds);
    while (!condition.getAsBoolean() && Instant.now().isBefore(deadline)) {
      Thread.sleep(100);
    }
    return condition.getAsBoolean();
  }
}
