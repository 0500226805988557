package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.KafkaResults;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.topology.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AddRaftVoterOptions;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.RemoveRaftVoterOptions;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.DuplicateVoterException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.VoterNotFoundException;

/**
 * Executes a step. The active controller validates each one, and accepts one voter change at a
 * time.
 */
public final class KafkaSteps {
  public static final String ADD_VOTER = "add-voter";
  public static final String REMOVE_VOTER = "remove-voter";
  public static final String UNREGISTER = "unregister";
  public static final String UPGRADE = "raise-metadata-version";

  /** Each argument maps "TOPIC SETTING" to a value. An empty value deletes the setting. */
  public static final String CONFIGURE = "configure";

  /** Each argument maps "TOPIC PARTITION" to broker ids. An empty list cancels the reassignment. */
  public static final String REASSIGN = "reassign";

  /** Each argument maps "TOPIC PARTITION" to the Units whose replicas are compared. */
  public static final String ELECT = "elect-leaders";

  private KafkaSteps() {}

  static void perform(Step step, Admin admin) {
    switch (step.kind()) {
      case ADD_VOTER -> addVoter(step, admin);
      case REMOVE_VOTER -> removeVoter(step, admin);
      case UNREGISTER ->
          KafkaResults.awaitTolerating(
              admin.unregisterBroker(id(step)).all(), BrokerIdNotRegisteredException.class);
      case UPGRADE ->
          raiseMetadataVersion(
              admin, Integer.parseInt(step.argument("level")), new UpdateFeaturesOptions());
      case CONFIGURE ->
          byTopic(step.arguments())
              .forEach((topic, values) -> DynamicConfigs.alter(admin, topic, values));
      case REASSIGN -> reassign(admin, targetReplicas(step));
      default -> throw new IllegalArgumentException("unknown step " + step.kind());
    }
  }

  private static void addVoter(Step step, Admin admin) {
    var listener =
        new RaftVoterEndpoint("CONTROLLER", step.argument("host"), KafkaEngine.CONTROLLER.number());
    var options = new AddRaftVoterOptions().setClusterId(Optional.of(step.argument("cluster")));
    KafkaResults.awaitTolerating(
        admin.addRaftVoter(id(step), directory(step), Set.of(listener), options).all(),
        DuplicateVoterException.class);
  }

  private static void removeVoter(Step step, Admin admin) {
    var options = new RemoveRaftVoterOptions().setClusterId(Optional.of(step.argument("cluster")));
    KafkaResults.awaitTolerating(
        admin.removeRaftVoter(id(step), directory(step), options).all(),
        VoterNotFoundException.class);
  }

  static void raiseMetadataVersion(Admin admin, int level, UpdateFeaturesOptions options) {
    var update = new FeatureUpdate((short) level, FeatureUpdate.UpgradeType.UPGRADE);
    KafkaResults.await(
        admin.updateFeatures(Map.of(KafkaNodeState.METADATA_VERSION, update), options).all());
  }

  /** An empty list of replicas cancels the partition's reassignment. */
  static void reassign(Admin admin, Map<TopicPartition, List<Integer>> targets) {
    var reassignments = new HashMap<TopicPartition, Optional<NewPartitionReassignment>>();
    targets.forEach((partition, replicas) ->
        reassignments.put(
            partition,
            replicas.isEmpty()
                ? Optional.empty()
                : Optional.of(new NewPartitionReassignment(replicas))));
    for (var result : admin.alterPartitionReassignments(reassignments).values().values()) {
      KafkaResults.awaitTolerating(result, NoReassignmentInProgressException.class);
    }
  }

  private static Map<TopicPartition, List<Integer>> targetReplicas(Step step) {
    var targets = new HashMap<TopicPartition, List<Integer>>();
    byTopic(step.arguments())
        .forEach((topic, partitions) ->
            partitions.forEach((index, ids) ->
                targets.put(
                    new TopicPartition(topic, Integer.parseInt(index)),
                    NamesFact.split(ids).stream().map(Integer::valueOf).toList())));
    return targets;
  }

  private static Map<String, Map<String, String>> byTopic(Map<String, String> arguments) {
    var topics = new TreeMap<String, Map<String, String>>();
    arguments.forEach((key, value) ->
        topics
            .computeIfAbsent(key.split(" ", 2)[0], _ -> new TreeMap<>())
            .put(key.split(" ", 2)[1], value));
    return topics;
  }

  private static int id(Step step) {
    return Integer.parseInt(step.argument("id"));
  }

  private static Uuid directory(Step step) {
    return Uuid.fromString(step.argument("directory"));
  }
}
