package io.upm.plugin.kafka.log;

import io.upm.plugin.kafka.client.Signal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.AccessControlEntryRecord;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.metadata.RemoveAccessControlEntryRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.RemoveUserScramCredentialRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Applies the records of the metadata log, to know a cluster at any offset. Kafka's API has only
 * the present, and returns neither credentials nor deleted topics. Not thread-safe.
 */
public final class ClusterMetadata {
  private static final int NO_LEADER_CHANGE = -2;
  private static final Set<MetadataRecordType> TYPES =
      Set.of(
          MetadataRecordType.TOPIC_RECORD,
          MetadataRecordType.REMOVE_TOPIC_RECORD,
          MetadataRecordType.PARTITION_RECORD,
          MetadataRecordType.PARTITION_CHANGE_RECORD,
          MetadataRecordType.CONFIG_RECORD,
          MetadataRecordType.ACCESS_CONTROL_ENTRY_RECORD,
          MetadataRecordType.REMOVE_ACCESS_CONTROL_ENTRY_RECORD,
          MetadataRecordType.USER_SCRAM_CREDENTIAL_RECORD,
          MetadataRecordType.REMOVE_USER_SCRAM_CREDENTIAL_RECORD,
          MetadataRecordType.CLIENT_QUOTA_RECORD,
          MetadataRecordType.PRODUCER_IDS_RECORD);

  private final Map<Uuid, String> names = new HashMap<>();
  private final Map<Uuid, SortedMap<Integer, TopicMetadata.Partition>> partitions = new HashMap<>();
  private final Map<String, Map<String, String>> configs = new HashMap<>();
  private final Map<List<Object>, ApiMessage> settings = new LinkedHashMap<>();
  private final Map<Uuid, Signal> signals = new HashMap<>();
  private final List<Deletion> deletions = new ArrayList<>();
  private final List<Signal> restorePoints = new ArrayList<>();
  private @Nullable View view;

  /** A deleted topic, as it was then. */
  public record Deletion(TopicMetadata topic, Instant time) {}

  /**
   * An immutable state.
   *
   * @param topics sorted by name
   * @param deletions those since the snapshot that was read, unless they were forgotten
   * @param restorePoints likewise, the signals of restore points
   */
  public record View(
      List<TopicMetadata> topics,
      Set<Signal> signals,
      List<Deletion> deletions,
      List<Signal> restorePoints) {}

  /** Applies a snapshot, or a file that has the {@link #records}. */
  public void applyAll(Path file) throws IOException {
    try (BatchCursor batches = BatchCursor.open(file)) {
      while (batches.next()) {
        apply(batches);
      }
    }
  }

  public void apply(BatchCursor batch) throws IOException {
    for (ApiMessage message : MetadataRecords.read(batch, TYPES)) {
      view = null;
      apply(message, batch.maxTimestamp());
    }
  }

  private void apply(ApiMessage message, long time) {
    switch (message) {
      case TopicRecord topic -> names.put(topic.topicId(), topic.name());
      case RemoveTopicRecord topic -> remove(topic.topicId(), time);
      case PartitionRecord one ->
          partitionsOf(one.topicId())
              .put(
                  one.partitionId(),
                  new TopicMetadata.Partition(
                      new PartitionId(one.topicId(), one.partitionId()),
                      List.copyOf(one.replicas()),
                      List.copyOf(one.removingReplicas()),
                      List.copyOf(one.isr()),
                      one.leader(),
                      one.leaderEpoch(),
                      time));
      case PartitionChangeRecord change ->
          partitionsOf(change.topicId())
              .computeIfPresent(change.partitionId(), (_, old) -> changed(old, change, time));
      case ConfigRecord config -> configure(config);
      case AccessControlEntryRecord acl -> addAcl(acl);
      case RemoveAccessControlEntryRecord acl -> {
        signals.remove(acl.id());
        settings.remove(List.of(acl.id()));
      }
      case UserScramCredentialRecord user ->
          settings.put(List.of(user.name(), user.mechanism()), user);
      case RemoveUserScramCredentialRecord user ->
          settings.remove(List.of(user.name(), user.mechanism()));
      case ClientQuotaRecord quota ->
          settings.compute(
              List.of(Set.copyOf(quota.entity()), quota.key()),
              (_, _) -> quota.remove() ? null : quota);
      case ProducerIdsRecord ids -> settings.put(List.of(), ids);
      default -> throw new IllegalArgumentException(message.getClass().getSimpleName());
    }
  }

  private SortedMap<Integer, TopicMetadata.Partition> partitionsOf(Uuid topic) {
    return partitions.computeIfAbsent(topic, _ -> new TreeMap<>());
  }

  private static TopicMetadata.Partition changed(
      TopicMetadata.Partition old, PartitionChangeRecord change, long time) {
    boolean keepsEpoch = change.leader() == NO_LEADER_CHANGE;
    return new TopicMetadata.Partition(
        old.id(),
        List.copyOf(Objects.requireNonNullElse(change.replicas(), old.replicas())),
        List.copyOf(Objects.requireNonNullElse(change.removingReplicas(), old.removing())),
        List.copyOf(Objects.requireNonNullElse(change.isr(), old.inSync())),
        keepsEpoch ? old.leader() : change.leader(),
        old.leaderEpoch() + (keepsEpoch ? 0 : 1),
        keepsEpoch ? old.epochSince() : time);
  }

  private void remove(Uuid id, long time) {
    String name = names.remove(id);
    if (name != null) {
      deletions.add(new Deletion(topic(id, name), Instant.ofEpochMilli(time)));
      partitions.remove(id);
      configs.remove(name);
    }
  }

  /** The brokers' settings follow from a UnitSet's parameters, so they are left out. */
  private void configure(ConfigRecord config) {
    switch (ConfigResource.Type.forId(config.resourceType())) {
      case TOPIC ->
          configs
              .computeIfAbsent(config.resourceName(), _ -> new TreeMap<>())
              .compute(config.name(), (_, _) -> config.value());
      case GROUP, CLIENT_METRICS ->
          settings.compute(
              List.of(config.resourceType(), config.resourceName(), config.name()),
              (_, _) -> config.value() == null ? null : config);
      default -> {}
    }
  }

  private void addAcl(AccessControlEntryRecord acl) {
    if (!acl.resourceName().startsWith(Signal.RESERVED_PREFIX)) {
      settings.put(List.of(acl.id()), acl);
    }
    Signal.parse(acl.resourceName(), acl.principal())
        .ifPresent(signal -> {
          signals.put(acl.id(), signal);
          if (signal.kind() == Signal.Kind.RESTORE_POINT) {
            restorePoints.add(signal);
          }
        });
  }

  private TopicMetadata topic(Uuid id, String name) {
    return new TopicMetadata(
        id,
        name,
        Map.copyOf(configs.getOrDefault(name, Map.of())),
        List.copyOf(partitionsOf(id).values()));
  }

  /** Returns the same object until something has changed. */
  public View view() {
    if (view == null) {
      view =
          new View(
              names.entrySet().stream()
                  .map(one -> topic(one.getKey(), one.getValue()))
                  .sorted(Comparator.comparing(TopicMetadata::name))
                  .toList(),
              Set.copyOf(signals.values()),
              List.copyOf(deletions),
              List.copyOf(restorePoints));
    }
    return view;
  }

  /** Forgets the earlier deletions and restore points. */
  public void forgetBefore(Instant time) {
    boolean hadDeletions = deletions.removeIf(one -> one.time().isBefore(time));
    if (restorePoints.removeIf(one -> one.time().isBefore(time)) || hadDeletions) {
      view = null;
    }
  }

  /**
   * Returns the users' ACLs, credentials and quotas, groups' settings, and the next producer id.
   */
  public List<ApiMessage> settings() {
    return List.copyOf(settings.values());
  }

  /** Returns records that lead to this state, without the signals. */
  public List<ApiMessage> records() {
    var records = new ArrayList<>(settings());
    for (TopicMetadata topic : view().topics()) {
      records.add(new TopicRecord().setTopicId(topic.id()).setName(topic.name()));
      topic
          .configs()
          .forEach((name, value) ->
              records.add(
                  new ConfigRecord()
                      .setResourceType(ConfigResource.Type.TOPIC.id())
                      .setResourceName(topic.name())
                      .setName(name)
                      .setValue(value)));
      for (TopicMetadata.Partition partition : topic.partitions()) {
        records.add(
            new PartitionRecord()
                .setTopicId(topic.id())
                .setPartitionId(partition.id().index())
                .setReplicas(partition.replicas())
                .setRemovingReplicas(partition.removing())
                .setIsr(partition.inSync())
                .setLeader(partition.leader())
                .setLeaderEpoch(partition.leaderEpoch()));
      }
    }
    return records;
  }
}
