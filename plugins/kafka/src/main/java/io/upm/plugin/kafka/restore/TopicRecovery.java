package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.archive.ActionPause;
import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.archive.ArchivingBroker;
import io.upm.plugin.kafka.archive.TopicPolicy;
import io.upm.plugin.kafka.archive.WorkFolders;
import io.upm.plugin.kafka.backup.KafkaBackup;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.Signal;
import io.upm.plugin.kafka.client.Signals;
import io.upm.plugin.kafka.config.PausedRetention;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.AccidentQuery;
import io.upm.spi.capability.ExportedDump;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.RecoveryCapability;
import io.upm.spi.capability.RecoveryParameters;
import io.upm.spi.config.Spelling;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Brings a deleted topic, or a topic as of a time, back into the running cluster. Each broker
 * downloads its replicas from the archive, so it needs no temporary cluster.
 */
public record TopicRecovery(AgentContext agent) implements RecoveryCapability {
  private static final Duration LOAD_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  @Override
  public boolean isOfferedIn(String mode) {
    return !mode.equals(KafkaEngine.CONTROLLERS);
  }

  @Override
  public boolean restoresDirectly() {
    return true;
  }

  private ArchiveFolder archive(ActionContext context) {
    return new ArchivingBroker(context.instance(), agent).openArchive();
  }

  @Override
  public AccidentList accidents(AccidentQuery query, ActionContext context) {
    return new DeletedTopics(archive(context)).list(query);
  }

  /** The export checks the disk space, because only the archive's indexes have a topic's size. */
  @Override
  public void check(RecoveryParameters request, ActionContext context) {
    if (request.table() != null
        || Stream.of(request.tables(), request.schemas())
            .anyMatch(names -> names != null && !names.isEmpty())) {
      throw PluginException.user("Kafka has no tables or schemas. Name only the topic.");
    }
    if (request.database().matches(PartitionState.INTERNAL_TOPICS)) {
      throw PluginException.user(
          "%s is an internal topic, which only the restore of a whole cluster brings back."
              .formatted(request.database()));
    }
  }

  @Override
  public ExportedDump export(RecoveryParameters request, ActionContext context) {
    KafkaTarget target = KafkaTarget.parse(Objects.requireNonNullElse(request.until(), ""));
    FoundBackup backup = findBackup(archive(context), target);
    ArchiveFolder folder = ArchiveFolder.of(backup, context);
    var staged = new StagedImport(context.instance(), request.id());
    List<Integer> brokers =
        Objects.requireNonNullElse(request.units(), List.of(context.instance().identity().unit()))
            .stream()
            .map(unit -> Integer.valueOf(unit.substring(unit.lastIndexOf('-') + 1)))
            .toList();
    try (var work = new WorkFolders(context.instance(), "recovery")) {
      ImportPlan plan =
          FileWork.get(
              "The recovery can't write to its volumes",
              () -> {
                var replay =
                    new ArchiveReplay(
                        folder,
                        target,
                        topic ->
                            topic.name().equals(request.database())
                                && target.deletedTopic().stream().allMatch(topic.id()::equals),
                        work.scratch());
                replay.read(backup);
                requireTopic(replay, request.database(), target);
                staged.begin();
                return new TopicStaging(folder, replay, target, staged)
                    .run(request.id(), brokers, describeLosses(replay, target));
              });
      return new ExportedDump(staged.folder().toString(), plan.fingerprint(), /* diskBytes= */ 0);
    }
  }

  private static FoundBackup findBackup(ArchiveFolder folder, KafkaTarget target) {
    return ArchiveFolder.backupsIn(folder.set(), folder.store()).reversed().stream()
        .flatMap(place -> folder.findTrusted(place).stream())
        .filter(backup -> !KafkaBackup.timeOf(backup).isAfter(target.time()))
        .findFirst()
        .orElseThrow(() ->
            PluginException.user(
                "%s has no readable backup from before %s."
                    .formatted(folder.set(), target.time())));
  }

  private static void requireTopic(ArchiveReplay replay, String name, KafkaTarget target) {
    if (replay.omittedTopics().stream().anyMatch(topic -> !topic.isInternal())) {
      throw PluginException.user(
          "Topic %s is tiered or excluded from the backups, so it can't be recovered."
              .formatted(name));
    }
    if (replay.topics().stream().allMatch(TopicMetadata::isInternal)) {
      List<String> similar =
          Spelling.meant(
              name, replay.metadata().view().topics().stream().map(TopicMetadata::name).toList());
      throw PluginException.user(
          "The archive has no topic %s at %s.%s"
              .formatted(
                  name,
                  target.time(),
                  similar.isEmpty()
                      ? ""
                      : " Did you mean %s?".formatted(String.join(" or ", similar))));
    }
  }

  /** A deleted topic has no other time to choose, so it returns with what the archive has. */
  private static List<String> describeLosses(ArchiveReplay replay, KafkaTarget target) {
    var notes = new ArrayList<>(KafkaRestore.describeGaps(replay, target));
    if (target.deletedTopic().isEmpty() && !notes.isEmpty()) {
      throw PluginException.user(
          "The topic can't be recovered as of %s. %s Choose another time."
              .formatted(target.time(), String.join(" ", notes)));
    }
    for (TopicMetadata topic :
        replay.topics().stream()
            .filter(one -> target.deletedTopic().equals(Optional.of(one.id())))
            .toList()) {
      topic.partitions().stream()
          .flatMap(partition -> replay.historyOf(partition.id()).lostSince().stream())
          .min(Comparator.naturalOrder())
          .ifPresent(since ->
              notes.add(
                  "Records from after %s may be missing, because Kafka removed them before they were archived."
                      .formatted(since)));
    }
    return notes;
  }

  @Override
  public RecoveredData load(RecoveryParameters request, ActionContext context) {
    var staged = new StagedImport(context.instance(), request.id());
    if (!staged.isComplete()) {
      throw PluginException.user(
          "This unit was not ready when the topic was downloaded. Start the recovery again.");
    }
    ImportPlan plan = staged.plan();
    LocalNode node = LocalNode.of(context);
    try (KafkaConnection wire = node.connect(LOAD_TIMEOUT.multipliedBy(2))) {
      String name =
          new RecoveredName(node, wire, request.id(), agent.clock()).claim(request.database());
      TopicImport.Imported imported =
          awaitImport(new TopicImport(staged, plan, agent.clock()), wire, context);
      List<String> notes =
          Stream.of(
                  plan.notes(),
                  imported.notes(),
                  advise(plan.topics().getFirst(), name, context.instance()))
              .flatMap(List::stream)
              .toList();
      return new RecoveredData(name, List.of(), /* tableCount= */ 0, imported.records(), notes);
    }
  }

  private TopicImport.Imported awaitImport(
      TopicImport work, KafkaConnection wire, ActionContext context) {
    Instant deadline = agent.clock().instant().plus(LOAD_TIMEOUT);
    while (true) {
      switch (work.advance(wire)) {
        case TopicImport.Imported imported -> {
          return imported;
        }
        case TopicImport.Waiting(String reason) when agent.clock().instant().isAfter(deadline) ->
            throw PluginException.user(
                "The recovery has waited %d minutes until %s. Check the units, and start it again."
                    .formatted(LOAD_TIMEOUT.toMinutes(), reason));
        case TopicImport.Waiting(String reason) ->
            context.progress(new Progress(0, 0, "waiting until " + reason));
      }
      ActionPause.pause(POLL_INTERVAL, context);
    }
  }

  private static List<String> advise(ImportPlan.Topic topic, String name, Instance instance) {
    var notes = new ArrayList<String>();
    if (!name.equals(topic.name())) {
      notes.add(
          "The name %s is in use. ACLs for that name don't apply to %s."
              .formatted(topic.name(), name));
    }
    if (ImportedTopics.pausesRetention(topic, TopicPolicy.of(instance))) {
      notes.add(PausedRetention.advice(List.of(name), instance.identity()));
    }
    return notes;
  }

  @Override
  public void discard(RecoveryParameters request, ActionContext context) {
    try (KafkaConnection wire = LocalNode.of(context).connect()) {
      TopicImport.discard(wire, new StagedImport(context.instance(), request.id()));
    }
  }

  /** The brokers find the signal in the metadata log, also after it was cleared. */
  @Override
  public void createRestorePoint(String name, ActionContext context) {
    try (KafkaConnection wire = LocalNode.of(context).connect()) {
      var signals = new Signals(wire);
      signals.raise(Signal.of(Signal.Kind.RESTORE_POINT, name, agent.clock().instant()));
      signals.clear(one -> one.is(Signal.Kind.RESTORE_POINT, name));
    }
  }
}
