package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.LogOffsets;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kafka.log.ClusterMetadata;
import io.upm.plugin.kafka.log.LocalLog;
import io.upm.plugin.kafka.log.MetadataTail;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.plugin.kafka.log.TopicMetadata.Partition;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Follows the metadata, and samples the high watermarks of the partitions that the local broker
 * leads. It goes on during uploads, and while the bucket is down. Thread-safe.
 */
final class BrokerWatch implements AutoCloseable {
  /** A login costs as much as a hundred samples, so a connection is kept. */
  private static final Duration CONNECTION_LIFETIME = Duration.ofMinutes(5);

  private static final int MIN_MILLIS_LEFT = 30_000;

  private final AgentContext agent;
  private final Map<PartitionId, PendingWatermarks> pending = new HashMap<>();
  private @Nullable KafkaConnection connection;
  private @Nullable MetadataTail tail;
  private volatile Optional<Glance> latest = Optional.empty();

  /**
   * What the last sample has shown.
   *
   * @param isFirst whether it is the live broker with the lowest id, which also archives the
   *     metadata and publishes the recovery window
   * @param led the leader epochs of the included partitions that it leads
   */
  record Glance(
      ClusterMetadata.View metadata,
      Set<Integer> live,
      boolean isFirst,
      Map<PartitionId, Integer> led) {}

  /**
   * The input of a round. The broker was the leader of {@code logStarts}' partitions at that time.
   *
   * @param metadataEnd the metadata before this offset include all that was committed by then
   */
  record Observation(
      Instant time,
      Glance glance,
      LocalLog metadataLog,
      long metadataEnd,
      Map<PartitionId, Long> logStarts,
      Map<PartitionId, List<Watermark>> watermarks) {}

  BrokerWatch(AgentContext agent) {
    this.agent = agent;
  }

  Optional<Glance> latest() {
    return latest;
  }

  synchronized void sample(Instance instance, TopicPolicy policy) {
    withConnection(instance, wire -> sample(wire, follow(wire, instance, policy)));
  }

  /** Takes a sample, and then confirms with the controller that no leader had changed. */
  synchronized Observation observe(Instance instance, TopicPolicy policy, Instant forgetBefore) {
    return withConnection(
        instance,
        wire -> {
          Instant time = agent.clock().instant().truncatedTo(ChronoUnit.MILLIS);
          Glance before = follow(wire, instance, policy);
          Set<PartitionId> sampled = sample(wire, before);
          Map<PartitionId, Long> logStarts = read(LogOffsets.START, wire, before);
          PartitionState.awaitMetadata(wire);
          tail(instance).metadata().forgetBefore(forgetBefore);
          Glance after = follow(wire, instance, policy);
          logStarts
              .keySet()
              .removeIf(id ->
                  !sampled.contains(id)
                      || !Objects.equals(before.led().get(id), after.led().get(id)));
          var watermarks = new HashMap<PartitionId, List<Watermark>>();
          pending.forEach((id, marks) -> watermarks.put(id, marks.all()));
          return new Observation(
              time, after, tail(instance).log(), tail(instance).end(), logStarts, watermarks);
        });
  }

  synchronized void removePublished(List<PartitionEntry> entries) {
    for (PartitionEntry entry : entries) {
      Optional.ofNullable(pending.get(entry.id()))
          .ifPresent(marks -> marks.removePublished(entry.watermarks()));
    }
  }

  private <T> T withConnection(Instance instance, Function<KafkaConnection, T> work) {
    try {
      if (connection == null || connection.millisLeft() < MIN_MILLIS_LEFT) {
        close();
        connection = new LocalNode(instance, agent.accounts()).connect(CONNECTION_LIFETIME);
      }
      return work.apply(connection);
    } catch (PluginException e) {
      latest = Optional.empty();
      close();
      throw e;
    }
  }

  private MetadataTail tail(Instance instance) {
    if (tail == null) {
      tail = new MetadataTail(new NodeVolumes(instance).metadata());
    }
    return tail;
  }

  private Glance follow(KafkaConnection wire, Instance instance, TopicPolicy policy) {
    long applied = PartitionState.appliedMetadata(wire);
    FileWork.run("The metadata log can't be read", () -> tail(instance).advanceTo(applied));
    ClusterMetadata.View metadata = tail(instance).metadata().view();
    int self = KafkaEngine.id(instance);
    var led = new HashMap<PartitionId, Integer>();
    var kept = new HashSet<PartitionId>();
    for (TopicMetadata topic : metadata.topics().stream().filter(policy::includes).toList()) {
      for (Partition partition : topic.partitions()) {
        if (partition.leader() == self) {
          led.put(partition.id(), partition.leaderEpoch());
        }
        if (pending.get(partition.id()) instanceof PendingWatermarks marks) {
          marks.follow(partition);
          kept.add(partition.id());
        }
      }
    }
    for (ClusterMetadata.Deletion deletion : metadata.deletions()) {
      for (Partition partition : deletion.topic().partitions()) {
        if (pending.get(partition.id()) instanceof PendingWatermarks marks) {
          marks.follow(partition);
          marks.endAt(deletion.time().toEpochMilli());
          kept.add(partition.id());
        }
      }
    }
    pending.keySet().retainAll(kept);
    Set<Integer> live = KafkaNodeState.liveBrokers(wire);
    var glance =
        new Glance(metadata, live, live.contains(self) && Collections.min(live) == self, led);
    latest = Optional.of(glance);
    return glance;
  }

  private Set<PartitionId> sample(KafkaConnection wire, Glance glance) {
    long askedAt = agent.clock().millis();
    Map<PartitionId, Long> offsets = read(LogOffsets.HIGH_WATERMARK, wire, glance);
    long answeredAt = agent.clock().millis();
    offsets.forEach((id, offset) ->
        pending
            .computeIfAbsent(
                id, _ -> new PendingWatermarks(Objects.requireNonNull(glance.led().get(id))))
            .add(offset, askedAt, answeredAt));
    return offsets.keySet();
  }

  private static Map<PartitionId, Long> read(LogOffsets end, KafkaConnection wire, Glance glance) {
    var ids = new HashMap<TopicPartition, PartitionId>();
    var epochs = new HashMap<TopicPartition, Integer>();
    for (TopicMetadata topic : glance.metadata().topics()) {
      for (Partition partition : topic.partitions()) {
        if (glance.led().containsKey(partition.id())) {
          ids.put(topic.nameOf(partition.id()), partition.id());
          epochs.put(topic.nameOf(partition.id()), partition.leaderEpoch());
        }
      }
    }
    var offsets = new HashMap<PartitionId, Long>();
    end.ofLeader(wire, epochs)
        .forEach((name, offset) -> offsets.put(Objects.requireNonNull(ids.get(name)), offset));
    return offsets;
  }

  @Override
  public synchronized void close() {
    try (KafkaConnection _ = connection) {
      connection = null;
    }
  }
}
