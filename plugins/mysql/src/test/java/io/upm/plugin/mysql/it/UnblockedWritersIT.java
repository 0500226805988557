package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.action.CheckData;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.clone.LocalClone;
import io.upm.plugin.mysql.provision.ApplyDatabase;
import io.upm.spi.action.ActionContext;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs UPM's actions beside a long report. No writer may have to wait for that report. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnblockedWritersIT {
  private final MysqlUnit unit =
      MysqlUnit.running(
          MysqlUnit.Plan.of(new LocalImages("mysql").all().getLast(), MysqlEngine.STANDALONE, 0));
  private final List<String> messages = new CopyOnWriteArrayList<>();
  private final ActionContext context =
      new MysqlUnitContext(unit) {
        @Override
        public void progress(Progress progress) {
          messages.add(progress.message());
        }
      }.withStore(new FolderStore(unit.box()));
  private String report = "";

  @BeforeEach
  void startReport() throws SQLException {
    unit.run("CREATE DATABASE IF NOT EXISTS shop");
    unit.run("CREATE TABLE IF NOT EXISTS shop.orders (id SERIAL PRIMARY KEY)");
    insert();
    report = startQuery("SELECT SLEEP(300) FROM shop.orders LIMIT 1");
  }

  @AfterEach
  void endQueries() {
    unit.rows("SELECT id FROM information_schema.processlist WHERE state = 'User sleep'")
        .forEach(row -> unit.run("KILL QUERY " + row.get("id")));
  }

  @AfterAll
  void stopServer() {
    unit.close();
  }

  @Test
  void aDumpWaitsForTheReportAndNamesIt() throws Exception {
    FutureTask<?> dump = startDump();

    insertUntil(
        () -> messages.stream().anyMatch(message -> message.endsWith("KILL QUERY " + report)));
    // It uses no table, so it is no obstacle.
    startQuery("SELECT SLEEP(300)");
    unit.run("KILL QUERY " + report);

    insertUntil(dump::isDone);
    dump.get();
  }

  @Test
  void aDumpLetsWritersPassWhileAnotherTableIsLocked() throws Exception {
    endQueries();
    unit.run("CREATE TABLE shop.locked (id INT PRIMARY KEY)");
    FutureTask<?> dump;
    try (MysqlSession holder = unit.admin()) {
      holder.run("LOCK TABLES shop.locked WRITE");
      dump = startDump();
      insertUntil(() -> messages.stream().anyMatch(message -> message.contains("shop.locked")));
    }
    insertUntil(dump::isDone);
    dump.get();
  }

  @Test
  void aDumpGivesWayToAReportThatStartsWhileItWaitsForAWriter() throws Exception {
    endQueries();
    unit.run("CREATE TABLE shop.written (id INT PRIMARY KEY)");
    FutureTask<?> dump;
    try (MysqlSession writer = unit.admin()) {
      writer.run("LOCK TABLES shop.written WRITE");
      Callable<Boolean> isLocking =
          () -> writer.rows("SHOW PROCESSLIST").toString().contains("WITH READ LOCK");
      dump = startDump();
      await().atMost(MysqlUnit.PATIENCE).until(isLocking);
      report = startQuery("SELECT SLEEP(300) FROM shop.orders LIMIT 1");
      // The write ends before the lock's timeout.
      Instant end = Instant.now().plusSeconds(1);
      await().until(() -> !isLocking.call() || Instant.now().isAfter(end));
    }

    insertUntil(
        () -> messages.stream().anyMatch(message -> message.endsWith("KILL QUERY " + report)));
    unit.run("KILL QUERY " + report);
    insertUntil(dump::isDone);
    dump.get();
  }

  @Test
  void aDumpFailsIfATableIsDroppedBeforeItIsDumped() {
    endQueries();
    List.of(
            "CREATE DATABASE aa",
            "CREATE TABLE aa.slow (id INT PRIMARY KEY, body LONGBLOB)",
            "INSERT INTO aa.slow WITH RECURSIVE n AS (SELECT 1 AS i UNION ALL SELECT i + 1 FROM n WHERE i < 60) SELECT i, REPEAT('x', 1000000) FROM n",
            "CREATE TABLE shop.late (id INT PRIMARY KEY)")
        .forEach(unit::run);
    FutureTask<?> dump = startDump(/* database= */ null);
    await()
        .atMost(MysqlUnit.PATIENCE)
        .pollInterval(Duration.ofMillis(5))
        .until(() ->
            dump.isDone() || unit.rows("SHOW PROCESSLIST").toString().contains("FROM `slow`"));

    unit.run("DROP TABLE shop.late");

    assertThatThrownBy(dump::get).hasMessageContaining("Table 'shop.late' doesn't exist");
    unit.run("DROP DATABASE aa");
  }

  @Test
  void aCloneAndACheckEndBeforeTheReport() throws Exception {
    FutureTask<?> work =
        start(() -> {
          LocalClone.run(unit.data().resolve("copy"), context, _ -> {});
          return new CheckData().run(new CheckData.Parameters(null), context);
        });

    insertUntil(work::isDone);

    work.get();
    insert();
  }

  @Test
  void aChangeOfADatabaseGivesWay() {
    FutureTask<?> change =
        start(() ->
            new ApplyDatabase()
                .run(
                    new ApplyDatabase.Parameters("shop", new ApplyDatabase.Options("latin1", null)),
                    context));

    insertUntil(change::isDone);

    assertThatThrownBy(change::get).hasMessageContaining("holds a lock");
  }

  private FutureTask<?> startDump() {
    return startDump("shop");
  }

  private FutureTask<?> startDump(@Nullable String database) {
    return start(() ->
        new LogicalBackup(InstantSource.system())
            .run(
                new LogicalBackup.Parameters(
                    "s3://backups/", null, null, "none", null, null, database, null),
                context));
  }

  /** Returns the session's id once the query runs. */
  private String startQuery(String query) throws SQLException {
    MysqlSession session = unit.admin();
    String id = session.value("SELECT CONNECTION_ID()");
    session.within(Duration.ofMinutes(5));
    var unused =
        start(() -> {
          try (session) {
            return session.rows(query);
          }
        });
    await()
        .until(() ->
            unit.value("SELECT state FROM information_schema.processlist WHERE id = " + id)
                .equals("User sleep"));
    return id;
  }

  private static FutureTask<?> start(Callable<?> work) {
    var task = new FutureTask<>(work);
    Thread.startVirtualThread(task);
    return task;
  }

  private void insertUntil(Callable<Boolean> condition) {
    await()
        .atMost(MysqlUnit.PATIENCE)
        .until(() -> {
          insert();
          return condition.call();
        });
  }

  private void insert() throws SQLException {
    try (MysqlSession writer = unit.admin()) {
      writer.run("SET lock_wait_timeout = 8");
      writer.run("INSERT INTO shop.orders () VALUES ()");
    }
  }
}
