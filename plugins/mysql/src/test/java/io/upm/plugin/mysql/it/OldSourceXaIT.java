package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.testkit.DataSafety;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A fenced old source is read-only, and its commits still wait for replicas. It accepts {@code XA
 * COMMIT} nevertheless. The test puts a replica into that state.
 */
final class OldSourceXaIT {
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.upm.plugin.mysql.it.Trio#ofOldestUnlessLong")
  void doesNotAcknowledgeAnXaCommitWhenSemiSyncIsDisabled(Trio trio) throws SQLException {
    trio.a().run("CREATE USER coordinator IDENTIFIED BY 'for XA'");
    try (MysqlSession session = trio.a().admin()) {
      session.run("XA START 'order'");
      session.run("INSERT INTO shop.orders VALUES (1, 'x')");
      session.run("XA END 'order'");
      session.run("XA PREPARE 'order'");
    }
    MysqlUnit oldSource = trio.b();
    await().until(() -> !oldSource.rows("XA RECOVER").isEmpty());
    oldSource.run("SET GLOBAL rpl_semi_sync_source_enabled = ON");
    var acknowledged =
        CompletableFuture.supplyAsync(() -> commit(oldSource), Thread::startVirtualThread);
    await().until(() -> oldSource.rows("SHOW PROCESSLIST").toString().contains("semi-sync ACK"));

    trio.loop().until(_ -> oldSource.value("SELECT @@rpl_semi_sync_source_enabled").equals("0"));

    DataSafety.verify(
        "a commit that only the old source has is not acknowledged",
        () -> assertThat(acknowledged.join()).isFalse());
  }

  private static boolean commit(MysqlUnit unit) {
    try (MysqlSession session = unit.session("coordinator", "for XA")) {
      session.within(Duration.ofMinutes(3));
      session.run("XA COMMIT 'order'");
      return true;
    } catch (SQLException e) {
      return false;
    }
  }
}
