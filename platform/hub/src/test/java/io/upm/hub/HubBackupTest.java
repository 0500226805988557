package io.upm.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.api.ApiProblem.Reason;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HubBackupTest extends WithRunningHub {
  /** Runs a command as its Pod does, checks the exit code, and returns the messages. */
  static String run(TestStore store, String command, byte[] input, OutputStream output, int code)
      throws InterruptedException {
    var messages = new ArrayList<String>();
    int actual =
        new HubMaintenance(store.settings().store(), messages::add)
            .run(List.of(command.split(" ", -1)), new ByteArrayInputStream(input), output);
    assertThat(actual).as("%s", messages).isEqualTo(code);
    return String.join("\n", messages);
  }

  static byte[] backUp(TestStore store) throws InterruptedException {
    var backup = new ByteArrayOutputStream();
    assertThat(run(store, "backup", new byte[0], backup, 0)).contains("is intact");
    return backup.toByteArray();
  }

  static String restore(TestStore store, byte[] backup, int code) throws InterruptedException {
    return run(store, "restore", backup, OutputStream.nullOutputStream(), code);
  }

  @Test
  void aRestoreReplacesTheDataAndLocksOutTheRunningHub() throws InterruptedException {
    fixture.user(admin, "bob", "dba");
    byte[] backup = backUp(TestStore.in(data));
    fixture.user(admin, "late");

    restore(TestStore.in(data), backup, 0);

    fixture.hub.awaitRestore();
    assertThat(login(anonymous, "admin", HubFixture.PASSWORD).problem(Reason.STORE_UNAVAILABLE))
        .contains("restored from a backup");
    try (var restarted = new HubFixture(data)) {
      admin.atPort(restarted.hub.port()).get("/users").problem(Reason.UNAUTHENTICATED);
      HubTestClient again = restarted.anonymous.signIn("admin", HubFixture.PASSWORD);
      assertThat(again.get("/users").each("name")).containsExactly("admin", "bob");
      assertThat(again.get("/audit?filter=action:hub.restore").each("outcome"))
          .containsExactly("succeeded");
      assertThat(again.get("/audit/verify").ok().path("intact").asBoolean()).isTrue();
    }
  }

  @Test
  void aRestoreBringsBackNoWithdrawnCredential() throws InterruptedException {
    HubTestClient kept = HubFixture.token(admin, Map.of("name", "kept"));
    HubTestClient revoked = HubFixture.token(fixture.user(admin, "bob"), Map.of("name", "ci"));
    fixture.user(admin, "gone");
    byte[] backup = backUp(TestStore.in(data));
    admin.patch("/users/bob", Map.of("password", "another long password")).ok();
    admin.delete("/users/gone").ok();

    restore(TestStore.in(data), backup, 0);

    fixture.hub.awaitRestore();
    try (var restarted = new HubFixture(data)) {
      int port = restarted.hub.port();
      assertThat(kept.atPort(port).get("/users").each("name")).contains("gone");
      revoked.atPort(port).get("/me").problem(Reason.UNAUTHENTICATED);
      login(restarted.anonymous, "gone", HubFixture.PASSWORD).problem(Reason.UNAUTHENTICATED);
      login(restarted.anonymous, "bob", HubFixture.PASSWORD).problem(Reason.UNAUTHENTICATED);
      login(restarted.anonymous, "bob", "another long password").ok();
    }
  }

  @Test
  void secretsSurviveRestoresIntoOtherInstallations(@TempDir Path second, @TempDir Path damaged)
      throws InterruptedException, IOException {
    String sealed = fixture.database.secrets().seal("password");
    Files.writeString(damaged.resolve("hub.db"), "not a database ".repeat(100));

    restore(TestStore.in(second), backUp(TestStore.in(data)), 0);
    restore(TestStore.useSqlite(damaged), backUp(TestStore.in(second)), 0);

    try (var third = new HubFixture(damaged)) {
      assertThat(third.database.secrets().open(sealed)).isEqualTo("password");
    }
    assertThat(damaged).isDirectoryContaining("glob:**/hub.db.damaged-*");
  }

  @Test
  void aBadFileChangesNothing() throws InterruptedException, IOException {
    byte[] backup = backUp(TestStore.in(data));
    byte[] flipped = backup.clone();
    flipped[flipped.length / 2] ^= 1;
    var emptyFile = new ByteArrayOutputStream();
    new GZIPOutputStream(emptyFile).close();

    for (byte[] bad :
        List.of(
            new byte[0],
            "text".getBytes(UTF_8),
            emptyFile.toByteArray(),
            flipped,
            Arrays.copyOf(backup, backup.length - 9))) {
      assertThat(restore(TestStore.in(data), bad, 1)).contains("Nothing was changed");
    }
    createProject(admin, "shop").ok();
  }

  @Test
  void aBackupOfANewerHubIsRefused(@TempDir Path newer) throws InterruptedException {
    TestStore source = TestStore.useSqlite(newer);
    try (var hub = new HubFixture(newer)) {
      hub.sql(
          "INSERT INTO flyway_schema_history (installed_rank, version, description, type, script,"
              + " installed_by, execution_time, success) VALUES (99, '99', 'new', 'SQL', 'V99', '', 1, 1)");
    }

    assertThat(restore(TestStore.in(data), backUp(source), 1)).contains("another version");
    createProject(admin, "shop").ok();
  }
}
