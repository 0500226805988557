package io.upm.plugin.mysql.backup.pitr;

import static io.upm.plugin.mysql.backup.MysqlBackups.A;
import static io.upm.plugin.mysql.backup.MysqlBackups.B;
import static io.upm.plugin.mysql.backup.MysqlBackups.full;
import static io.upm.plugin.mysql.backup.MysqlBackups.link;
import static io.upm.plugin.mysql.backup.MysqlBackups.minute;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.GtidSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class BackupChainTest {
  private static final ArchivedBackup FULL = full(10, A + ":1-5");
  private static final ArchivedBackup ONE = link(15, A + ":1-5", A + ":1-8");
  private static final ArchivedBackup IDLE = link(20, A + ":1-8", A + ":1-8");
  private static final ArchivedBackup TWO = link(25, A + ":1-8", A + ":1-9," + B + ":1-2");

  @Test
  void eachGoesOnFromTheOneBefore() {
    BackupChain chain = BackupChain.of(FULL, List.of(ONE, IDLE, TWO));

    assertThat(chain.links()).containsExactly(ONE, IDLE, TWO);
    assertThat(chain.tip()).isEqualTo(TWO);
    assertThat(BackupChain.of(FULL, List.of()).tip()).isEqualTo(FULL);
  }

  @Test
  void aGapEndsIt() {
    assertThat(BackupChain.of(FULL, List.of(IDLE, TWO)).links()).isEmpty();
    assertThat(BackupChain.of(FULL, List.of(ONE, link(30, A + ":1-9", A + ":1-20"))).links())
        .containsExactly(ONE);
  }

  @Test
  void anotherHistoryIsNoPartOfIt() {
    ArchivedBackup restored = full(40, A + ":1-6");
    ArchivedBackup other = link(45, A + ":1-6", A + ":1-6," + B + ":1-3");

    assertThat(BackupChain.of(FULL, List.of(ONE, restored, other)).links()).containsExactly(ONE);
    assertThat(BackupChain.of(restored, List.of(other, ONE)).links()).containsExactly(other);
  }

  @Test
  void aReplicaThatLaggedNeedsWhatWasArchivedBefore() {
    ArchivedBackup lagged = full(17, A + ":1-7");

    assertThat(BackupChain.of(lagged, List.of(IDLE, TWO, ONE)).links())
        .containsExactly(ONE, IDLE, TWO);
  }

  @Test
  void aTimeIsCutOutOfTheFirstThatHasSomethingLater() {
    BackupChain chain = BackupChain.of(FULL, List.of(ONE, IDLE, TWO));

    assertThat(route(chain, 9)).isEmpty();
    assertThat(route(chain, 10)).contains(new BackupChain.Route(FULL, List.of(), Optional.of(ONE)));
    assertThat(route(chain, 14))
        .contains(new BackupChain.Route(FULL, List.of(ONE, IDLE), Optional.of(TWO)));
    assertThat(route(chain, 23))
        .contains(new BackupChain.Route(FULL, List.of(ONE, IDLE), Optional.of(TWO)));
    assertThat(route(chain, 25))
        .contains(new BackupChain.Route(FULL, List.of(ONE, IDLE, TWO), Optional.empty()));
    assertThat(route(chain, 26)).isEmpty();
  }

  @Test
  void aTransactionIsCutOutOfTheOneThatHasIt() {
    BackupChain chain = BackupChain.of(FULL, List.of(ONE, IDLE, TWO));

    assertThat(chain.routeTo(transaction(A + ":5"))).as("the backup has later ones").isEmpty();
    assertThat(chain.routeTo(transaction(A + ":6")))
        .contains(new BackupChain.Route(FULL, List.of(), Optional.of(ONE)));
    assertThat(chain.routeTo(transaction(B + ":1")))
        .contains(new BackupChain.Route(FULL, List.of(ONE, IDLE), Optional.of(TWO)));
    assertThat(chain.routeTo(transaction(B + ":3"))).isEmpty();
  }

  @Test
  void whatCanBeReachedIsNamed() {
    assertThat(
            BackupChain.of(FULL, List.of(ONE))
                .describeRecoveryWindow(List.of(full(60, A + ":1-70"))))
        .isEqualTo(
            "a time from 2026-11-22T10:10:00Z to 2026-11-22T10:15:00Z, or a transaction of "
                + A
                + ":6-8; or, with the backup s3://backups/apps/db/060-db-0/, a time from"
                + " 2026-11-22T11:00:00Z on");
  }

  /** This holds whichever backup is missing, and in whatever order the backups are listed. */
  @Property
  void aChainHasNoGapsAndStopsBeforeTheFirstOne(
      @ForAll @IntRange(min = 1, max = 20) int links,
      @ForAll @IntRange(max = 25) int lost,
      @ForAll long seed) {
    var all = new ArrayList<ArchivedBackup>();
    for (int at = 0; at < links; at++) {
      all.add(link(20 + at, A + ":1-" + (5 + at), A + ":1-" + (6 + at)));
    }
    if (lost < links) {
      all.remove(lost);
    }
    Collections.shuffle(all, new Random(seed));

    BackupChain chain = BackupChain.of(FULL, all);

    assertThat(chain.links()).hasSize(Math.min(lost, links));
    GtidSet reached = FULL.gtids();
    for (ArchivedBackup one : chain.links()) {
      assertThat(one.baseGtids()).isEqualTo(reached);
      reached = one.gtids();
    }
  }

  private static Optional<BackupChain.Route> route(BackupChain chain, int minutes) {
    return chain.routeTo(new BinlogRecoveryTarget.Time(minute(minutes)));
  }

  private static BinlogRecoveryTarget transaction(String gtid) {
    return new BinlogRecoveryTarget.Transaction(GtidSet.parse(gtid));
  }
}
