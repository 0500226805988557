package io.upm.plugin.kafka.backup;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.archive.ArchiveIndex;
import io.upm.plugin.kafka.archive.ArchivingBroker;
import io.upm.plugin.kafka.archive.Extent;
import io.upm.plugin.kafka.archive.PartitionEntry;
import io.upm.plugin.kafka.archive.TopicPolicy;
import io.upm.plugin.kafka.config.ExcludedTopics;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kafka.log.MetadataRecords;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.ownership.GuardedBackupAction;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.time.StoredTime;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.StoredObject;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Backs up a whole cluster as of one time. The backup is an index of objects, of which it uploads
 * only those that the previous backup doesn't have.
 */
public final class KafkaBackup extends GuardedBackupAction<BackupParameters> {
  public static final String NAME = "backup";

  /** The name of the object with the metadata records. */
  public static final String METADATA = "metadata";

  /** The result value with the number of the users' topics. */
  static final String TOPICS = "topics";

  public KafkaBackup(InstantSource clock) {
    super(KafkaEngine.DESCRIPTOR, NAME, BackupParameters.class, clock);
  }

  @Override
  public String description() {
    return "Backs up the cluster's topics, consumer groups, users, ACLs and quotas.";
  }

  @Override
  public ActionResult run(BackupParameters parameters, ActionContext context) {
    Instance instance = context.instance();
    TopicPolicy policy = TopicPolicy.of(instance);
    requireReadableGroups(policy);
    WantedEncoding encoding =
        WantedEncoding.of(parameters.compression(), parameters.encryption(), context);
    try (NewBackup backup = begin(parameters, context)) {
      var folder =
          new ArchiveFolder(
              backup.place().parent(),
              new NodeVolumes(instance).clusterId(),
              backup.store(),
              context);
      String name = ArchiveFolder.nameOf(backup.place());
      try (var upload = new BackupUpload(folder, name, encoding, NAME)) {
        if (folder.oldestRounds().isEmpty()) {
          folder.publishOldestRounds(clock().instant());
        }
        Optional<FoundBackup> previous = folder.lastBackup();
        ClusterSample sample = ClusterSample.take(policy, clock(), context);
        var index =
            ArchiveIndex.of(
                sample.time(),
                policy.excluded(),
                uploadPartitions(
                    sample,
                    upload,
                    previous,
                    new RequestedUploads(folder, name, clock()),
                    encoding));
        putIndex(backup, index, sample, upload.scratch());
        Map<String, String> position = position(index, backup.objects(), sample, folder);
        backup.publish(position, sample.time());
        requireObjects(index, folder);
        folder.publishLastBackup(backup.place(), encoding);
        ActionResult result = backup.result(position);
        var values = new HashMap<>(result.values());
        values.putAll(position);
        return new ActionResult(result.message(), values);
      } catch (PluginException e) {
        removeAfterFailure(folder, backup.place(), e);
        throw e;
      }
    }
  }

  /** Returns the time that a backup restores. */
  public static Instant timeOf(FoundBackup backup) {
    return StoredTime.parse(backup.manifest().position().get(CatalogKeys.FROM))
        .orElseThrow(() -> backup.refusal("a backup of a cluster"));
  }

  /** The agent has none of the compression libraries. */
  private static void requireReadableGroups(TopicPolicy policy) {
    String codec =
        policy.brokerDefaults().getOrDefault("offsets.topic.compression.codec", "0").strip();
    if (!codec.equals("0")) {
      throw PluginException.user(
          new Problem(
                  "spec.parameters.offsets.topic.compression.codec",
                  codec,
                  "0, because a restore can't read compressed offsets of consumer groups")
              .sentence());
    }
  }

  private static List<PartitionEntry> uploadPartitions(
      ClusterSample sample,
      BackupUpload upload,
      Optional<FoundBackup> previous,
      RequestedUploads others,
      WantedEncoding encoding) {
    ArchiveFolder folder = others.folder();
    int self = KafkaEngine.id(folder.context().instance());
    Map<Integer, List<PartitionEntry>> parts = sample.byUploader(self);
    upload.add(Objects.requireNonNullElse(parts.remove(self), List.of()), sample.topics());
    if (!parts.isEmpty() && !isArchived(folder)) {
      throw PluginException.user(
          "This unit has no in-sync replica of some partitions, and the other brokers can upload only to the store of spec.backup. Set spec.backup with archiveLogs, and back up to its store.");
    }
    try {
      parts.forEach((broker, entries) ->
          others.request(
              broker,
              ArchiveIndex.of(sample.time(), new ExcludedTopics(""), entries),
              encoding,
              upload.scratch()));
      var entries = new ArrayList<>(upload.run(previous, folder.context()::progress));
      parts.keySet().forEach(broker -> entries.addAll(others.await(broker, upload.scratch())));
      entries.add(sample.metadataEntry());
      return entries;
    } finally {
      if (!parts.isEmpty()) {
        others.withdraw();
      }
    }
  }

  private static boolean isArchived(ArchiveFolder folder) {
    LogArchiveSettings settings = ArchivingBroker.settingsOf(folder.context().instance());
    return settings.isEnabled() && settings.backupLocation().equals(folder.set());
  }

  private static Map<String, String> position(
      ArchiveIndex index, List<StoredObject> own, ClusterSample sample, ArchiveFolder folder) {
    Instance instance = folder.context().instance();
    List<StoredObject> objects =
        Stream.concat(own.stream(), index.objects().stream().map(Extent.DataObject::stored))
            .toList();
    var position = new HashMap<String, String>();
    position.put(CatalogKeys.GENERATION, folder.generation());
    position.put(CatalogKeys.FROM, sample.time().toString());
    position.put(CatalogKeys.COMPLETE_UNTIL, sample.time().toString());
    position.put(
        BackupDescriptor.BYTES,
        String.valueOf(objects.stream().mapToLong(StoredObject::bytes).sum()));
    position.put(
        BackupDescriptor.STORED_BYTES,
        String.valueOf(objects.stream().mapToLong(StoredObject::storedBytes).sum()));
    position.put(
        TOPICS,
        String.valueOf(sample.topics().stream().filter(topic -> !topic.isInternal()).count()));
    if (KafkaEngine.CLUSTERED.contains(instance.mode())) {
      position.put(BackupDescriptor.RESTORE_MODE, KafkaEngine.COMBINED);
      position.put(BackupDescriptor.RESTORE_UNITS, String.valueOf(instance.peers().size()));
    }
    if (isArchived(folder)) {
      position.put(BackupDescriptor.LOG_ARCHIVE, "true");
    }
    return position;
  }

  private static void putIndex(
      NewBackup backup, ArchiveIndex index, ClusterSample sample, Path scratch) {
    FileWork.run(
        "The backup's index can't be written",
        () -> {
          index.write(scratch.resolve(ArchiveIndex.NAME));
          MetadataRecords.write(sample.metadata().metadata().records(), scratch.resolve(METADATA));
        });
    for (String name : List.of(ArchiveIndex.NAME, METADATA)) {
      backup.putFile(name, scratch.resolve(name), _ -> {});
    }
  }

  /** A deletion that ran before the manifest was published didn't know that it needs them. */
  private static void requireObjects(ArchiveIndex index, ArchiveFolder folder) {
    Set<String> stored = Set.copyOf(folder.store().list(folder.data().prefix()));
    if (!index.objects().stream()
        .allMatch(object -> stored.contains(folder.root().prefix() + object.stored().key()))) {
      throw PluginException.retryable(
          "An earlier backup, whose objects this one needs, was deleted meanwhile.", null);
    }
  }

  /** What remains after a second failure is removed with the next expired backup. */
  private static void removeAfterFailure(
      ArchiveFolder folder, Place backup, PluginException failure) {
    try {
      folder.store().remove(backup.prefix() + BackupManifest.NAME);
      folder.store().remove(backup.prefix());
      folder.store().remove(folder.dataOf(ArchiveFolder.nameOf(backup)).prefix());
    } catch (PluginException e) {
      failure.addSuppressed(e);
    }
  }
}
