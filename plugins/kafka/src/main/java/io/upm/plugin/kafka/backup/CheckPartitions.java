package io.upm.plugin.kafka.backup;

import io.upm.plugin.kafka.archive.CommittedMetadata;
import io.upm.plugin.kafka.archive.WorkFolders;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kafka.log.BatchCursor;
import io.upm.plugin.kafka.log.LocalLog;
import io.upm.plugin.kafka.log.Segment;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.plugin.kafka.log.TopicMetadata.Partition;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.CheckDescriptor;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Checks a test restore: every batch of every partition must match its producer's checksum. */
public final class CheckPartitions implements AgentAction<CheckPartitions.Parameters> {
  /** The parameters of the action. */
  public record Parameters() {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        "check-data", Parameters.class, false, ActionDescriptor.Engine.RUNNING, true);
  }

  @Override
  public String description() {
    return "Checks that every partition is online, and verifies the checksums of this broker's batches.";
  }

  @Override
  public Optional<CheckDescriptor> check() {
    return Optional.of(new CheckDescriptor(Set.of(KafkaBackup.NAME)));
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Instance instance = context.instance();
    List<TopicMetadata> topics;
    try (KafkaConnection wire = LocalNode.of(context).connect()) {
      topics =
          CommittedMetadata.read(wire, instance).metadata().view().topics().stream()
              .filter(topic -> !topic.isInternal())
              .toList();
    }
    long records = 0;
    for (int done = 0; done < topics.size(); done++) {
      TopicMetadata topic = topics.get(done);
      context.progress(new Progress(done, topics.size(), "checking topic " + topic.name()));
      for (Partition partition : topic.partitions()) {
        records +=
            FileWork.get(
                topic.nameOf(partition.id()) + " can't be read",
                () -> check(topic, partition, instance));
      }
    }
    return new ActionResult(
        "All batches of %d topics are intact.".formatted(topics.size()),
        Map.of(
            KafkaBackup.TOPICS, String.valueOf(topics.size()), "records", String.valueOf(records)));
  }

  private static long check(TopicMetadata topic, Partition partition, Instance instance)
      throws IOException {
    TopicPartition name = topic.nameOf(partition.id());
    if (partition.leader() < 0) {
      throw PluginException.user("Partition %s is offline.".formatted(name));
    }
    Optional<LocalLog> log =
        LocalLog.find(new NodeVolumes(instance).logDirs().values(), topic.name(), partition.id());
    if (log.isEmpty()) {
      return 0;
    }
    long records = 0;
    try (var work = new WorkFolders(instance, "check")) {
      for (Segment segment : log.get().link(partition.id(), 0, work.beside(log.get()))) {
        try (BatchCursor batches = BatchCursor.open(segment.file())) {
          while (batches.next()) {
            if (!batches.isIntact()) {
              throw PluginException.user(
                  "The batch at offset %d of partition %s is damaged."
                      .formatted(batches.baseOffset(), name));
            }
            records += batches.isControl() ? 0 : batches.recordCount();
          }
        }
      }
    }
    return records;
  }
}
