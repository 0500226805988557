package io.upm.plugin.mysql.backup.pitr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.standby.SetHistory;
import io.upm.spi.store.BackupManifest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class BinlogArchiveTest extends BinlogArchiveFixture {
  private static final Instant MUCH_LATER = START.plus(Duration.ofDays(30));

  @Test
  void aDamagedBackupDoesNotBlockTheRestoreOfAnother() {
    damaged.add(full(1).place().prefix() + BackupManifest.NAME);
    ArchivedBackup intact = full(2);
    store.publish(SET.below("20261103").prefix(), manifest(BinlogBackup.NAME, 3));
    BackupArchive backups = BackupArchive.open(SET, store);
    Function<Integer, BackupChain.Route> routeToDay =
        day ->
            backups.route(
                intact,
                new BinlogRecoveryTarget.Time(START.plus(Duration.ofDays(day))),
                "",
                Optional.empty());

    assertThat(routeToDay.apply(3).links()).hasSize(1);
    assertThatThrownBy(() -> routeToDay.apply(4)).hasMessageContaining("is damaged");
  }

  @Test
  void aMissingFileMattersOnlyToTheBackupsBeforeIt() {
    ArchivedBackup first = full(0);
    List<Place> links = List.of(link(1), link(2), link(3));
    ArchivedBackup head = archive.head().orElseThrow();
    assertThat(archive.isComplete(first, head)).isTrue();

    store.remove(links.get(1).prefix() + "binlog");

    assertThat(archive.isComplete(first, head)).isFalse();
    assertThat(archive.isComplete(full(2), head)).isTrue();
  }

  @Test
  void pruningKeepsWhatAStandbyNeedsUpToALimit() {
    full(3);
    List<Place> links = List.of(link(1), link(2), link(3));
    store.publish(
        "shop/orders_standby/standbys/west-0/",
        manifest(
            "standby",
            START.toString(),
            Map.of(
                "position",
                "x",
                "dataUntil",
                START.plus(Duration.ofDays(2)).toString(),
                "epoch",
                "0",
                "requestedAt",
                "-1")));

    archive.prune(unit(Map.of()), START.plus(Duration.ofDays(15)));
    assertThat(links)
        .map(link -> store.list(link.prefix()).isEmpty())
        .containsExactly(true, false, false);
    archive.prune(unit(Map.of()), START.plus(Duration.ofDays(17)));
    assertThat(links)
        .map(link -> store.list(link.prefix()).isEmpty())
        .containsExactly(true, true, false);
  }

  @Test
  void theLogsSinceASwitchoverStayAsLongAsTheFirstBackup() {
    store.publish("shop/orders_standby/claims/1/", manifest("standby", 1));
    Place bridge = link(1);
    Place first = full(2).place();
    full(3);

    archive.pruneAfterRemoving(SET.below("20261104"), unit(Map.of()), MUCH_LATER);
    Place ofDrill = SET.below("20261001");
    archive.pruneAfterRemoving(ofDrill, unit(Map.of()), MUCH_LATER);
    assertThat(store.list(bridge.prefix())).isNotEmpty();
    store.remove(first.prefix());
    archive.pruneAfterRemoving(first, unit(Map.of()), MUCH_LATER);
    assertThat(store.list(bridge.prefix())).isEmpty();
  }

  @Test
  void aDrillsBackupSeedsNoStandby() {
    full(1);
    var source = archive.read(link(2)).gtids();
    SetHistory withoutDrill = SetHistory.alone(SET.toString());

    assertThat(BinlogFeed.continuedBackup(withoutDrill, store, source, Optional.empty()))
        .isPresent();
    assertThat(BinlogFeed.continuedBackup(afterDrill(SET), store, source, Optional.empty()))
        .isEmpty();
  }

  @Test
  void aDrillsLogsAreNotReplayed() {
    var target = new BinlogRecoveryTarget.Transaction(archive.read(link(1)).gtids());

    for (Place previous : List.of(SET, new Place("backups", "east/orders/"))) {
      var logs = new BinlogHistory(afterDrill(previous), store);
      assertThat(logs.routesTo(target, new RefusedManifests())).isEmpty();
    }
  }

  /** The set was detached on day 1, and is the primary from day 2. */
  private static SetHistory afterDrill(Place previous) {
    Instant switchover = START.plus(Duration.ofDays(2));
    return new SetHistory(
        SET.toString(),
        List.of(
            new SetHistory.Term(previous.toString(), Instant.MIN, switchover),
            new SetHistory.Term(SET.toString(), switchover, Instant.MAX)),
        Optional.empty(),
        List.of(new SetHistory.Term(SET.toString(), START, switchover)));
  }

  @Test
  void aStandbyContinuesOnTheFirstDayThatItLacks() {
    List<Place> links = List.of(link(1), link(2), link(3));
    ArchivedBackup head = archive.head().orElseThrow();

    assertThat(archive.nextLinks(archive.read(links.getFirst()).gtids(), head))
        .containsExactly(links.get(1));
    assertThat(archive.nextLinks(head.gtids(), head)).isEmpty();
  }

  @Test
  void pruningKeepsWhatTheOldestBackupNeeds() {
    ArchivedBackup first = full(0);
    ArchivedBackup second = full(2);
    List<Place> links = List.of(link(1), link(2), link(3));
    ArchivedBackup head = archive.head().orElseThrow();
    archive.prune(unit(Map.of()), MUCH_LATER);
    assertThat(archive.linksAfter(first, head)).isEqualTo(links);

    store.remove(first.place().prefix());
    archive.prune(unit(Map.of()), MUCH_LATER);
    assertThat(store.list(links.getFirst().prefix())).isEmpty();
    assertThat(archive.linksAfter(second, head)).isEqualTo(links.subList(1, 3));

    store.remove(second.place().prefix());
    archive.prune(unit(Map.of()), MUCH_LATER);
    assertThat(objects).isEmpty();
  }

  @Test
  void aBackupWithLostTransactionsOpensAGapUntilTheNextOne() {
    link(1);
    ArchivedBackup head = archive.head().orElseThrow();
    Map<String, String> failed = archive.audit(full(2), head, head.gtids());
    assertThat(failed).containsKey(CatalogKeys.INCOMPLETE_SINCE);

    ArchivedBackup marked =
        archive.publishHead(manifest(BinlogArchive.METHOD, START.toString(), failed));
    assertThat(archive.audit(full(3), marked, full(3).gtids()))
        .doesNotContainKey(CatalogKeys.INCOMPLETE_SINCE)
        .containsEntry(CatalogKeys.GAPS, " 2026-11-03T12:00:00Z/2026-11-04T12:00:00Z");
  }

  @Test
  void aSetThatStillArchivesKeepsTheLogsForABackupThatIsRunning() {
    link(1);
    link(2);

    archive.prune(unitThatArchives(), MUCH_LATER);

    assertThat(archive.head()).isPresent();
    assertThat(archive.isComplete(full(1), archive.head().orElseThrow())).isTrue();
  }

  @Test
  void anotherUnitKeepsAnArchiveThatWasWrittenRecently() {
    link(0);

    archive.prune(unit(Map.of()), START.plus(Duration.ofMinutes(59)));
    assertThat(archive.head()).isPresent();

    archive.prune(unit(Map.of()), START.plus(Duration.ofMinutes(61)));
    assertThat(objects).isEmpty();
  }
}
