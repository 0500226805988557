package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Feed;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Uploads WAL files to the object store, and only then lets the server recycle them. A standby
 * keeps its copy of each file until it has seen the file in the archive. So the remaining servers
 * archive what a lost primary had not archived yet.
 */
final class WalUploader {
  /** How long a standby waits for its primary to archive a file. */
  static final Duration STANDBY_DELAY = Duration.ofMinutes(1);

  private final Instance instance;
  private final ReadyWal ready;
  private final Clock clock;
  private final String generation;
  private final ObjectStore store;
  private final WantedEncoding encoding;
  private final WalArchive archive;

  WalUploader(ArchiveSettings settings, ReadyWal ready, AgentContext agent) {
    this.instance = settings.instance();
    this.ready = ready;
    this.clock = agent.clock();
    this.generation = ArchiveGeneration.of(ready.data());
    this.store = settings.store(agent);
    this.encoding = settings.encoding(agent);
    this.archive = new WalArchive(settings.backupLocation(store), generation, store);
  }

  /** Returns false if the file, and all that follow it, must wait until later. */
  boolean archiveFile(String name) throws IOException {
    if (isRewinding()) {
      return false;
    }
    // Recovery reads neither .backup nor .partial files. The next timeline starts with a .partial
    // file's content.
    if (name.matches("\\p{XDigit}{24}|\\p{XDigit}{8}\\.history")
        && Files.exists(ready.file(name))) {
      if (!ready.isStandby()) {
        upload(name);
      } else if (isOfOwnGeneration(name) && !archive.has(name)) {
        if (ready.waitingTime(name, clock.instant()).compareTo(STANDBY_DELAY) < 0) {
          return false;
        }
        upload(name);
      }
    }
    checkGenerationUnchanged();
    ready.release(name);
    return true;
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
                && history.restoredGeneration().orElse(generation).equals(generation))
        .orElse(true);
  }

  private void upload(String name) throws IOException {
    Path file = ready.file(name);
    FileTime written = Files.getLastModifiedTime(file);
    // Concurrent uploads of the same file use different objects, so either manifest is valid.
    String object = name + "." + UUID.randomUUID().toString().substring(0, 8);
    var cat = new ProcessSpec(List.of("cat", file.toString()), Map.of(), instance.layout().data());
    var feed = new Feed(cat, new byte[0], Files.size(file));
    StoredObject stored =
        store
            .put(archive.group(name).prefix() + object, encoding.of(object), feed, bytes -> {})
            .object();
    if (!Files.getLastModifiedTime(file).equals(written)) {
      throw new IOException(name + " changed during its upload");
    }
    Map<String, String> position =
        name.endsWith(TimelineHistory.SUFFIX)
            ? Map.of(WalArchive.HISTORY, Files.readString(file))
            : Map.of(WalArchive.BACKLOG, String.valueOf(backlog(name)));
    boolean fromPrimary = name.endsWith(TimelineHistory.SUFFIX) && isLegitimatePrimary();
    checkGenerationUnchanged();
    BackupManifest manifest = manifest(position, stored.at(object));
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

  private long backlog(String name) {
    return ready.names().stream()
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
