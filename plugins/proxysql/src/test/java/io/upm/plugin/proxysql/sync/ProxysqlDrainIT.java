package io.upm.plugin.proxysql.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.Password;
import io.upm.spi.topology.Endpoint;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.LocalImages;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests MySQL's part of a drain without multiplexing, which needs no ProxySQL. */
class ProxysqlDrainIT {
  private static final String START =
      """
      set -- --no-defaults --datadir=/tmp/data --socket=/tmp/socket --secure-file-priv=NULL
      mysqld "$@" --initialize-insecure
      mysqld "$@" --daemonize --log-error=/tmp/log --skip-name-resolve --mysqlx=OFF
      mysql -uroot -S /tmp/socket -e "CREATE USER app IDENTIFIED BY 'app'; CREATE DATABASE shop;
        CREATE TABLE shop.t (n int); GRANT ALL ON shop.* TO app; GRANT PROCESS ON *.* TO app"
      """;

  @AutoClose
  private final EngineBox mysql =
      new EngineBox(new LocalImages("mysql").all().getLast(), "mysqld", 1024, 0);

  @Test
  void waitsOnlyForTheTransactionsThatAreRunning() throws Exception {
    var started = mysql.exec("999:999", List.of("sh", "-ec", START));
    assertThat(started.getExitCode()).as(started.getStderr()).isZero();
    try (WireSession runtime = login();
        WireSession running = login();
        WireSession later = login();
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      running.runAll(List.of("BEGIN", "INSERT INTO shop.t VALUES (1)"));
      long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();

      Future<?> drain = threads.submit(() -> ProxysqlDrain.awaitTransactions(runtime, deadline));

      assertThatThrownBy(() -> drain.get(2, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
      later.runAll(List.of("BEGIN", "INSERT INTO shop.t VALUES (2)"));
      running.run("COMMIT");
      drain.get(10, TimeUnit.SECONDS);
    }
  }

  private WireSession login() throws SQLException {
    return WireSession.open(
        WireSession.Peer.MYSQL,
        new Endpoint("a", mysql.address(), 3306),
        "app",
        Password.of("app"),
        Duration.ofSeconds(20));
  }
}
