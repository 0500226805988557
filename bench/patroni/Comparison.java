import module java.base;

/** Runs the rounds of bench/patroni/run, and writes the table of results after each one. */
final class Comparison {
  private final Map<Trial.Fault, SequencedMap<Cluster, List<Double>>> results = new TreeMap<>();
  private int verifiedRows;
  private boolean onlyFastest;

  /** The arguments are the rounds, UPM's namespace, Patroni's network and the results file. */
  void main(String[] arguments) {
    onlyFastest = List.of(arguments).contains("--fastest");
    Locale.setDefault(Locale.ROOT);
    Runtime.getRuntime().addShutdownHook(new Thread(Trial::thawAll));
    try {
      run(Integer.parseInt(arguments[0]), arguments[1], arguments[2], Path.of(arguments[3]));
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1); // Clients may still be writing.
    }
  }

  private void run(int rounds, String namespace, String network, Path file) throws Exception {
    Cluster upm = new Cluster.Upm("UPM", 1, namespace);
    Cluster defaults = new Cluster.Patroni("Patroni, defaults", 10, network + ".1");
    Cluster fastest = new Cluster.Patroni("Patroni, fastest", 1, network + ".2");
    Cluster noRestart = new Cluster.Patroni("Patroni, fastest, no restart", 1, network + ".3");
    var all = onlyFastest ? List.of(upm, noRestart) : List.of(upm, defaults, fastest, noRestart);
    for (Cluster cluster : all) {
      printSettings(cluster);
    }
    for (int round = 1; round <= rounds; round++) {
      System.err.printf("Round %d of %d, at %tT%n", round, rounds, LocalTime.now());
      for (Cluster cluster : all) {
        measure(Trial.Fault.SWITCHOVER, cluster);
      }
      for (Cluster cluster : all) {
        measure(Trial.Fault.KILLED, cluster);
      }
      if (!onlyFastest) {
        // These overlap, because they mostly wait for timeouts.
        measure(Trial.Fault.FROZEN, upm, defaults, fastest);
      }
      Files.writeString(file, table(round));
    }
  }

  private static void printSettings(Cluster cluster) throws Exception {
    String sql =
        """
        SELECT name || '=' || setting FROM pg_settings WHERE name IN
          ('server_version', 'fsync', 'synchronous_commit', 'synchronous_standby_names',
           'wal_retrieve_retry_interval')\
        """;
    System.err.println(
        cluster.name() + ": " + Client.query(Trial.awaitHealthyPrimary(cluster), sql));
  }

  private void measure(Trial.Fault fault, Cluster... clusters) throws Exception {
    var trials = new ArrayList<Trial>();
    var measurements = new LinkedHashMap<Cluster, Future<Double>>();
    for (Cluster cluster : clusters) {
      trials.add(new Trial(cluster, fault));
    }
    try (var threads = Executors.newCachedThreadPool()) {
      for (int i = 0; i < clusters.length; i++) {
        measurements.put(clusters[i], threads.submit(trials.get(i)::measure));
      }
    }
    Trial.thawAll();
    var byCluster = results.computeIfAbsent(fault, _ -> new LinkedHashMap<>());
    for (Cluster cluster : clusters) {
      byCluster
          .computeIfAbsent(cluster, _ -> new ArrayList<>())
          .add(measurements.get(cluster).get());
    }
    for (Trial trial : trials) {
      verifiedRows += trial.verifyRows();
    }
  }

  private String table(int rounds) {
    var lines = new StringJoiner("\n", "", "\n");
    lines.add(
        "Up to round %d, none of %,d acknowledged rows was lost.\n"
            .formatted(rounds, verifiedRows));
    lines.add("| fault | cluster | median | shortest | longest | UPM / Patroni |");
    lines.add("| --- | --- | --- | --- | --- | --- |");
    for (Trial.Fault fault : results.keySet()) {
      var byCluster = results.get(fault);
      double upm = median(byCluster.firstEntry().getValue());
      byCluster.forEach(
          (cluster, times) ->
              lines.add(
                  "| %s | %s | %s | %s | %s | %s |"
                      .formatted(
                          fault.name().toLowerCase(),
                          cluster.name(),
                          Trial.format(median(times)),
                          Trial.format(Collections.min(times)),
                          Trial.format(Collections.max(times)),
                          cluster instanceof Cluster.Upm ? "" : ratio(upm, median(times)))));
    }
    return lines.toString();
  }

  private static String ratio(double upm, double patroni) {
    if (Double.isInfinite(upm)) {
      return "unknown";
    }
    boolean recovered = Double.isFinite(patroni);
    double ratio = upm / (recovered ? patroni : Trial.BOUND_SECONDS);
    return "%s%.2f".formatted(recovered ? "" : "less than ", ratio);
  }

  /** Of an even number of values, this is the lower middle one, as in bench/lib.sh. */
  private static double median(List<Double> values) {
    return values.stream().sorted().toList().get((values.size() - 1) / 2);
  }
}
