package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.KafkaResults;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.spi.PluginException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;

/**
 * Brokers and partitions, as reported by one broker whose metadata is up to date.
 *
 * @param via the name of that broker
 * @param registered the brokers that are being removed and are still registered
 * @param upgradeRefusal why the controller would reject raising {@code metadata.version} to this
 *     broker's version
 * @param settings see {@link DynamicConfigs#read}
 */
public record BrokersState(
    String via,
    Set<Integer> live,
    Set<Integer> registered,
    List<PartitionState> partitions,
    Map<String, Map<String, DynamicConfigs.Value>> settings,
    Optional<String> upgradeRefusal) {
  public static final String MIN_ISR = "min.insync.replicas";
  public static final String THROTTLED_REPLICAS = "follower.replication.throttled.replicas";
  public static final String THROTTLE_RATE = "follower.replication.throttled.rate";

  static BrokersState read(KafkaConnection wire, KafkaMember via, KafkaClusterSpec spec) {
    // Read the brokers before the partitions. Otherwise a broker that is fenced in between would
    // seem gone while its partitions seem healthy.
    PartitionState.awaitMetadata(wire);
    KafkaNodeState cluster = KafkaNodeState.read(wire, true);
    List<PartitionState> partitions = PartitionState.read(wire, _ -> true);
    List<String> topics =
        Stream.concat(
                Stream.of(DynamicConfigs.ALL_BROKERS),
                partitions.stream().map(PartitionState::topic))
            .distinct()
            .toList();
    var settings =
        DynamicConfigs.read(wire, topics, List.of(MIN_ISR, THROTTLED_REPLICAS, THROTTLE_RATE));
    Set<Integer> registered =
        spec.leaving().stream()
            .map(spec::id)
            .filter(id -> id == spec.id(via) || isRegistered(wire.admin(), spec.id(via), id))
            .collect(Collectors.toSet());
    return new BrokersState(
        via.name(),
        cluster.live(),
        registered,
        partitions,
        settings,
        upgradeRefusal(wire, cluster));
  }

  private static Optional<String> upgradeRefusal(KafkaConnection wire, KafkaNodeState cluster) {
    try {
      if (cluster.supported() > cluster.finalized()) {
        KafkaSteps.raiseMetadataVersion(
            wire.admin(), cluster.supported(), new UpdateFeaturesOptions().validateOnly(true));
      }
      return Optional.empty();
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Kafka 3.9 doesn't list fenced brokers, so this validates a topic that is assigned to the
   * broker.
   */
  private static boolean isRegistered(Admin admin, int liveBroker, int id) {
    var topic = new NewTopic("__upm_never_made", Map.of(0, List.of(liveBroker, id)));
    return KafkaResults.awaitTolerating(
        admin.createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true)).all(),
        InvalidReplicaAssignmentException.class);
  }

  /** The topic's own value of a setting, or an empty string if it inherits the value. */
  String topicOverride(String topic, String name) {
    return value(topic, name)
        .filter(value -> !value.inherited())
        .map(DynamicConfigs.Value::text)
        .orElse("");
  }

  int minInSync(String topic) {
    return value(topic, MIN_ISR).map(value -> Integer.parseInt(value.text())).orElse(1);
  }

  /** The in-sync replicas that a write needs: all of them, if the topic's minimum is unknown. */
  int requiredInSync(PartitionState partition) {
    int replicas = partition.replicas().size();
    return value(partition.topic(), MIN_ISR).isPresent()
        ? Math.min(replicas, minInSync(partition.topic()))
        : replicas;
  }

  private Optional<DynamicConfigs.Value> value(String topic, String name) {
    return Optional.ofNullable(settings.getOrDefault(topic, Map.of()).get(name));
  }

  Stream<PartitionState> partitionsOn(int id) {
    return partitions.stream().filter(partition -> partition.replicas().contains(id));
  }
}
