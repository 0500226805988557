package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.archive.RecentUploads;
import io.upm.plugin.kit.backup.ParallelTransfers;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.recovery.AccidentJournal;
import io.upm.plugin.kit.recovery.AccidentRecorder;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.PluginException;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.StoredObject;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Adds a source's new transactions to the {@link BinlogArchive}. It compares only GTID sets, so any
 * source can continue where another one stopped. One instance serves one round.
 */
final class BinlogUploader {

  private final Instance instance;
  private final Accounts accounts;
  private final InstantSource clock;
  private final BinlogArchive archive;
  private final WantedEncoding encoding;
  private final Consumer<ArchivedBackup> onHead;
  private final Attempts attempts;

  private record Upload(Place place, Instant began, StoredObject object, CommitTimeRange times) {}

  /**
   * What an archiver keeps from one round to the next, so that its retries don't fill the bucket.
   */
  static final class Attempts {
    private final RecentUploads<Upload> uploads =
        new RecentUploads<>(upload -> upload.place().prefix() + upload.object().key());
    private final AccidentRecorder accidents = new AccidentRecorder();
    private boolean hasLastSucceeded;
  }

  /**
   * @param onHead receives each head that was read or written
   */
  BinlogUploader(
      LogArchiveSettings settings,
      AgentContext agent,
      BinlogArchive archive,
      Attempts attempts,
      Consumer<ArchivedBackup> onHead) {
    this.attempts = attempts;
    this.instance = settings.instance();
    this.accounts = agent.accounts();
    this.clock = agent.clock();
    this.archive = archive;
    this.encoding = settings.encoding(agent);
    this.onHead = onHead;
  }

  /**
   * Archives every commit up to now, and returns the new head. Returns empty if the set has no full
   * backup yet.
   */
  Optional<ArchivedBackup> run(ServerLogs logs) throws SQLException {
    return run(logs, /* isDemoted= */ false);
  }

  /**
   * Does the same for a source that has just become read-only for a switchover to another cluster.
   */
  Optional<ArchivedBackup> finish(ServerLogs logs) throws SQLException {
    return run(logs, /* isDemoted= */ true);
  }

  private Optional<ArchivedBackup> run(ServerLogs logs, boolean isDemoted) throws SQLException {
    // Without a key, the next head would be refused too.
    Optional<ArchivedBackup> stored =
        encoding.keyId().isEmpty() ? archive.head() : archive.trustedHead();
    stored.ifPresent(onHead);
    Optional<ArchivedBackup> start = startAtPromotion(stored, logs);
    if (start.isEmpty()) {
      start =
          stored.isPresent() && continues(logs, stored.get())
              ? stored
              : startGeneration(stored.or(this::refusedHead), logs);
    }
    if (start.isEmpty()) {
      return start;
    }
    ArchivedBackup head = start.get();
    if (!attempts.hasLastSucceeded) {
      archive.requireOverwrites(
          manifest(BinlogArchive.METHOD, Map.of(), clock.instant(), List.of()),
          instance.identity());
    }
    // Every commit that was acknowledged before this time is in the following query's result.
    Instant now = clock.instant();
    if (!isDemoted && !logs.isWritable()) {
      throw PluginException.retryable("this unit is not the source", null);
    }
    attempts.hasLastSucceeded = false;
    ArchivedBackup reached =
        logs.executed().equals(head.gtids())
            ? publishHead(advanced(head, head.gtids(), now), now)
            : uploadAll(head, logs.flush(head.gtids()), now);
    attempts.hasLastSucceeded = true;
    return Optional.of(reached);
  }

  /**
   * Anyone may have written it, so it supplies only its gaps and its end, which must be in the
   * past.
   */
  private Optional<ArchivedBackup> refusedHead() {
    try {
      return archive.unverifiedHead().filter(head -> head.until().isBefore(clock.instant()));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private boolean continues(ServerLogs logs, ArchivedBackup archived) throws SQLException {
    return logs.continues(archived.gtids())
        && !logs.hasReusedGtids(archived, MysqlDataLayout.of(instance).binaryLogs());
  }

  /** No backup leads to such a generation, so it starts with an open gap. */
  private Optional<ArchivedBackup> startAtPromotion(
      Optional<ArchivedBackup> previous, ServerLogs logs) throws SQLException {
    var point = new PromotionPoint(instance);
    Optional<GtidSet> promoted = point.read();
    if (promoted.isEmpty()
        || (previous.isPresent()
            && previous.get().gtids().contains(promoted.get())
            && !point.supersedes(previous.get(), logs.executed()))
        || !logs.continues(promoted.get())) {
      return Optional.empty();
    }
    Instant now = clock.instant();
    var position =
        new HashMap<>(
            Map.of(
                BinlogArchive.GENERATION,
                BinlogArchive.generationFrom(now),
                BinlogArchive.SEQUENCE,
                "0",
                ArchivedBackup.GTID_SET,
                promoted.get().toString(),
                CatalogKeys.UNTIL,
                now.toString(),
                BinlogBackup.BASE,
                archive.set().toString()));
    previous.ifPresent(head -> {
      position.put(CatalogKeys.GAPS, head.position(CatalogKeys.GAPS));
      position.put(
          CatalogKeys.INCOMPLETE_SINCE,
          head.manifest()
              .position()
              .getOrDefault(CatalogKeys.INCOMPLETE_SINCE, head.until().toString()));
    });
    return Optional.of(
        new ArchivedBackup(
            archive.set(), manifest(BinlogArchive.METHOD, position, now, List.of())));
  }

  private Optional<ArchivedBackup> startGeneration(
      Optional<ArchivedBackup> previous, ServerLogs logs) throws SQLException {
    BackupArchive backups = BackupArchive.open(archive.set(), archive.store());
    Optional<ArchivedBackup> found = backups.newestFull();
    if (found.isEmpty()) {
      return found;
    }
    ArchivedBackup full = found.get();
    if (!continues(logs, full) || !logs.executed().contains(full.maxGtids())) {
      throw PluginException.user(
          "this server's logs continue neither the archive nor the newest backup. "
              + BinlogArchiver.backupAdvice(instance));
    }
    Instant previousEnd = previous.map(ArchivedBackup::until).orElse(Instant.MIN);
    // Earlier times belong to the previous generation, whose history may differ.
    Instant start =
        full.until().isAfter(previousEnd)
            ? full.until()
            : later(clock.instant(), previousEnd.plusSeconds(1)).truncatedTo(ChronoUnit.SECONDS);
    String gaps =
        previous
            .map(head -> BinlogArchive.withGap(head, start))
            .orElseGet(
                () -> ArchiveReportCodec.formatGaps(backups.gapBeforeArchiving(full.gtids())));
    Map<String, String> position =
        Map.of(
            BinlogBackup.BASE,
            full.place().toString(),
            BinlogArchive.GENERATION,
            BinlogArchive.generationFrom(start),
            BinlogArchive.SEQUENCE,
            "0",
            CatalogKeys.GAPS,
            gaps,
            ArchivedBackup.GTID_SET,
            full.gtids().toString(),
            CatalogKeys.UNTIL,
            full.until().toString());
    return Optional.of(
        new ArchivedBackup(
            full.place(), manifest(BinlogArchive.METHOD, position, start, List.of())));
  }

  /** Uploads files in parallel, but publishes them in order. */
  private ArchivedBackup uploadAll(ArchivedBackup start, BinlogSelection selection, Instant now) {
    List<BinlogFile> files = selection.filesAfter(start.gtids());
    long first = Long.parseLong(start.position(BinlogArchive.SEQUENCE)) + 1;
    ArchivedBackup head = start;
    // A large file has several parts in flight, and needs the memory of two small ones.
    try (var uploads =
        new ParallelTransfers<Integer, Upload>(
            IntStream.range(0, files.size()).iterator(),
            ParallelTransfers.parallelismOf(instance) / 2,
            index -> reuseOrUpload(files.get(index), start, first + index))) {
      for (int index = 0; index < files.size(); index++) {
        Upload upload = uploads.next();
        Map<String, String> position =
            index == files.size() - 1
                ? advanced(head, selection.reached(), now)
                : advanced(
                    head,
                    files.get(index + 1).previous(),
                    upload.times().last().orElse(Instant.EPOCH));
        position.put(BinlogArchive.SEQUENCE, String.valueOf(first + index));
        position.putAll(
            recordAccidents(
                List.of(files.get(index)),
                head,
                GtidSet.parse(position.getOrDefault(ArchivedBackup.GTID_SET, ""))));
        var ofLink = new HashMap<>(position);
        ofLink.put(ArchivedBackup.GTID_BASE, head.gtids().toString());
        ofLink.put(ArchivedBackup.BASE_UNTIL, head.until().toString());
        upload.times().last().ifPresent(time -> ofLink.put(ArchivedBackup.LAST, time.toString()));
        archive
            .store()
            .publish(
                upload.place().prefix(),
                manifest(BinlogBackup.NAME, ofLink, upload.began(), List.of(upload.object())));
        head = publishHead(position, upload.began());
      }
    }
    return head;
  }

  private Map<String, String> recordAccidents(
      List<BinlogFile> files, ArchivedBackup head, GtidSet reached) {
    return attempts.accidents.record(
        new AccidentRecorder.Log(
            head.gtids().count(),
            reached.count(),
            BinlogAccidentScan.of(files, instance, accounts),
            () -> Optional.of(head.manifest())),
        archive.accidents(),
        new AccidentJournal.Author(
            MysqlEngine.DESCRIPTOR.engine(), instance, BinlogArchive.METHOD, encoding.keyId()),
        clock.instant());
  }

  private Upload reuseOrUpload(BinlogFile file, ArchivedBackup start, long sequence) {
    Path path = MysqlDataLayout.of(instance).binaryLogs().resolve(file.name());
    List<?> position =
        List.of(archive.set(), start.position(BinlogArchive.GENERATION), start.gtids(), sequence);
    return attempts.uploads.reuseOrUpload(
        archive.store(), path, encoding, position, () -> upload(file, path, start, sequence));
  }

  private Upload upload(BinlogFile file, Path path, ArchivedBackup start, long sequence) {
    var times = new CommitTimeRange(start.gtids());
    BinlogBackup.scan(path, times);
    Instant began = clock.instant();
    Place place = archive.newLink(start.position(BinlogArchive.GENERATION), sequence, began);
    StoredObject object =
        archive
            .store()
            .putFile(place.prefix() + file.name(), encoding.of(file.name()), path, _ -> {});
    return new Upload(place, began, object.at(file.name()), times);
  }

  private static Map<String, String> advanced(ArchivedBackup head, GtidSet reached, Instant until) {
    var position = new HashMap<>(head.manifest().position());
    position.put(ArchivedBackup.GTID_SET, head.gtids().plus(reached).toString());
    position.put(CatalogKeys.UNTIL, later(until, head.until()).toString());
    return position;
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  ArchivedBackup publishHead(Map<String, String> position, Instant began) {
    ArchivedBackup head =
        archive.publishHead(manifest(BinlogArchive.METHOD, position, began, List.of()));
    onHead.accept(head);
    return head;
  }

  private BackupManifest manifest(
      String method, Map<String, String> position, Instant began, List<StoredObject> objects) {
    Instance.Identity identity = instance.identity();
    // The position may continue an unauthenticated head, and must not be signed as a full backup's.
    var values = new HashMap<>(position);
    values.remove(BackupDescriptor.DEFINITION);
    if (new PromotionPoint(instance).isDetached()) {
      values.put(PromotionPoint.DETACHED, "true");
    }
    values.putIfAbsent(BinlogBackup.BASE, archive.set().toString());
    return new BackupManifest(
        BackupManifest.FORMAT,
        MysqlEngine.DESCRIPTOR.engine(),
        instance.version().toString(),
        method,
        identity.namespace(),
        identity.set(),
        identity.unit(),
        began.toString(),
        clock.instant().toString(),
        values,
        encoding.compression(),
        encoding.keyId(),
        objects);
  }
}
