package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.recovery.AccidentCollector;
import io.upm.plugin.kit.recovery.AccidentCoverage;
import io.upm.plugin.kit.recovery.ListAccidents;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.records.standby.SetHistory;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.Accident;
import io.upm.spi.store.ObjectStore;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Lists the accidents of the primary's archive generation, and those in its own WAL. A position of
 * an {@link AccidentCoverage} is an LSN, and a journal's branch is a timeline.
 */
public record WalAccidents(Supplier<WalArchiver> archiver) implements ListAccidents.Logs {
  private static final Duration SQL_TIMEOUT = Duration.ofSeconds(30);
  private static final Pattern POSITION = Pattern.compile("\\p{XDigit}{1,8}/\\p{XDigit}{1,8}");

  /** A backup may come from a lagging standby, so earlier records may follow its position. */
  static final Duration MAX_STANDBY_LAG = Duration.ofHours(1);

  private record WalEnd(long timeline, long flushed) {}

  @Override
  public void search(
      SetHistory history, ObjectStore store, AccidentCollector collector, ActionContext context) {
    if (!ArchiveSettings.of(context.instance()).isEnabled()) {
      collector.note("This set doesn't archive its WAL, so its accidents are not recorded.");
      return;
    }
    String generation = ArchiveGeneration.of(PostgresLayout.of(context.instance()).data());
    List<BasePoint> oldest =
        history.folders().stream()
            .flatMap(folder ->
                BaseBackups.readableOldestFirst(SetHistories.placeOf(folder), store)
                    .map(BaseBackups.Entry::point)
                    .filter(base ->
                        history.includes(folder, base.time())
                            && isOfGeneration(base, generation, collector))
                    .findFirst()
                    .stream())
            .toList();
    oldest.stream()
        .min(Comparator.comparingLong(BasePoint::lsn))
        .ifPresentOrElse(
            base ->
                FileWork.run(
                    "pg_wal can't be read",
                    () -> searchAfter(base, history, store, collector, context)),
            collector::noteMissingBackup);
  }

  private static boolean isOfGeneration(
      BasePoint base, String generation, AccidentCollector collector) {
    if (!base.generation().equals(generation)) {
      collector.note(
          "Accidents from before the set was last created, restored or upgraded to a new major version are not listed.");
    }
    return base.generation().equals(generation);
  }

  private void searchAfter(
      BasePoint base,
      SetHistory history,
      ObjectStore store,
      AccidentCollector collector,
      ActionContext context)
      throws IOException {
    WalEnd end = readEnd(context);
    // This comes first, so that what is archived meanwhile is in the journal.
    LocalAccidents.Unrecorded local =
        archiver
            .get()
            .accidents()
            .readAhead(context.instance(), end.timeline(), end.flushed(), base.segmentBytes());
    local.accidents().stream()
        .filter(one -> isBetween(one, base.lsn(), Long.MAX_VALUE))
        .forEach(collector::add);
    if (!local.reachesEnd()) {
      collector.noteMissingEntries(
          "The newest accidents may be missing, because the WAL that is not archived yet was searched only in part.");
    }
    Function<String, WalArchive> archiveOf =
        folder -> new WalArchive(SetHistories.placeOf(folder), base.generation(), store);
    AccidentCoverage covered =
        local
            .recorded()
            .filter(range -> range.reaches(local.start()))
            .or(() -> archiveOf.apply(history.set()).newestManifest().flatMap(AccidentCoverage::of))
            .filter(range -> range.reaches(local.start()))
            .orElse(new AccidentCoverage(local.start(), end.flushed(), Instant.now()));
    if (covered.start() > base.lsn()) {
      collector.noteUnrecordedBefore(covered.since());
    }
    // What an old primary has written after a fork has never happened to the current data.
    var ends = new HashMap<>(Map.of(String.valueOf(end.timeline()), Long.MAX_VALUE));
    new LocalWal(PostgresLayout.of(context.instance()).data())
        .history(end.timeline())
        .ifPresent(own ->
            own.forks().forEach(fork -> ends.put(String.valueOf(fork.parent()), fork.lsn())));
    for (String folder : history.folders()) {
      archiveOf
          .apply(folder)
          .accidents()
          .read(
              base.time().minus(MAX_STANDBY_LAG),
              (timeline, one) -> isBetween(one, base.lsn(), ends.getOrDefault(timeline, 0L)),
              collector);
    }
  }

  private static boolean isBetween(Accident accident, long start, long end) {
    return POSITION.matcher(accident.target()).matches()
        && BasePoint.lsn(accident.target()) >= start
        && BasePoint.lsn(accident.target()) < end;
  }

  private static WalEnd readEnd(ActionContext context) {
    try (var session =
        PostgresSession.openLocal(context.instance(), context.accounts(), SQL_TIMEOUT)) {
      if (session.inRecovery()) {
        throw PluginException.user(
            "%s is a standby. List the accidents on the primary."
                .formatted(context.instance().identity().unit()));
      }
      return new WalEnd(
          LocalWal.timeline(session.value("SELECT pg_walfile_name(pg_current_wal_lsn())")),
          BasePoint.lsn(session.value("SELECT pg_current_wal_flush_lsn()")));
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }
}
