package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ChangeFeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HubStoreTest extends WithRunningHub {
  @Test
  void onlyTheOwnerCanReadTheFiles() throws IOException {
    assumeFalse(TestStore.in(data).isMysql());
    for (String name : List.of("hub.db", "hub.db-wal", "hub.db-shm")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(name))))
          .isEqualTo("rw-------");
    }
  }

  @Test
  void everyCommitIsDurable(@TempDir Path other) {
    try (var database =
        TestStore.useSqlite(other.resolve("a new folder?")).open(new ChangeFeed())) {
      List<String> values =
          database.read(handle ->
              Stream.of("journal_mode", "synchronous", "foreign_keys")
                  .map(pragma -> handle.select("PRAGMA " + pragma).mapTo(String.class).one())
                  .toList());
      assertThat(values).containsExactly("wal", "2", "1");
    }
  }

  @Test
  void sessionsSurviveARestart() {
    fixture.close();

    try (var restarted = new HubFixture(data)) {
      admin.atPort(restarted.hub.port()).get("/users").ok();
    }
  }

  @Test
  void aFileThatIsNotADatabaseStopsTheStart(@TempDir Path other) throws IOException {
    TestStore.useSqlite(other);
    Files.writeString(other.resolve("hub.db"), "not a database ".repeat(100));

    assertThatThrownBy(() -> new HubFixture(other))
        .hasMessageContaining("can't open or migrate its store");
  }

  @Test
  void aLockedStoreRefusesChangesAndStillReads() throws SQLException {
    try (Connection other = fixture.connect();
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      statement.execute("UPDATE store_state SET commits = commits + 1");
      createProject(admin, "first").problem(Reason.STORE_UNAVAILABLE);
      admin.get("/users").ok();
    }
    createProject(admin, "second").ok();

    assertThat(fixture.features.projects).containsExactly("second");
  }

  @Test
  void whoIsSignedInKeepsReadingForAWhileWithoutTheStore() {
    HubTestClient revoked = fixture.user(admin, "bob");
    revoked.get("/me").ok();
    admin.delete("/users/bob/sessions").ok();
    List<String> tables = List.of("users", "sessions", "tokens", "audit_log", "audit_head");
    tables.forEach(table -> fixture.sql("ALTER TABLE %1$s RENAME TO lost_%1$s".formatted(table)));

    admin.get("/clusters").ok();
    assertThat(admin.get("/session").ok().at("/user/name").asText()).isEqualTo("admin");
    assertThat(anonymous.sendToOrigin("GET", "/readyz", null).status()).isEqualTo(200);
    assertThat(fixture.features.audit.changesOf("local", "shop", "orders", 10)).isEmpty();
    createProject(admin, "shop").problem(Reason.STORE_UNAVAILABLE);
    admin.get("/audit/export").problem(Reason.STORE_UNAVAILABLE);
    login(anonymous, "admin", HubFixture.PASSWORD).problem(Reason.STORE_UNAVAILABLE);
    revoked.get("/clusters").problem(Reason.STORE_UNAVAILABLE);
    fixture.advance(Duration.ofMinutes(15));
    admin.get("/clusters").problem(Reason.STORE_UNAVAILABLE);
    assertThat(fixture.features.projects).isEmpty();

    tables.forEach(table -> fixture.sql("ALTER TABLE lost_%1$s RENAME TO %1$s".formatted(table)));
    createProject(admin, "shop").ok();
  }
}
