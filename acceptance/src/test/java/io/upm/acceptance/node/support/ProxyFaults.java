package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Injects faults into the primary behind a proxy. {@code bench/failover} repeats them, and reads
 * the timings.
 */
public abstract class ProxyFaults {
  private static final List<StagedFault> FAULTS =
      List.of(StagedFault.SWITCHED_OVER, StagedFault.SERVER_KILLED, StagedFault.SERVER_FROZEN);

  private final Map<StagedFault, List<KeptClients.Noticed>> rounds =
      new EnumMap<>(StagedFault.class);

  public abstract ProxiedSet.Kind kind();

  @Test
  public void noRowIsLostOrDoubledAndOnlyAFailureIsNoticed() throws Exception {
    String chosen = System.getProperty("upm.failover.faults", "all");
    String results = System.getProperty("upm.failover.results", "");
    try (var backups = new FaultBackups();
        ProxiedSet set =
            ProxiedSet.create(
                kind(),
                "faults",
                (cluster, manifest) ->
                    backups.addTo(
                        cluster,
                        ProxiedSet.withProxyParameters(manifest, kind().transactionPooling())))) {
      backups.awaitFirst(set.cluster, set.name);
      String latency = results.isEmpty() ? "" : latency(set);
      try (var clients = new KeptClients(set)) {
        for (int round = 1; round <= Integer.getInteger("upm.failover.rounds", 1); round++) {
          for (StagedFault fault :
              FAULTS.stream()
                  .filter(one ->
                      chosen.equals("all") || List.of(chosen.split(",")).contains(one.name()))
                  .toList()) {
            KeptClients.Noticed noticed = stage(fault, set, clients);
            System.out.printf("%s, round %d: %s%n", fault, round, noticed);
            rounds.computeIfAbsent(fault, _ -> new ArrayList<>()).add(noticed);
            clients.verifyRows();
            if (!results.isEmpty()) {
              Files.writeString(Path.of(results), table() + latency);
            }
          }
        }
      }
    }
    assertThat(rounds).as("rounds of %s", FAULTS).isNotEmpty();
    rounds.forEach((fault, all) ->
        assertThat(all).as(fault.name()).allMatch(one -> isWithinLimits(fault, one)));
  }

  @Test
  public void byDefaultEachClientReconnectsOnceAndLosesNoRow() throws Exception {
    try (ProxiedSet set = ProxiedSet.create(kind(), "sessions");
        var clients = new KeptClients(set)) {
      for (StagedFault fault : FAULTS) {
        KeptClients.Noticed noticed = stage(fault, set, clients);
        System.out.printf("%s in session mode: %s%n", fault, noticed);

        clients.verifyRows();
        assertThat(noticed.mostFailedStatementsOfOneClient()).as("%s", noticed).isOne();
      }
    }
  }

  /**
   * PgBouncer refuses logins from its first failed connection to a killed primary until it reaches
   * the next one. No setting or command changes that, and the manual says so.
   */
  private static boolean isWithinLimits(StagedFault fault, KeptClients.Noticed noticed) {
    if (fault == StagedFault.SWITCHED_OVER) {
      return noticed.errors().isEmpty();
    }
    return noticed.mostFailedStatementsOfOneClient() <= 1
        && noticed.refusedLogins().stream()
            .allMatch(error -> error.contains("(server_login_retry)"));
  }

  private KeptClients.Noticed stage(StagedFault fault, ProxiedSet set, KeptClients clients) {
    String old = set.primary();
    Object epoch = epoch(set);
    try (var faults = new PodFaults(kind().server)) {
      switch (fault) {
        case SERVER_KILLED -> faults.kill(set.cluster.pod(old).orElseThrow());
        case SERVER_FROZEN -> faults.freeze(set.cluster.pod(old).orElseThrow());
        default -> set.switchOver();
      }
      set.cluster.await("a new epoch", () -> !epoch.equals(epoch(set)));
      // Every client must resume writing while the old primary is still frozen.
      clients.awaitProgress();
    }
    set.awaitHealthy();
    return clients.awaitWrites();
  }

  private Object epoch(ProxiedSet set) {
    return Cluster.at(set.cluster.find(kind().topology, set.name).orElseThrow(), "status", "epoch");
  }

  private String table() {
    var text =
        new StringBuilder(
            "| fault | rounds | no writes for: median | p95 | longest | failed statements | most of one client in a round | closed connections | rounds with refused logins |\n"
                + "| --- ".repeat(9)
                + "|\n");
    rounds.forEach((fault, all) -> {
      List<Long> gaps = all.stream().map(one -> one.gap().toMillis()).toList();
      text.append(
          "| %s | %d | %s | %s | %s | %d | %d | %d | %d |%n"
              .formatted(
                  fault,
                  all.size(),
                  FaultFigures.seconds(gaps, 0.5),
                  FaultFigures.seconds(gaps, 0.95),
                  FaultFigures.seconds(gaps, 1),
                  all.stream().mapToInt(KeptClients.Noticed::failedStatements).sum(),
                  all.stream()
                      .mapToInt(KeptClients.Noticed::mostFailedStatementsOfOneClient)
                      .max()
                      .orElseThrow(),
                  all.stream().mapToInt(KeptClients.Noticed::closedConnections).sum(),
                  all.stream().filter(one -> !one.refusedLogins().isEmpty()).count()));
    });
    return text.toString();
  }

  /** Alternates between both connections. The first half of the samples warms them up. */
  private String latency(ProxiedSet set) throws SQLException {
    String service = set.cluster.service(set.name + "-readwrite").getSpec().getClusterIP();
    try (Connection proxied = set.connect();
        Connection direct =
            set.connect(
                service,
                kind().directPort,
                ProxiedSet.USER,
                ProxiedSet.PASSWORD,
                "&allowPublicKeyRetrieval=true")) {
      Map<Connection, List<Long>> micros =
          Map.of(proxied, new ArrayList<>(), direct, new ArrayList<>());
      for (int sample = 0; sample < 10_000; sample++) {
        for (var side : micros.entrySet()) {
          long began = System.nanoTime();
          ProxiedSet.run(side.getKey(), "SELECT 1");
          side.getValue().add((System.nanoTime() - began) / 1000);
        }
      }
      return "%nSELECT 1, direct: %s. Through the proxy: %s.%n"
          .formatted(quantiles(micros.get(direct)), quantiles(micros.get(proxied)));
    }
  }

  private static String quantiles(List<Long> micros) {
    List<Long> warm = micros.stream().skip(micros.size() / 2).sorted().toList();
    return "median %d µs, p95 %d µs"
        .formatted(warm.get(warm.size() / 2), warm.get(warm.size() * 95 / 100));
  }
}
