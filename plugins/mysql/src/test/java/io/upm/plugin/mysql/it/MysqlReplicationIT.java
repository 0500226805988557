package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.group.ReplicationOrGroup;
import io.upm.plugin.mysql.provision.ApplyUser;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.Nodes;
import io.upm.testkit.DataSafety;
import io.upm.testkit.ForwardingNodes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests three real servers, managed as the runtime manages them. */
@ParameterizedClass(name = "{0}")
@MethodSource("io.upm.plugin.mysql.it.Trio#ofEachVersion")
final class MysqlReplicationIT {
  private final Trio trio;
  private final MysqlUnit a;
  private final MysqlUnit b;
  private final MysqlUnit c;
  private final MysqlReplicationSpec spec;
  private final MysqlLoop loop;

  MysqlReplicationIT(Trio trio) {
    this.trio = trio;
    this.a = trio.a();
    this.b = trio.b();
    this.c = trio.c();
    this.spec = MysqlLoop.withoutFailover(trio.spec());
    this.loop = trio.loop();
  }

  @BeforeEach
  void heal() {
    loop.use(spec);
    loop.settle();
    loop.journal().clear();
  }

  @Test
  void setsUpFreshServersStepByStep() {
    // The second replica doesn't wait while the first is still connecting.
    assertThat(trio.setUp())
        .hasSize(6)
        .startsWith("remember db-0", "open-for-writes db-0", "follow db-1")
        .contains("semi-sync-replica db-1")
        .containsSubsequence("follow db-2", "semi-sync-replica db-2");
  }

  @Test
  void keepsTheVolumesOfAReplicaThatCouldNotBeRecloned() {
    assertThat(loop.askBeforeReplacing("db-2").orElseThrow()).as("without an agent").startsWith("It is unknown whether db-2 can be re-cloned.");
    assertThat(replacementObstacle()).isEmpty();

    a.run("CREATE TABLE shop.searchindex (n INT PRIMARY KEY) ENGINE=MyISAM");
    String message = "table shop.searchindex (MyISAM) doesn't use InnoDB";
    assertThat(replacementObstacle()).contains(message).doesNotContain("logical-backup");
    Instance withPeers = CloneUnitIT.context(a, a, a.instance().version()).instance();
    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(a.lifecycle().probe(withPeers).toString()).contains(message));

    a.run("ALTER TABLE shop.searchindex ENGINE=InnoDB");
    assertThat(replacementObstacle()).isEmpty();
  }

  /** Asks the plugin's own manager about db-2, whose lifecycle answers as in an agent. */
  private String replacementObstacle() {
    var manager = new ReplicationOrGroup();
    Nodes live = loop.nodes(manager.endpoints(spec));
    var nodes =
        new ForwardingNodes() {
          @Override
          public Nodes own() {
            return live;
          }

          @Override
          public Map<String, String> control(Node node, Map<String, String> request) {
            return c.lifecycle().control(CloneUnitIT.context(a, c, c.instance().version()).instance(), request);
          }
        };
    return manager.replacementObstacle(spec, manager.observe(spec, live), loop.memory(), "db-2", nodes).orElse("");
  }

  @Test
  void replicatesFromZeroAndReportsWhatItSees() {
    trio.insert(1);
    trio.awaitRow(b, 1);
    trio.awaitRow(c, 1);
    trio.insert(2);
    trio.awaitRow(b, 2);

    var report = loop.report();

    assertThat(report.ready()).as(report.toString()).isTrue();
    assertThat(report.nodes())
        .extracting(NodeReport::role)
        .containsExactly("Source", "Replica", "Replica");
    assertThat(report.nodes())
        .extracting(node -> node.route().orElseThrow())
        .containsExactly(Route.READWRITE, Route.READONLY, Route.READONLY);
    assertThat(report.nodes().get(1).details())
        .containsEntry("readonly", true)
        .containsEntry("superReadonly", true)
        .containsEntry("replicaIO", "Yes")
        .containsEntry("replicaSQL", "Yes")
        .containsEntry("semiSync", true)
        .containsEntry("sourceHost", a.box().address());
    assertThat(b.value("SELECT @@global.gtid_executed"))
        .isEqualTo(a.value("SELECT @@global.gtid_executed"));
    assertThat(b.rows("SHOW REPLICA STATUS").getFirst())
        .containsEntry("source_ssl_allowed", "Yes")
        .containsEntry("auto_position", "1")
        .containsEntry("connect_retry", "1");
    assertThat(
            b.value(
                "SELECT HEARTBEAT_INTERVAL < @@global.replica_net_timeout"
                    + " FROM performance_schema.replication_connection_configuration"))
        .isEqualTo("1");
    assertThat(loop.turn()).isInstanceOf(Decision.Nothing.class);
  }

  @Test
  void aReplicaRefusesWritesEvenOfAdministrators() {
    DataSafety.verify(
        "the replica is read-only",
        () -> assertThat(b.value("SELECT @@global.super_read_only")).isEqualTo("1"));
    DataSafety.verify(
        "the replica refuses writes",
        () ->
            assertThatThrownBy(() -> trio.insert(b, 99))
                .hasRootCauseMessage(
                    "The MySQL server is running with the --super-read-only option so it cannot execute"
                        + " this statement"));
  }

  @Test
  void startsAStoppedReplica() {
    b.run("STOP REPLICA");

    loop.settle();

    assertThat(loop.journal()).contains("start-replication db-1").hasSizeLessThanOrEqualTo(3);
    trio.insert(10);
    trio.awaitRow(b, 10);
  }

  @Test
  void fetchesADamagedRelayLogAgain() throws IOException {
    b.run("STOP REPLICA SQL_THREAD");
    Map<String, String> stopped = b.rows("SHOW REPLICA STATUS").getFirst();
    Path log = MysqlDataLayout.of(b.instance()).relayLogs().resolve(stopped.get("relay_log_file"));
    long end = Files.size(log);
    trio.insert(12);
    await().until(() -> Files.size(log) > end + 100);
    try (var file = new RandomAccessFile(log.toFile(), "rw")) {
      file.seek(end + 20);
      file.writeBytes("damaged");
    }
    b.run("START REPLICA SQL_THREAD");
    await()
        .until(
            () -> "13121".equals(b.rows("SHOW REPLICA STATUS").getFirst().get("last_sql_errno")));

    await().atMost(MysqlUnit.PATIENCE).until(() -> loop.turn() instanceof Decision.Nothing);

    assertThat(loop.journal()).contains("follow db-1");
    trio.awaitRow(b, 12);
  }

  @Test
  void pointsAReplicaBackToTheSource() {
    c.run("STOP REPLICA");
    c.run(
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '%s', SOURCE_PORT = %d, SOURCE_USER = 'replication'"
            .formatted(b.box().address(), b.box().port()));
    c.run("START REPLICA");

    loop.settle();

    assertThat(loop.journal()).contains("follow db-2");
    trio.insert(11);
    trio.awaitRow(c, 11);
  }

  @Test
  void closesAReplicaThatSomebodyMadeWritable() {
    c.run("SET GLOBAL read_only = OFF");

    loop.turn();

    assertThat(loop.journal()).containsExactly("set-read-only db-2");
    DataSafety.verify(
        "the replica is read-only again",
        () -> assertThat(c.value("SELECT @@global.super_read_only")).isEqualTo("1"));
  }

  @Test
  void theSourceComesBackWritableWithEveryAcknowledgedRow() {
    for (int id = 100; id < 150; id++) {
      trio.insert(id);
    }

    a.kill();
    assertThat(loop.turn()).isInstanceOf(Decision.WaitFor.class);
    assertThat(loop.report("db-0").problem())
        .isEqualTo("its state is unknown: the server does not accept connections");
    assertThat(loop.report("db-0").route()).isEmpty();
    a.start();
    DataSafety.verify(
        "a restarted source is read-only",
        () -> assertThat(a.value("SELECT @@global.super_read_only")).isEqualTo("1"));
    loop.settle();

    assertThat(loop.journal()).contains("open-for-writes db-0");
    assertThat(status(a, "Rpl_semi_sync_source_status")).isEqualTo("ON");
    DataSafety.verify(
        "the restarted source has every acknowledged row",
        () ->
            assertThat(a.value("SELECT COUNT(*) FROM shop.orders WHERE id BETWEEN 100 AND 149"))
                .isEqualTo("50"));
    trio.insert(150);
    trio.awaitRow(b, 150);
    trio.awaitRow(c, 150);
  }

  @Test
  void aKilledReplicaCatchesUp() {
    b.kill();
    trio.insert(200);
    b.start();

    loop.settle();

    trio.awaitRow(b, 200);
  }

  @Test
  void aWriteIsAcknowledgedOnlyWhenAReplicaHasIt() throws Exception {
    b.run("STOP REPLICA IO_THREAD");
    c.run("STOP REPLICA IO_THREAD");

    var write = CompletableFuture.runAsync(() -> trio.insert(300));

    DataSafety.verify(
        "the source acknowledges no write that no replica has",
        () ->
            assertThatThrownBy(() -> write.get(2, TimeUnit.SECONDS))
                .isInstanceOf(TimeoutException.class));
    await()
        .untilAsserted(
            () -> assertThat(loop.report("db-0").problem()).startsWith("its commits are blocked"));
    // In a clean shutdown, the server would report the blocked commit as successful.
    assertThat(a.lifecycle().stop(a.instance(), MysqlUnit.PATIENCE).signal())
        .isEqualTo(StopRequest.Signal.KILL);
    loop.turn();
    write.get(20, TimeUnit.SECONDS);
    trio.awaitRow(b, 300);
    assertThat(Long.parseLong(status(a, "Rpl_semi_sync_source_yes_tx"))).isPositive();
    assertThat(status(a, "Rpl_semi_sync_source_no_tx")).isEqualTo("0");
  }

  @Test
  void accountsChangeOnlyWhileReplicasAcknowledgeSoEverybodyCanLogIn() throws Exception {
    b.run("STOP REPLICA IO_THREAD");
    c.run("STOP REPLICA IO_THREAD");

    // The source notices only at its next commit that the replicas have disconnected.
    assertThatThrownBy(this::declareUser)
        .isInstanceOfSatisfying(
            PluginException.class,
            e -> assertThat(e.kind()).isEqualTo(PluginException.Kind.TRANSIENT))
        .hasMessageContaining("would block all logins");
    assertThat(passwordsAgain()).get().asString().contains("would block all logins");
    a.session("root", a.passwords().get("root")).close();

    b.run("START REPLICA IO_THREAD");
    c.run("START REPLICA IO_THREAD");
    assertThat(declareUser()).startsWith("user app@%: ");
    await().until(this::passwordsAgain, Optional::isEmpty);
    b.run("STOP REPLICA IO_THREAD");
    c.run("STOP REPLICA IO_THREAD");
    assertThat(declareUser()).as("nothing to be written").contains("is up to date");
  }

  private String declareUser() {
    return new ApplyUser()
        .run(
            new ApplyUser.Parameters("app", "%", "app", List.of(), null, null),
            new MysqlUnitContext(a) {
              @Override
              public Optional<Password> secret(String key) {
                return Optional.of(Password.of("its password"));
              }
            })
        .message();
  }

  /** Applies the current passwords again, as an agent does after a crash. */
  private Optional<String> passwordsAgain() {
    Accounts present = user -> Optional.ofNullable(a.passwords().get(user)).map(Password::of);
    return a.lifecycle().liveAccounts().orElseThrow().change(a.instance(), present, present);
  }

  private static String status(MysqlUnit unit, String name) {
    return unit.rows("SHOW GLOBAL STATUS LIKE '" + name + "'").getFirst().get("value");
  }

  @Test
  void changesBetweenAsynchronousAndSemiSynchronousWithoutRestart() {
    loop.use(MysqlLoop.spec("rpl_async", trio.units()));
    loop.settle();
    assertThat(status(a, "Rpl_semi_sync_source_status")).isEqualTo("OFF");
    assertThat(status(b, "Rpl_semi_sync_replica_status")).isEqualTo("OFF");
    assertThat(loop.journal().getFirst()).isEqualTo("semi-sync-source db-0");
    loop.journal().clear();

    loop.use(spec);
    loop.settle();

    assertThat(status(a, "Rpl_semi_sync_source_status")).isEqualTo("ON");
    assertThat(status(a, "Rpl_semi_sync_source_clients")).isEqualTo("2");
    assertThat(status(b, "Rpl_semi_sync_replica_status")).isEqualTo("ON");
    assertThat(loop.journal().getLast()).isEqualTo("semi-sync-source db-0");
  }

  @Test
  void anIsolatedReplicaIsStoppedAndNotServed() {
    var replicas =
        spec.replica().stream()
            .map(one ->
                new MysqlReplicationSpec.Replica(
                    one.name(), one.host(), one.port(), one.name().equals("db-2")))
            .toList();
    loop.use(
        new MysqlReplicationSpec(
            spec.mode(), spec.secret(), spec.aesSecret(), spec.source(), replicas, spec.service()));

    loop.settle();

    assertThat(loop.journal()).contains("stop-replication db-2");
    assertThat(loop.report("db-2").route()).isEmpty();
    assertThat(loop.report("db-2").role()).isEqualTo("None");
    trio.insert(400);
    trio.awaitRow(b, 400);
    assertThat(c.rows("SELECT id FROM shop.orders WHERE id = 400")).isEmpty();
  }

  @Test
  void goesOnWithoutAnyMemory() {
    loop.forget();

    loop.settle();

    assertThat(loop.journal()).containsExactly("remember db-0");
    assertThat(loop.memory().source()).contains("db-0");
  }

  /** Returns a spec of the same servers that prefers {@code db-1}. */
  private MysqlReplicationSpec specPreferringDb1() {
    return new MysqlReplicationSpec(
        spec.mode(),
        spec.secret(),
        spec.aesSecret(),
        new MysqlReplicationSpec.Source("db-1", b.box().address(), b.box().port()),
        List.of(
            new MysqlReplicationSpec.Replica("db-0", a.box().address(), a.box().port(), false),
            new MysqlReplicationSpec.Replica("db-2", c.box().address(), c.box().port(), false)),
        spec.service());
  }

  @Test
  void anotherSourceTakesOverUnderWritesAndLosesNone() throws Exception {
    var acknowledged = new AtomicInteger(500);
    var writer =
        CompletableFuture.runAsync(() -> {
          while (true) {
            trio.insert(acknowledged.get() + 1);
            acknowledged.incrementAndGet();
          }
        });
    await().until(() -> acknowledged.get() > 520);
    loop.use(specPreferringDb1());

    loop.settle();

    assertThatThrownBy(() -> writer.get(20, TimeUnit.SECONDS)).isInstanceOf(Exception.class);
    assertThat(loop.memory().source()).contains("db-1");
    assertThat(loop.memory().intent()).isEmpty();
    assertThat(loop.report().nodes())
        .extracting(NodeReport::role)
        .containsExactly("Source", "Replica", "Replica");
    assertThat(loop.report("db-1").route()).contains(Route.READWRITE);
    int rows = acknowledged.get() - 500;
    DataSafety.verify(
        "the new source has every acknowledged row",
        () ->
            assertThat(
                    Integer.parseInt(
                        b.value(
                            "SELECT COUNT(*) FROM shop.orders WHERE id BETWEEN 501 AND "
                                + acknowledged.get())))
                .isEqualTo(rows));
    trio.insert(b, 599);
    trio.awaitRow(a, 599);
    trio.awaitRow(c, 599);
    DataSafety.verify(
        "the old source is read-only",
        () -> assertThat(a.value("SELECT @@global.super_read_only")).isEqualTo("1"));
  }

  /** The commit succeeds without any further decision after the source became writable. */
  @Test
  void theFirstCommitOfANewSourceIsAcknowledged() throws Exception {
    trio.insert(539);
    trio.awaitRow(b, 539);
    trio.awaitRow(c, 539);
    loop.use(specPreferringDb1());
    await()
        .until(() -> {
          loop.turnOrRetry();
          return loop.journal().contains("open-for-writes db-1");
        });

    CompletableFuture.runAsync(() -> trio.insert(b, 540)).get(20, TimeUnit.SECONDS);

    trio.awaitRow(c, 540);
  }

  @Test
  void aSwitchoverThatDoesNotEndIsAbandonedAndWritesAreBack() throws Exception {
    try (var lock = b.admin()) {
      loop.use(specPreferringDb1());
      loop.until(_ -> loop.memory().intent().isPresent());
      lock.run("FLUSH TABLES WITH READ LOCK");
      trio.insert(550);

      loop.settleWaiting("the switchover to db-1 can be retried. The last attempt was abandoned");

      assertThat(loop.journal()).containsSubsequence("set-read-only db-0", "open-for-writes db-0");
      trio.insert(551);
    }
    trio.awaitRow(b, 551);
  }

  @Test
  void transactionsOfItsOwnKeepAReplicaOutUntilTheUserHasDecided() {
    b.run("SET GLOBAL read_only = OFF");
    b.run("CREATE DATABASE errant");
    String own =
        b.value(
            "SELECT GTID_SUBTRACT(@@global.gtid_executed, '%s')"
                .formatted(a.value("SELECT @@global.gtid_executed")));
    b.run("STOP REPLICA");

    Decision.WaitFor wait =
        loop.settleWaiting("db-1 has errant transactions that the source db-0 lacks");

    assertThat(wait.predicate()).contains(own);
    assertThat(loop.journal()).containsExactly("set-read-only db-1");
    assertThat(loop.report("db-1").route()).isEmpty();
    // Follow the message's advice: commit an empty transaction with that GTID on the source.
    try (var session = a.admin()) {
      session.run("SET GTID_NEXT = '" + own + "'");
      session.run("COMMIT");
      session.run("SET GTID_NEXT = 'AUTOMATIC'");
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    loop.settle();
    trio.insert(600);
    trio.awaitRow(b, 600);
  }

  /**
   * With this variable, a replica acknowledges right after a restart, although it may have lost its
   * relay log.
   */
  @Test
  void aPersistedVariableDoesNotMakeAReplicaInSync() {
    c.run("SET PERSIST rpl_semi_sync_replica_enabled = ON");
    c.stop();
    c.start();
    loop.settle();
    c.run("RESET PERSIST rpl_semi_sync_replica_enabled");

    assertThat(loop.journal())
        .containsSubsequence("start-replication db-2", "semi-sync-replica db-2");
  }

  /**
   * The replica received the commits before semi-sync was enabled on it, and no later commit
   * follows. If it has disconnected since, they must not count as errant.
   */
  @ParameterizedTest
  @CsvSource({
    "700, AUTOMATIC, DO 0",
    "701, AUTOMATIC, STOP REPLICA",
    "702, AUTOMATIC:batch_1, STOP REPLICA; RESET REPLICA ALL"
  })
  void aCommitThatReplicasHaveDoesNotWaitForEver(int row, String gtidNext, String afterwards)
      throws Exception {
    for (MysqlUnit replica : List.of(b, c)) {
      replica.run("STOP REPLICA");
      replica.run("SET GLOBAL rpl_semi_sync_replica_enabled = OFF");
    }
    List.of(b, c).forEach(replica -> replica.run("START REPLICA"));
    Future<?> first = startPendingCommit(row, "AUTOMATIC");
    boolean hasTags = !a.value("SELECT @@version").startsWith("8.0.");
    Future<?> second = startPendingCommit(row + 10, hasTags ? gtidNext : "AUTOMATIC");
    for (MysqlUnit replica : List.of(b, c)) {
      Stream.of(afterwards.split(";")).forEach(replica::run);
    }
    assertThat(List.of(first, second)).noneMatch(Future::isDone);
    String earlyReport = loop.report().toString();

    loop.settle();

    first.get(20, TimeUnit.SECONDS);
    second.get(20, TimeUnit.SECONDS);
    assertThat(earlyReport).doesNotContain("errant");
  }

  /** Starts an insert on the source, and waits until both replicas have applied it. */
  private Future<?> startPendingCommit(int row, String gtidNext) {
    var commit =
        new FutureTask<>(() -> {
          try (MysqlSession session = a.admin()) {
            session.run("SET gtid_next = ?", gtidNext);
            session.run("INSERT INTO shop.orders VALUES (?, 'x')", row);
            return row;
          }
        });
    Thread.startVirtualThread(commit);
    List.of(b, c).forEach(replica -> trio.awaitRow(replica, row));
    return commit;
  }
}
