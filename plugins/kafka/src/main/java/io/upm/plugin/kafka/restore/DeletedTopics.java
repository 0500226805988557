package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.archive.ArchiveHeads;
import io.upm.plugin.kafka.archive.CommittedMetadata;
import io.upm.plugin.kafka.archive.JournalEntry;
import io.upm.plugin.kafka.archive.TopicPolicy;
import io.upm.plugin.kafka.archive.WorkFolders;
import io.upm.plugin.kafka.backup.KafkaBackup;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.log.ClusterMetadata;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.AccidentQuery;
import io.upm.spi.capability.TableName;
import io.upm.spi.instance.Instance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Lists the deleted topics and the restore points since a set's oldest backup. */
record DeletedTopics(ArchiveFolder folder) {
  /** An action's result must fit into a status. */
  private static final int MAX_LISTED = 500;

  private static final String STATEMENT = "DELETE TOPIC";

  AccidentList list(AccidentQuery query) {
    Instance instance = folder.context().instance();
    var notes = new ArrayList<String>();
    var entries = new HashMap<List<Object>, JournalEntry>();
    var heads = new ArchiveHeads();
    try (var work = new WorkFolders(instance, "list-" + UUID.randomUUID())) {
      heads.refresh(folder, Set.of(), work.scratch());
    }
    Stream.concat(
            heads.all().stream().flatMap(head -> head.journal().stream()),
            readRecent(notes).stream())
        .forEach(entry ->
            entries.merge(
                entry.key(),
                entry,
                (one, other) ->
                    new JournalEntry(
                        one.time(), one.name(), one.topic(), one.records() + other.records())));
    if (heads.all().stream().anyMatch(head -> head.journal().size() == JournalEntry.MAX_ENTRIES)) {
      notes.add(
          "Only the last %d deletions are recorded. Recover an earlier topic with --until."
              .formatted(JournalEntry.MAX_ENTRIES));
    }
    Instant oldest =
        ArchiveFolder.backupsIn(folder.set(), folder.store()).stream()
            .flatMap(one -> folder.findTrusted(one).stream())
            .findFirst()
            .map(KafkaBackup::timeOf)
            .orElse(Instant.MAX);
    List<Accident> found =
        entries.values().stream()
            .filter(entry -> entry.time().isAfter(oldest))
            .sorted(Comparator.comparing(JournalEntry::time).reversed())
            .map(DeletedTopics::accidentOf)
            .filter(one -> matches(one, query))
            .toList();
    if (found.size() > MAX_LISTED) {
      notes.add(
          "Only the last %d are listed. Name a topic to find an earlier one."
              .formatted(MAX_LISTED));
    }
    return new AccidentList(
        found.stream().limit(MAX_LISTED).toList(), notes, found.size() > MAX_LISTED);
  }

  /** The last seconds are in no round yet. */
  private List<JournalEntry> readRecent(List<String> notes) {
    Instance instance = folder.context().instance();
    TopicPolicy policy = TopicPolicy.of(instance);
    ClusterMetadata.View view;
    try (KafkaConnection wire = LocalNode.of(folder.context()).connect()) {
      view = CommittedMetadata.read(wire, instance).metadata().view();
    }
    List<String> excluded =
        view.deletions().stream()
            .map(ClusterMetadata.Deletion::topic)
            .filter(topic -> !policy.includes(topic))
            .map(TopicMetadata::name)
            .distinct()
            .toList();
    if (!excluded.isEmpty()) {
      notes.add(
          "These deleted topics are excluded from the backups: %s."
              .formatted(KafkaRestore.abbreviate(excluded)));
    }
    return Stream.concat(
            view.deletions().stream()
                .filter(one -> policy.includes(one.topic()))
                .map(one -> JournalEntry.of(one, /* records= */ 0)),
            view.restorePoints().stream().map(JournalEntry::of))
        .toList();
  }

  private static Accident accidentOf(JournalEntry entry) {
    return entry.isRestorePoint()
        ? Accident.restorePoint(
            entry.time(),
            entry.name(),
            String.valueOf(entry.time().toEpochMilli()),
            entry.time().toString())
        : new Accident(
            entry.time(),
            Accident.Kind.DROP_DATABASE,
            entry.name(),
            TableName.NONE,
            entry.topic().toString(),
            new KafkaTarget(entry.time(), Optional.of(entry.topic())).text(),
            STATEMENT,
            entry.records());
  }

  private static boolean matches(Accident accident, AccidentQuery query) {
    return (query.transaction() == null || accident.isNamedBy(query.transaction()))
        && (query.database() == null
            || accident.kind() == Accident.Kind.RESTORE_POINT
            || !TableName.findDatabase(query.database(), List.of(accident.database())).isEmpty());
  }
}
