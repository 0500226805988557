package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.standby.SetHistory;
import io.upm.records.standby.SetHistory.Term;
import io.upm.records.time.StoredTime;
import io.upm.spi.store.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The binary logs in all folders of a {@link SetHistory}. One generation's head says which
 * transactions lead to a target. Earlier generations supply only those, so what an old source wrote
 * after a fork is never replayed.
 */
record BinlogHistory(SetHistory history, ObjectStore store) {
  /** A backup's last transactions are archived within this time, unless archiving fails. */
  private static final Duration ARCHIVE_DELAY = Duration.ofHours(1);

  /** An archive generation, and its end. */
  record Generation(BinlogArchive archive, ArchivedBackup head) {
    String name() {
      return head.position(BinlogArchive.GENERATION);
    }

    private boolean isOf(Term term) {
      return archive.set().toString().equals(term.folder())
          && !head.until().isBefore(term.since())
          && (term.until().equals(Instant.MAX) || hasBegunBy(term.until()));
    }

    private boolean hasBegunBy(Instant time) {
      return name().compareTo(BinlogArchive.generationFrom(time)) <= 0;
    }

    /** Such a generation also stands for the time in which no set accepted writes. */
    private boolean beginsWithPromotion() {
      return head.position(BinlogBackup.BASE).equals(archive.set().toString());
    }
  }

  /** Returns each generation that may contain a target, after those that may lead to it. */
  List<List<Generation>> routesTo(BinlogRecoveryTarget target, RefusedManifests refused) {
    if (!history.crossesFolders()) {
      BinlogArchive own = archiveOf(history.set());
      return own.headsFor(target, refused).stream()
          .map(head -> new Generation(own, head))
          .filter(this::isKept)
          .map(List::of)
          .toList();
    }
    List<Generation> all = generations(Instant.MAX, refused);
    return containing(target, all).stream()
        .map(last -> all.subList(0, all.indexOf(last) + 1))
        .toList();
  }

  /** Returns the generations in all folders, oldest first. */
  private List<Generation> generations(Instant asOf, RefusedManifests refused) {
    return history.folders().stream()
        .map(this::archiveOf)
        .flatMap(archive ->
            archive.headsAsOf(asOf, refused).stream().map(head -> new Generation(archive, head)))
        .filter(this::isKept)
        .sorted(Comparator.comparing(Generation::name))
        .toList();
  }

  private boolean isKept(Generation one) {
    return !history.isFromDrill(one.archive().set().toString(), one.head().until());
  }

  /** Returns those of the generations that may contain a target, the likeliest first. */
  private List<Generation> containing(BinlogRecoveryTarget target, List<Generation> generations) {
    List<Term> terms = history.terms();
    if (!(target instanceof BinlogRecoveryTarget.Time(var time))) {
      // A later term has all that the history kept of an earlier one.
      return generations.reversed().stream()
          .filter(one ->
              one.isOf(terms.getLast()) || one.archive().set().toString().equals(history.set()))
          .toList();
    }
    List<Generation> begun =
        terms.stream()
            .skip(terms.indexOf(history.termAt(time)))
            .flatMap(term -> generations.stream().filter(one -> one.isOf(term)))
            .filter(one -> one.hasBegunBy(time) || one.beginsWithPromotion())
            .toList();
    // If none reaches the time, the last one shows how far a restore can get.
    return Stream.concat(
            begun.stream().filter(one -> !one.head().until().isBefore(time)),
            begun.reversed().stream())
        .limit(1)
        .toList();
  }

  /** Returns the time up to which the history is archived. */
  Optional<Instant> end() {
    return history.terms().reversed().stream()
        .flatMap(term ->
            archiveOf(term.folder())
                .head()
                .map(head -> Collections.min(List.of(head.until(), term.until())))
                .filter(term::includes)
                .stream())
        .findFirst();
  }

  /** Returns the usable full backups, oldest first. */
  List<ArchivedBackup> fullBackups() {
    return history.folders().stream()
        .flatMap(folder ->
            BackupArchive.open(SetHistories.placeOf(folder), store)
                .usableFulls()
                .filter(full -> history.includes(folder, full.until())))
        .sorted(Comparator.comparing(ArchivedBackup::until))
        .toList();
  }

  /**
   * Does what {@link BinlogArchive#audit} does, across folders. It also checks the logs between the
   * backups around each switchover, because either set's retention may delete them.
   *
   * @param fulls the {@link #fullBackups}, at least one
   */
  Map<String, String> audit(List<ArchivedBackup> fulls, ArchivedBackup head, GtidSet executed) {
    var position = new HashMap<>(head.manifest().position());
    ArchivedBackup newest = fulls.getLast();
    if (!executed.contains(newest.maxGtids()) || !connects(newest, head.gtids(), Instant.MAX)) {
      position.putIfAbsent(CatalogKeys.INCOMPLETE_SINCE, newest.until().toString());
      return position;
    }
    Instant doubtedSince =
        StoredTime.parse(position.remove(CatalogKeys.INCOMPLETE_SINCE)).orElse(Instant.MAX);
    var gaps = new LinkedHashSet<>(head.gaps());
    gaps.addAll(gapsOfOtherSets());
    for (int index = 1; index < fulls.size(); index++) {
      ArchivedBackup earlier = fulls.get(index - 1);
      Instant next = fulls.get(index).until();
      if (next.isAfter(doubtedSince) || !history.termAt(earlier.until()).includes(next)) {
        var gap = new Gap(earlier.until(), next);
        GtidSet needed = fulls.get(index).gtidsWithin(head.gtids());
        if (connects(earlier, needed, next.plus(ARCHIVE_DELAY))) {
          gaps.remove(gap);
        } else {
          gaps.add(gap);
        }
      }
    }
    position.put(
        CatalogKeys.GAPS,
        ArchiveReportCodec.formatGaps(
            gaps.stream()
                .sorted(Comparator.comparing(Gap::from))
                .skip(Math.max(0, gaps.size() - BinlogArchive.MAX_RECORDED_GAPS))
                .toList()));
    return position;
  }

  private List<Gap> gapsOfOtherSets() {
    return history.folders().stream()
        .filter(folder -> !folder.equals(history.set()))
        .flatMap(folder ->
            new RefusedManifests()
                .skipping(archiveOf(folder)::head).flatMap(head -> head).stream()
                    .flatMap(head -> head.gaps().stream())
                    .filter(gap -> history.includes(folder, gap.until())))
        .toList();
  }

  /** Whether the logs up to a day lead from a full backup to these transactions. */
  private boolean connects(ArchivedBackup full, GtidSet needed, Instant asOf) {
    ArchivedBackup reached = full;
    for (Generation one : generations(asOf, new RefusedManifests())) {
      GtidSet end = one.head().gtidsWithin(needed);
      if (!reached.gtids().contains(end) && one.archive().isComplete(reached, one.head(), asOf)) {
        reached = full.endingAt(end, full.until());
      }
    }
    return reached.gtids().contains(needed);
  }

  private BinlogArchive archiveOf(String folder) {
    return new BinlogArchive(SetHistories.placeOf(folder), store);
  }
}
