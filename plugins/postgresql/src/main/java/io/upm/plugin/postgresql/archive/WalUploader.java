package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.archive.RecentUploads;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.ownership.FolderGuard;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Uploads WAL files to the object store, and only then lets the server recycle them. A standby
 * keeps its copy of each file until it has seen the file in the archive. So the remaining servers
 * archive what a lost primary had not archived yet.
 */
final class WalUploader {
  /** How long a standby waits for its primary to archive a file. */
  static final Duration STANDBY_DELAY = Duration.ofMinutes(1);

  private static final int LONG_BACKLOG = 100;

  private final Instance instance;
  private final ReadyWal ready;
  private final Clock clock;
  private final String generation;
  private final ObjectStore store;
  private final WantedEncoding encoding;
  private final WalArchive archive;
  private final RecentUploads<StoredObject> recent;
  private final Runnable checkOwnership;
  private List<String> waiting = List.of();

  WalUploader(
      LogArchiveSettings settings,
      ReadyWal ready,
      AgentContext agent,
      RecentUploads<StoredObject> recent,
      FolderGuard guard) {
    this.checkOwnership = () -> guard.checkArchiving(settings, agent);
    this.recent = recent;
    this.instance = settings.instance();
    this.ready = ready;
    this.clock = agent.clock();
    this.generation = ArchiveGeneration.of(ready.data());
    ObjectStore plain = settings.store(agent);
    this.store = FastChecksums.areChosen(ready.data()) ? plain.withFastChecksums() : plain;
    this.encoding = settings.encoding(agent);
    this.archive = new WalArchive(settings.backupLocation(store), generation, store);
  }

  /**
   * A file that can be published and released.
   *
   * @param object empty if the archive doesn't need the file from this server
   */
  record Upload(String name, Optional<StoredObject> object) {}

  /**
   * Returns empty if the file, and all that follow it, must wait until later. Several threads may
   * call this at once.
   */
  Optional<Upload> upload(String name) throws IOException {
    if (isRewinding()) {
      return Optional.empty();
    }
    // Recovery reads neither .backup nor .partial files. The next timeline starts with a .partial
    // file's content.
    boolean isNeeded =
        name.matches("\\p{XDigit}{24}|\\p{XDigit}{8}\\.history")
            && Files.exists(ready.file(name))
            && !isFromOtherCluster(name)
            && (!ready.isStandby() || (isOfOwnGeneration(name) && !archive.has(name)));
    if (isNeeded
        && ready.isStandby()
        && ready.waitingTime(name, clock.instant()).compareTo(STANDBY_DELAY) < 0) {
      return Optional.empty();
    }
    return Optional.of(
        new Upload(name, isNeeded ? Optional.of(storeFile(name)) : Optional.empty()));
  }

  void publishAndRelease(Upload upload, LocalAccidents accidents) throws IOException {
    String name = upload.name();
    boolean isOwnSegment = name.matches(LocalWal.SEGMENT) && ready.equals(ReadyWal.of(instance));
    if (upload.object().isPresent()) {
      checkGenerationUnchanged();
      publish(
          name,
          upload.object().get(),
          isOwnSegment
              ? accidents.record(name, instance, archive, encoding.keyId(), clock.instant())
              : Map.of());
    } else if (isOwnSegment) {
      accidents.pass(name, instance, archive);
    }
    checkGenerationUnchanged();
    ready.release(name);
  }

  /**
   * After a restore in place, a standby that still has the old data may reconnect and receive the
   * restored primary's timelines. They don't belong in the old archive. Neither does the
   * placeholder for a skipped timeline, which has no entries.
   */
  private boolean isOfOwnGeneration(String name) throws IOException {
    return new LocalWal(ready.data())
        .history(LocalWal.timeline(name))
        .map(history ->
            !(name.equals(history.name()) && history.forks().isEmpty())
                && generation.startsWith(history.restoredGeneration().orElse(generation)))
        .orElse(true);
  }

  /** The source archives what this unit has received since it began to follow. */
  private boolean isFromOtherCluster(String name) throws IOException {
    Path following = PostgresLayout.of(instance).standbySettings();
    return Files.exists(following)
        && Files.getLastModifiedTime(ready.file(name))
                .compareTo(Files.getLastModifiedTime(following))
            > 0;
  }

  private StoredObject storeFile(String name) throws IOException {
    checkOwnership.run();
    Path file = ready.file(name);
    FileTime written = Files.getLastModifiedTime(file);
    String folder = archive.group(name).prefix();
    // Concurrent uploads of the same file use different objects, so either manifest is valid.
    String object = name + "." + UUID.randomUUID().toString().substring(0, 8);
    StoredObject stored =
        recent.reuseOrUpload(
            store,
            file,
            encoding,
            folder,
            () -> store.putFile(folder + object, encoding.of(object), file, _ -> {}));
    if (!Files.getLastModifiedTime(file).equals(written)) {
      throw new IOException(name + " changed during its upload");
    }
    return stored.at(stored.key().substring(folder.length()));
  }

  private void publish(String name, StoredObject stored, Map<String, String> coverage)
      throws IOException {
    var position = new HashMap<>(coverage);
    position.putAll(
        name.endsWith(TimelineHistory.SUFFIX)
            ? Map.of(
                WalArchive.HISTORY,
                Files.readString(ready.file(name)),
                WalArchive.PROMOTED,
                Files.getLastModifiedTime(ready.file(name)).toInstant().toString())
            : Map.of(
                CatalogKeys.BACKLOG,
                String.valueOf(backlog(name)),
                CatalogKeys.UNTIL,
                Files.getLastModifiedTime(ready.file(name)).toInstant().toString()));
    boolean fromPrimary = name.endsWith(TimelineHistory.SUFFIX) && isLegitimatePrimary();
    checkGenerationUnchanged();
    BackupManifest manifest = manifest(position, stored);
    archive.publish(name, manifest);
    if (fromPrimary) {
      archive.markPrimaryTimeline(name, manifest);
    }
  }

  /**
   * Data that was moved aside never belongs to a primary. A standalone unit is always its own
   * primary.
   */
  private boolean isLegitimatePrimary() throws IOException {
    return ready.equals(ReadyWal.of(instance))
        && !ready.isStandby()
        && !(PostgresEngine.isReplicated(instance.mode()) && ready.hasPrimaryConninfo());
  }

  /** A long backlog is not listed again for each file, so its count is a lower bound. */
  private long backlog(String name) {
    if (waiting.size() < LONG_BACKLOG) {
      waiting = ready.names();
    }
    return waiting.stream()
        .filter(other -> other.length() == name.length() && other.compareTo(name) > 0)
        .count();
  }

  /**
   * pg_rewind truncates each WAL file first and fills it later, while it is still marked as ready.
   */
  private boolean isRewinding() {
    return Files.exists(PostgresLayout.of(instance).rewindMarker());
  }

  private void checkGenerationUnchanged() throws IOException {
    if (isRewinding() || !ArchiveGeneration.of(ready.data()).equals(generation)) {
      throw new IOException("the data was replaced in the meantime");
    }
  }

  private BackupManifest manifest(Map<String, String> position, StoredObject object) {
    Instance.Identity identity = instance.identity();
    String now = clock.instant().toString();
    return new BackupManifest(
        BackupManifest.FORMAT,
        PostgresEngine.DESCRIPTOR.engine(),
        instance.version().toString(),
        "wal",
        identity.namespace(),
        identity.set(),
        identity.unit(),
        now,
        now,
        position,
        encoding.compression(),
        encoding.keyId(),
        List.of(object));
  }
}
