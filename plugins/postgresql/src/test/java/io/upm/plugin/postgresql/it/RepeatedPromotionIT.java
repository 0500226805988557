package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.postgresql.engine.ServerStart;
import io.upm.plugin.postgresql.replication.WalSummarizer;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each start of a replicated primary is a promotion, which waits for the WAL summarizer. */
class RepeatedPromotionIT {
  static Stream<String> images() {
    return PostgresUnit.IMAGES.all().stream()
        .filter(image -> LocalImages.version(image).atLeast("17"));
  }

  @ParameterizedTest
  @MethodSource("images")
  void promotesAnArchivingServerThatKeepsWalOfEarlierPromotions(String image) throws IOException {
    try (var unit = new PostgresUnit(image).start()) {
      unit.sql("ALTER SYSTEM SET archive_mode = always", "ALTER SYSTEM SET wal_keep_size = '1GB'");
      for (int round = 1; round <= 4; round++) {
        unit.sql("CREATE TABLE t%d ()".formatted(round), "SELECT pg_switch_wal()", "CHECKPOINT");
        restartAsStandby(unit);

        assertThat(unit.value("SELECT pg_promote(true, 30)"))
            .as("promotion %d", round)
            .isEqualTo("t");
      }
      assertThat(unit.box().log()).doesNotContain("has already been removed");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void findsAPromotionThatWaitsForTheSummarizer(String image) throws Exception {
    try (var unit = new PostgresUnit(image).start()) {
      unit.sql("ALTER SYSTEM SET archive_mode = always");
      restartAsStandby(unit);
      String pid =
          await()
              .atMost(PostgresUnit.PATIENCE)
              .until(
                  () ->
                      unit.value(
                          "SELECT pid FROM pg_stat_activity WHERE wait_event = 'WalSummarizerWal'"),
                  found -> !found.isEmpty());
      String signal = "COPY (SELECT WHERE false) TO PROGRAM 'kill -%s %s'";
      try (var session = unit.session("postgres")) {
        assertThat(WalSummarizer.wakeForPromotion(session)).isFalse();

        unit.sql(signal.formatted("STOP", pid), "SELECT pg_promote(false)");
        await().atMost(PostgresUnit.PATIENCE).until(() -> WalSummarizer.wakeForPromotion(session));

        unit.sql(signal.formatted("CONT", pid));
        await().atMost(PostgresUnit.PATIENCE).until(() -> !session.inRecovery());
      }
    }
  }

  private static void restartAsStandby(PostgresUnit unit) throws IOException {
    unit.stop();
    Files.createFile(unit.layout().data().resolve("standby.signal"));
    unit.box().start(ServerStart.prepare(unit.instance(), unit.agent().accounts()));
    await()
        .atMost(PostgresUnit.PATIENCE)
        .ignoreExceptions()
        .until(() -> unit.value("SELECT pg_is_in_recovery()").equals("t"));
  }
}
