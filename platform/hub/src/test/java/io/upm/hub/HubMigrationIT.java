package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.store.SqliteFence;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.flywaydb.core.Flyway;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Moves the data from SQLite to a real MySQL. */
@EnabledIfEnvironmentVariable(named = TestMysql.PROGRAM, matches = ".+")
class HubMigrationIT {
  private Path data;
  private TestStore sqlite;

  @BeforeEach
  void useSqlite(@TempDir Path folder) {
    data = folder;
    sqlite = TestStore.useSqlite(data);
  }

  @Test
  void movesARunningHubWithTheChangeThatIsInProgress() throws InterruptedException {
    try (var old = new HubFixture(data)) {
      HubTestClient admin = old.admin();
      HubTestClient token = HubFixture.token(admin, Map.of("name", "ci"));
      HubFixture.token(token, Map.of("name", "child"));
      String sealed = old.database.secrets().seal("password");
      TestStore mysql = TestStore.useMysql(data);
      var changing = new CompletableFuture<Void>();
      CompletableFuture<String> migration =
          changing.thenApplyAsync(_ -> migrate(mysql, 0), Thread::startVirtualThread);
      old.features.duringChange =
          () -> {
            changing.complete(null);
            await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> migration.isDone() || triggersIn(sqlite) > 0);
          };

      admin.post(InMemoryFeatures.PROJECTS, Map.of("name", "商店🔑")).ok();

      assertThat(migration.join()).contains("is intact", "were moved to MySQL");
      admin.post("/me/tokens", Map.of("name", "late")).problem(Reason.STORE_UNAVAILABLE);
      assertThat(migrate(mysql, 0)).contains("already been moved");
      try (var moved = new HubFixture(data)) {
        HubTestClient same = admin.atPort(moved.hub.port());
        assertThat(same.get("/me/tokens").each("name")).containsExactlyInAnyOrder("ci", "child");
        assertThat(same.get("/audit?filter=action:project.create").each("outcome"))
            .containsExactly("succeeded");
        assertThat(same.get("/audit/verify").ok().path("intact").asBoolean()).isTrue();
        assertThat(moved.database.secrets().open(sealed)).isEqualTo("password");
        token.atPort(moved.hub.port()).post(InMemoryFeatures.PROJECTS, Map.of("name", "a")).ok();
      }
      goesBackByARestore(mysql);
    }
  }

  private void goesBackByARestore(TestStore mysql) throws InterruptedException {
    try (HubDatabase rolledBack = sqlite.open(new ChangeFeed())) {
      HubBackupTest.restore(sqlite, HubBackupTest.backUp(mysql), 0);
      rolledBack.awaitMigration();
    }
    TestStore.useSqlite(data);
    try (var back = new HubFixture(data)) {
      HubTestClient admin = back.anonymous.signIn("admin", HubFixture.PASSWORD);
      assertThat(admin.get("/audit?filter=action:project.create").each("object"))
          .containsExactly("a", "商店🔑");
    }
    assertThat(migrate(mysql, 1)).contains("already has data");
    assertThat(triggersIn(sqlite)).isZero();
  }

  @Test
  void movesAFileWithTheFirstThreeMigrationsAfterAFailureAndAnInterruption() {
    Flyway.configure()
        .dataSource("jdbc:sqlite:" + data.resolve("hub.db"), "", "")
        .locations("classpath:migrations")
        .target("3")
        .load()
        .migrate();
    Jdbi file = Jdbi.create(sqlite::connect);
    file.useHandle(handle ->
        handle.execute(
            "INSERT INTO users VALUES ('1', 'ada', ?, NULL, NULL, 0, 1, NULL)", "x".repeat(300)));
    TestStore mysql = TestStore.useMysql(data);
    var checks = new AtomicInteger();

    try (HubDatabase waiting =
        HubDatabase.open(
            mysql.settings().store(),
            new ChangeFeed(),
            () -> Optional.of("Check " + checks.incrementAndGet()))) {
      assertThat(migrate(mysql, 1)).contains("writable again", "Table users", "display_name");
      file.useHandle(handle -> {
        handle.execute("UPDATE users SET display_name = 'Ada'");
        // A migration that is killed leaves its fence.
        SqliteFence.refuseInserts(handle, "audit_log", "1");
      });
      await().until(() -> checks.get() > 1);
      assertThat(waiting.isMigrated()).isFalse();

      migrate(mysql, 0);

      String name =
          waiting.read(
              handle -> handle.select("SELECT display_name FROM users").mapTo(String.class).one());
      assertThat(name).isEqualTo("Ada");
    }
    assertThat(count(sqlite, "flyway_schema_history")).isEqualTo(3);
  }

  private static String migrate(TestStore mysql, int code) {
    try {
      return HubBackupTest.run(
          mysql, "migrate 60", new byte[0], OutputStream.nullOutputStream(), code);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static int triggersIn(TestStore store) {
    return count(store, "sqlite_schema WHERE type = 'trigger'");
  }

  private static int count(TestStore store, String rows) {
    return Jdbi.create(store::connect)
        .withHandle(
            handle -> handle.select("SELECT COUNT(*) FROM " + rows).mapTo(Integer.class).one());
  }
}
