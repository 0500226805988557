package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.archive.BrokerWatch.Glance;
import io.upm.plugin.kafka.archive.BrokerWatch.Observation;
import io.upm.plugin.kafka.log.MetadataTail;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.time.StoredTime;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A broker's part in one archive: its rounds and, on the first broker, the recovery window. The
 * archive begins where the cluster's first backup ends. Only the archiver's thread changes it.
 */
final class BrokerArchive {
  private static final Duration BACKUP_POLL_INTERVAL = Duration.ofSeconds(5);
  private static final Duration BACKUP_REFRESH_INTERVAL = Duration.ofMinutes(2);
  private static final Duration FIRST_WINDOW_PAUSE = Duration.ofMillis(250);

  private final BrokerWatch watch;
  private final InstantSource clock;
  private final ArchiveHeads heads = new ArchiveHeads();
  private Optional<RoundSchedule> schedule = Optional.empty();
  private Optional<FoundBackup> backup = Optional.empty();
  private Optional<Map<PartitionId, ArchivePosition>> backupPositions = Optional.empty();
  private Instant backupCheckedAt = Instant.EPOCH;
  private boolean isBehind = true;
  private Instant windowCheckAt = Instant.MAX;
  private Duration windowPause = FIRST_WINDOW_PAUSE;
  private volatile Optional<ArchiveWindow> window = Optional.empty();
  private volatile Optional<Instant> backupTime = Optional.empty();
  private volatile Instant archivedUntil;
  private volatile String omission = "";

  BrokerArchive(BrokerWatch watch, InstantSource clock) {
    this.watch = watch;
    this.clock = clock;
    this.archivedUntil = clock.instant();
  }

  /** Only the first broker has it. */
  Optional<ArchiveWindow> window() {
    return window;
  }

  /** Returns the time of the last backup; empty before the first. */
  Optional<Instant> backupTime() {
    return backupTime;
  }

  /** Returns how far all partitions that this broker leads are archived. */
  Instant archivedUntil() {
    return archivedUntil;
  }

  /** Returns why the last round lacks a partition; empty if it has all. */
  String omission() {
    return omission;
  }

  boolean hasWork(Glance glance) {
    Instant now = clock.instant();
    return backupTime.isEmpty()
        ? now.isAfter(backupCheckedAt.plus(BACKUP_POLL_INTERVAL))
            || RoundSchedule.target(glance.metadata(), now).isAfter(backupCheckedAt)
        : isRoundDue(glance, now) || now.isAfter(windowCheckAt);
  }

  private boolean isRoundDue(Glance glance, Instant now) {
    return isBehind || schedule.stream().allMatch(last -> last.isDue(glance, now));
  }

  void work(ArchiveFolder folder, WantedEncoding encoding, Glance glance) {
    Instance instance = folder.context().instance();
    TopicPolicy policy = TopicPolicy.of(instance);
    try (var work = new WorkFolders(instance, "archive")) {
      refreshBackup(folder);
      if (backupTime.isEmpty()) {
        archivedUntil = clock.instant();
      } else if (isRoundDue(glance, clock.instant())) {
        runRound(folder, encoding, policy, work, glance);
      }
      if (!clock.instant().isBefore(windowCheckAt)) {
        publishWindow(folder, encoding, policy, work);
      }
    }
  }

  private void refreshBackup(ArchiveFolder folder) {
    Instant now = clock.instant();
    if (backupTime.isEmpty() || now.isAfter(backupCheckedAt.plus(BACKUP_REFRESH_INTERVAL))) {
      backup = folder.lastBackup();
      backupPositions = Optional.empty();
      // The archive goes on if its last backup was deleted, because earlier ones may remain.
      backupTime =
          backup
              .flatMap(found -> StoredTime.parse(found.manifest().position().get(CatalogKeys.FROM)))
              .or(() -> backupTime)
              .or(() -> ArchiveWindow.read(folder).map(ArchiveWindow::until));
      backupCheckedAt = now;
    }
  }

  private void runRound(
      ArchiveFolder folder,
      WantedEncoding encoding,
      TopicPolicy policy,
      WorkFolders work,
      Glance glance) {
    Instance instance = folder.context().instance();
    int broker = KafkaEngine.id(instance);
    boolean wasBehind = isBehind;
    isBehind = true;
    if (wasBehind) {
      // This request also fails before any segment is linked while the bucket is down.
      heads.refresh(folder, glance.live(), work.scratch());
    }
    Instant lastBackup = backupTime.orElseThrow();
    Optional<ArchiveHeads.Head> own = heads.of(broker);
    Observation seen =
        watch.observe(
            instance,
            policy,
            own.map(ArchiveHeads.Head::time).orElse(lastBackup).minus(MetadataTail.MEMORY));
    if (schedule.filter(last -> continues(last.seen(), seen.glance())).isEmpty() || wasBehind) {
      heads.refresh(folder, seen.glance().live(), work.scratch());
    }
    var start =
        new ArchiveRound.Start(
            heads, id -> heads.positionOf(id).or(() -> positionInBackup(id, work)), lastBackup);
    ArchiveRound.Outcome outcome =
        new ArchiveRound(folder, policy, seen, start, work).run(encoding);
    heads.put(broker, outcome.index());
    watch.removePublished(outcome.index().entries());
    schedule = Optional.of(new RoundSchedule(seen.time(), seen.glance()));
    // A new leader reports no high watermark until its followers have fetched.
    isBehind =
        outcome.hasBacklog()
            || (!wasBehind && !seen.logStarts().keySet().containsAll(seen.glance().led().keySet()));
    archivedUntil =
        Instant.ofEpochMilli(
            seen.glance().led().keySet().stream()
                .mapToLong(this::through)
                .filter(time -> time > 0)
                .reduce(seen.time().toEpochMilli(), Math::min));
    windowPause = FIRST_WINDOW_PAUSE;
    windowCheckAt = seen.glance().isFirst() ? Instant.EPOCH : Instant.MAX;
    window = window.filter(_ -> seen.glance().isFirst());
    omission = outcome.failures().stream().findFirst().orElse("");
  }

  /** Whether no other broker can have archived its partitions since its last round. */
  private static boolean continues(Glance last, Glance current) {
    return last.led().equals(current.led()) && last.isFirst() == current.isFirst();
  }

  private Optional<ArchivePosition> positionInBackup(PartitionId id, WorkFolders work) {
    if (backupPositions.isEmpty()) {
      backupPositions =
          backup.map(found -> ArchiveFolder.indexOf(found, work.scratch()).positions());
    }
    return backupPositions.map(positions -> positions.get(id));
  }

  private long through(PartitionId id) {
    return heads.positionOf(id).map(ArchivePosition::through).orElse(0L);
  }

  /** It checks less and less often until the other brokers have published their rounds too. */
  private void publishWindow(
      ArchiveFolder folder, WantedEncoding encoding, TopicPolicy policy, WorkFolders work) {
    RoundSchedule round = schedule.orElseThrow();
    heads.refresh(folder, round.seen().live(), work.scratch());
    Optional<ArchiveWindow> published = window.or(() -> ArchiveWindow.read(folder));
    List<Gap> gaps = heads.all().stream().flatMap(head -> head.gaps().stream()).toList();
    ArchiveWindow next =
        published
            .orElseGet(() -> ArchiveWindow.first(folder, backupTime.orElseThrow()))
            .advance(round.seen().metadata(), policy, this::through, gaps, clock.instant());
    if (!published.equals(Optional.of(next))) {
      next.publish(folder, encoding);
    }
    window = Optional.of(next);
    boolean isComplete =
        !next.until()
            .plus(ArchiveWindow.MARGIN)
            .isBefore(RoundSchedule.target(round.seen().metadata(), round.last()));
    windowCheckAt = isComplete ? Instant.MAX : clock.instant().plus(windowPause);
    windowPause = windowPause.multipliedBy(3).dividedBy(2);
  }
}
