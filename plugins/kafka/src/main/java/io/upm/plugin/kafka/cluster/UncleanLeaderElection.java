package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaResults;
import io.upm.plugin.kafka.client.LogPosition;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.topology.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/**
 * Executes the step {@link KafkaSteps#ELECT}: makes the most complete of the given replicas the
 * leader of each partition that still has none.
 *
 * <p>Kafka's unclean election takes the first replica that is online. So the chosen one is put
 * first for the election, and the previous order is restored afterwards. No replica is added or
 * removed. If a candidate can't be read, nothing is elected.
 */
record UncleanLeaderElection(Step step, Brokers brokers) {
  /** Opens a connection to a unit's broker for one piece of work. */
  interface Brokers {
    <T> T on(String unit, Function<KafkaConnection, T> work);
  }

  void run() {
    List<PartitionState> leaderless =
        brokers.on(
            step.node(),
            connection ->
                PartitionState.read(
                    connection,
                    partition ->
                        partition.leader() < 0 && step.arguments().containsKey(key(partition))));
    if (leaderless.isEmpty()) {
      return;
    }
    Map<String, Map<Integer, LogPosition>> positions = readPositions(leaderless);
    brokers.on(
        step.node(),
        connection -> {
          Admin admin = connection.admin();
          reorder(admin, leaderless, partition -> bestFirst(partition, positions));
          electUncleanly(admin, leaderless);
          reorder(admin, leaderless, PartitionState::replicas);
          return true;
        });
  }

  static String key(PartitionState partition) {
    return partition.topic() + " " + partition.index();
  }

  private List<String> candidates(PartitionState partition) {
    return NamesFact.split(step.argument(key(partition)));
  }

  private Map<String, Map<Integer, LogPosition>> readPositions(List<PartitionState> partitions) {
    var units = new TreeSet<String>();
    partitions.forEach(partition -> units.addAll(candidates(partition)));
    var positions = new HashMap<String, Map<Integer, LogPosition>>();
    for (String unit : units) {
      brokers
          .on(unit, connection -> readPositions(connection, unit, partitions))
          .forEach((key, position) ->
              positions
                  .computeIfAbsent(key, _ -> new HashMap<>())
                  .put(KafkaClusterSpec.ordinal(unit), position));
    }
    return positions;
  }

  private Map<String, LogPosition> readPositions(
      KafkaConnection connection, String unit, List<PartitionState> partitions) {
    // Until a broker knows that the leader is gone, it may still fetch from it.
    PartitionState.awaitMetadata(connection);
    return partitions.stream()
        .filter(partition -> candidates(partition).contains(unit))
        .collect(
            Collectors.toMap(
                UncleanLeaderElection::key,
                partition -> LogPosition.read(connection, partition.topic(), partition.index())));
  }

  private static List<Integer> bestFirst(
      PartitionState partition, Map<String, Map<Integer, LogPosition>> positions) {
    Integer best = LogPosition.mostComplete(positions.getOrDefault(key(partition), Map.of()));
    var replicas = new ArrayList<>(partition.replicas());
    replicas.remove(best);
    replicas.addFirst(best);
    return replicas;
  }

  private static void reorder(
      Admin admin, List<PartitionState> partitions, Function<PartitionState, List<Integer>> order) {
    KafkaSteps.reassign(
        admin, partitions.stream().collect(Collectors.toMap(UncleanLeaderElection::idOf, order)));
  }

  private static void electUncleanly(Admin admin, List<PartitionState> partitions) {
    Set<TopicPartition> ids =
        partitions.stream().map(UncleanLeaderElection::idOf).collect(Collectors.toSet());
    for (Optional<Throwable> error :
        KafkaResults.await(admin.electLeaders(ElectionType.UNCLEAN, ids).partitions()).values()) {
      if (error.isPresent() && !(error.get() instanceof ElectionNotNeededException)) {
        throw KafkaResults.toException(error.get());
      }
    }
  }

  private static TopicPartition idOf(PartitionState partition) {
    return new TopicPartition(partition.topic(), partition.index());
  }
}
