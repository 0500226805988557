package io.upm.acceptance.node.kafka;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Lengthy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures how faults and changes affect a producer, with the short timeouts. {@code
 * bench/kafka/run} runs more rounds.
 */
@Tag("kafka")
@Lengthy
class KafkaFaultsIT {
  /** The number of kills of each kind in a round. Their write gaps vary the most. */
  private static final int KILLS = 4;

  private final Map<String, List<Duration>> gaps = new LinkedHashMap<>();
  private final Map<KafkaSet, Integer> records = new LinkedHashMap<>();

  @Test
  void nothingIsLostAndNoWriteFails() throws IOException {
    combined();
    apart();
  }

  private void apart() throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-kafka-faults-apart");
        var set =
            new KafkaSet(cluster, KafkaSet.apart(KafkaSet.example(KafkaSet.SHORT_TIMEOUTS)))) {
      cluster.await(
          "three voters", () -> cluster.is(KafkaSet.KIND, KafkaSet.QUORUM, "TopologyReady"));
      for (int round = 0; round < 2 * Integer.getInteger("upm.kafka.rounds", 1); round++) {
        measure(
            set,
            "controller of its own killed",
            () -> set.kill(KafkaSet.QUORUM, "ActiveController"));
        measure(
            set,
            "controller of its own frozen",
            () -> set.freeze(KafkaSet.QUORUM, "ActiveController"));
      }
    }
  }

  private void combined() throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-kafka-faults");
        var set = new KafkaSet(cluster, KafkaSet.example(KafkaSet.SHORT_TIMEOUTS))) {
      for (int round = 0; round < Integer.getInteger("upm.kafka.rounds", 1); round++) {
        for (int kill = 0; kill < KILLS; kill++) {
          measure(set, "broker killed", () -> set.kill("Voter"));
          measure(set, "active controller killed", () -> set.kill("ActiveController"));
        }
        measure(set, "rolling restart", set::restart);
        measure(set, "scale out", () -> set.scale(4));
        measure(set, "scale in", () -> set.scale(3));
      }
    }
  }

  private void measure(KafkaSet set, String what, Runnable fault) throws IOException {
    set.writer.takeGaps();
    fault.run();
    gaps.computeIfAbsent(what, _ -> new ArrayList<>()).addAll(set.writer.takeGaps());
    records.put(set, set.assertNothingLost());
    var table =
        new StringBuilder(
            "| | times | median | p95 | longest |\n| --- | --- | --- | --- | --- |\n");
    gaps.forEach((name, all) ->
        table.append(
            "| %s | %s | %s | %s | %s |\n"
                .formatted(
                    name,
                    all.size() / KafkaSet.PARTITIONS,
                    share(all, 0.5),
                    share(all, 0.95),
                    share(all, 1))));
    Files.writeString(
        Path.of(System.getProperty("upm.kafka.results", "target/kafka-faults.md")),
        table
            + "\n%s records, none lost or twice; no write failed.\n"
                .formatted(records.values().stream().mapToInt(Integer::intValue).sum()));
  }

  private static String share(List<Duration> all, double share) {
    Duration gap = all.stream().sorted().toList().get((int) Math.ceil(share * all.size()) - 1);
    return String.format(Locale.ROOT, "%.1f s", gap.toMillis() / 1000.0);
  }
}
