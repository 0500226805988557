package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.instance.StopRequest.Signal;
import io.upm.testkit.DataSafety;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Shuts real servers down while they have clients. */
@ParameterizedClass(name = "{0}")
@MethodSource("io.upm.plugin.mysql.it.Trio#ofNewestUnlessLong")
final class SourceShutdownIT {
  private final Trio trio;

  SourceShutdownIT(Trio trio) {
    this.trio = trio;
  }

  /** The statement blocks the change to read-only, as commits that wait for a replica would. */
  @Test
  void aLongStatementIsEndedInOrderAndNothingAcknowledgedIsLost() {
    trio.insert(1);
    Thread.ofVirtual().start(this::updateSlowly);
    await()
        .until(() ->
            trio.a().rows("SHOW PROCESSLIST").stream()
                .anyMatch(row -> "User sleep".equals(row.get("state"))));
    try (var writer = MysqlWriter.to(List.of(trio.a()), 1000)) {
      await().until(() -> writer.count() > 20);

      assertThat(trio.a().lifecycle().stop(trio.a().instance(), MysqlUnit.PATIENCE).signal())
          .isEqualTo(Signal.TERM);

      trio.a().stop();
      List<String> acknowledged = writer.acknowledged().stream().map(String::valueOf).toList();
      DataSafety.verify(
          "the replica has every acknowledged row",
          () -> await().untilAsserted(() -> assertThat(rows(trio.b())).containsAll(acknowledged)));
    }
  }

  /** The server would deadlock if the signal arrived while one runs {@code START REPLICA}. */
  @Test
  void aReplicaClosesIdleSessionsBeforeItsShutdown() throws SQLException {
    MysqlUnit replica = trio.c();
    try (MysqlSession session = replica.admin()) {
      session.within(MysqlUnit.PATIENCE);
      assertThat(replica.lifecycle().stop(replica.instance(), MysqlUnit.PATIENCE).signal())
          .isEqualTo(Signal.TERM);

      assertThatThrownBy(() -> session.run("START REPLICA")).isInstanceOf(SQLException.class);
    }
  }

  private void updateSlowly() {
    try (MysqlSession session = trio.a().admin()) {
      session.within(MysqlUnit.PATIENCE);
      session.run("UPDATE shop.orders SET note = SLEEP(100) WHERE id = 1");
    } catch (SQLException e) {
      // The shutdown ends the statement.
    }
  }

  private static List<String> rows(MysqlUnit unit) {
    return unit.rows("SELECT id FROM shop.orders").stream()
        .map(row -> row.getOrDefault("id", ""))
        .toList();
  }
}
