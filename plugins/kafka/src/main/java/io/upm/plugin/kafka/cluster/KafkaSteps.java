package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.topology.Step;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.protocol.Errors;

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

  static void perform(Step step, KafkaConnection wire) {
    switch (step.kind()) {
      case ADD_VOTER -> {
        var request =
            new AddRaftVoterRequestData()
                .setClusterId(step.argument("cluster"))
                .setTimeoutMs(KafkaConnection.TIMEOUT_MS)
                .setVoterId(id(step))
                .setVoterDirectoryId(directory(step));
        request
            .listeners()
            .add(
                new AddRaftVoterRequestData.Listener()
                    .setName("CONTROLLER")
                    .setHost(step.argument("host"))
                    .setPort(KafkaEngine.CONTROLLER.number()));
        wire.send(request, Errors.DUPLICATE_VOTER);
      }
      case REMOVE_VOTER ->
          wire.send(
              new RemoveRaftVoterRequestData()
                  .setClusterId(step.argument("cluster"))
                  .setVoterId(id(step))
                  .setVoterDirectoryId(directory(step)),
              Errors.VOTER_NOT_FOUND);
      case UNREGISTER ->
          wire.send(
              new UnregisterBrokerRequestData().setBrokerId(id(step)),
              Errors.BROKER_ID_NOT_REGISTERED);
      case UPGRADE -> wire.send(upgradeRequest(Integer.parseInt(step.argument("level"))));
      case CONFIGURE ->
          byTopic(step.arguments())
              .forEach((topic, values) -> DynamicConfigs.alter(wire, topic, values));
      case REASSIGN -> reassign(step.arguments(), wire);
      default -> throw new IllegalArgumentException("unknown step " + step.kind());
    }
  }

  static UpdateFeaturesRequestData upgradeRequest(int level) {
    var request = new UpdateFeaturesRequestData().setTimeoutMs(KafkaConnection.TIMEOUT_MS);
    request
        .featureUpdates()
        .add(
            new UpdateFeaturesRequestData.FeatureUpdateKey()
                .setFeature(KafkaNodeState.METADATA_VERSION)
                .setMaxVersionLevel((short) level));
    return request;
  }

  static void reassign(Map<String, String> targets, KafkaConnection wire) {
    var request =
        new AlterPartitionReassignmentsRequestData().setTimeoutMs(KafkaConnection.TIMEOUT_MS);
    byTopic(targets)
        .forEach((name, partitions) -> {
          var topic = new ReassignableTopic().setName(name);
          partitions.forEach((index, to) ->
              topic
                  .partitions()
                  .add(
                      new ReassignablePartition()
                          .setPartitionIndex(Integer.parseInt(index))
                          .setReplicas(
                              to.isEmpty()
                                  ? null
                                  : NamesFact.split(to).stream().map(Integer::valueOf).toList())));
          request.topics().add(topic);
        });
    wire.send(request, Errors.NO_REASSIGNMENT_IN_PROGRESS);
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
