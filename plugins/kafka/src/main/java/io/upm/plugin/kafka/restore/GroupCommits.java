package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaResults;
import io.upm.plugin.kafka.log.BinaryFiles;
import io.upm.plugin.kafka.restore.GroupOffsets.Group;
import io.upm.plugin.kit.FileWork;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownMemberIdException;

/** Commits the staged positions of consumer groups, none of which is after its partition's end. */
final class GroupCommits {
  private static final int GROUPS_AT_ONCE = 100;
  private static final int MAX_NAMED_GROUPS = 10;

  private final ImportedTopics topics;
  private final Map<TopicPartition, Long> ends;
  private final List<String> refusals = new ArrayList<>();
  private int committed;
  private int refused;

  GroupCommits(ImportedTopics topics, Map<TopicPartition, Long> ends) {
    this.topics = topics;
    this.ends = ends;
  }

  /** Returns complete sentences about the outcome. */
  List<String> run(KafkaConnection wire) {
    FileWork.run(
        "The groups' positions can't be read",
        () ->
            BinaryFiles.read(
                topics.staged().groupsFile(),
                in -> {
                  var groups = new ArrayList<Group>();
                  while (in.readBoolean()) {
                    groups.add(renamedAndLimited(Group.read(in)));
                    if (groups.size() == GROUPS_AT_ONCE) {
                      commit(wire, groups);
                      groups.clear();
                    }
                  }
                  commit(wire, groups);
                  return true;
                }));
    var notes = new ArrayList<String>();
    if (committed > 0) {
      notes.add(
          committed == 1
              ? "The committed offsets of one consumer group are restored."
              : "The committed offsets of %d consumer groups are restored.".formatted(committed));
    }
    notes.addAll(refusals);
    if (refused > refusals.size()) {
      notes.add(
          "The positions of %d more groups with members were not set."
              .formatted(refused - refusals.size()));
    }
    return notes;
  }

  private Group renamedAndLimited(Group group) {
    var positions =
        new TreeMap<TopicPartition, OffsetAndMetadata>(
            Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition));
    group
        .positions()
        .forEach((original, position) -> {
          var name = new TopicPartition(topics.nameOf(original.topic()), original.partition());
          if (ends.get(name) instanceof Long end) {
            positions.put(
                name, new OffsetAndMetadata(Math.min(position.offset(), end), position.metadata()));
          }
        });
    return new Group(group.id(), positions);
  }

  private void commit(KafkaConnection wire, List<Group> groups) {
    var results = new LinkedHashMap<Group, KafkaFuture<Void>>();
    groups.stream()
        .filter(group -> !group.positions().isEmpty())
        .forEach(group ->
            results.put(
                group,
                wire.admin().alterConsumerGroupOffsets(group.id(), group.positions()).all()));
    results.forEach((group, result) -> {
      if (KafkaResults.awaitTolerating(result, UnknownMemberIdException.class)) {
        committed++;
      } else if (++refused <= MAX_NAMED_GROUPS) {
        refusals.add(describeRefusal(group));
      }
    });
  }

  private static String describeRefusal(Group group) {
    String lines =
        group.positions().entrySet().stream()
            .map(one ->
                "%s,%d,%d"
                    .formatted(
                        one.getKey().topic(), one.getKey().partition(), one.getValue().offset()))
            .collect(Collectors.joining(" "));
    return "Group %s has members, so its positions were not set. Stop them, and run: printf '%%s\\n' %s > offsets.csv; kafka-consumer-groups --group '%s' --reset-offsets --from-file offsets.csv --execute"
        .formatted(group.id(), lines, group.id().replace("'", "'\\''"));
  }
}
