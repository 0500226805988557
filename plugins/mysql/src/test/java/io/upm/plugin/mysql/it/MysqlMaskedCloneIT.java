package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.PhysicalBackup;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.provision.ApplyUser;
import io.upm.plugin.mysql.provision.Privilege;
import io.upm.spi.Password;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the isolation and the masking of clones on real servers. */
class MysqlMaskedCloneIT {
  private static final String MASK =
      """
      SELECT email FROM people;
      UPDATE people SET email = CONCAT('user', id), story = 'a story';
      DROP TABLE tokens;
      DELIMITER //
      UPDATE notes SET note = 'a note' -- The last statement has no delimiter.
      """;

  private static final String TRIGGERS =
      "SELECT trigger_name, action_order, definer, sql_mode, action_statement, character_set_client FROM information_schema.triggers WHERE event_object_table = 'people' ORDER BY 1";

  /** The FULLTEXT index has the value in lower case, and a histogram in base64. */
  private static final List<String> PLANTED =
      List.of(
          "PLANTED",
          "planted",
          Base64.getEncoder().encodeToString("PLANTE".getBytes(StandardCharsets.US_ASCII)));

  static List<String> images() {
    return new LocalImages("mysql").all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void cloneOfSnapshotKeepsNoPasswordAndNoMaskedValue(String image, @TempDir Path snapshot)
      throws Exception {
    List<Map<String, String>> triggers;
    try (MysqlUnit source = production(image)) {
      triggers = source.rows(TRIGGERS);
      SnapshotVolumes.prepare(source);
      SnapshotVolumes.snapshot(source, snapshot);
    }
    try (MysqlUnit clone = SnapshotVolumes.emptyClone(image)) {
      SnapshotVolumes.provision(snapshot, clone);
      SnapshotVolumes.restore(clone, null, null);
      assertThat(filesWithPlanted(clone))
          .contains("mysql.ibd", "people.ibd", "notes.ibd", "general_log.CSV");
      clone.start();
      assertIsolated(clone);
      clone.kill();

      SnapshotVolumes.provision(snapshot, clone);
      SnapshotVolumes.restore(clone, null, MASK);
      assertMasked(clone);
      assertThat(clone.rows(TRIGGERS)).isEqualTo(triggers);
      assertIsolated(clone);
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void cloneOfBackupIsMaskedToo(String image) throws Exception {
    try (MysqlUnit source = production(image);
        MysqlUnit clone = SnapshotVolumes.emptyClone(image)) {
      var store = new FolderStore(source.box());
      var context =
          new MysqlUnitContext(source) {
            @Override
            public void progress(Progress progress) {
              source.box().own();
            }
          };
      String backup =
          new PhysicalBackup(InstantSource.system())
              .run(
                  new BackupParameters("s3://backups/", null, null, "none", null),
                  context.withStore(store))
              .values()
              .get("backup");
      source.run("XA ROLLBACK 'open', 'branch'");
      String dump =
          new LogicalBackup(InstantSource.system())
              .run(
                  new LogicalBackup.Parameters(
                      "s3://backups/", null, null, "none", null, null, null, null),
                  context)
              .values()
              .get("backup");
      source.kill();

      restore(backup, null, clone, store);
      clone.start();
      assertIsolated(clone);
      assertThat(SnapshotVolumes.prepare(clone)).containsKey("gtidExecuted");
      clone.kill();

      restore(dump, MASK, clone, store);
      assertMasked(clone);
      assertIsolated(clone);
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void failedScriptLeavesNoDataAndShowsNoValue(String image, @TempDir Path snapshot)
      throws Exception {
    try (MysqlUnit source = production(image)) {
      SnapshotVolumes.snapshot(source, snapshot);
    }
    Map<String, String> failures =
        Map.of(
            "DO 1;\nUPDATE people SET id = email;",
                "line 2: error 1366: Incorrect integer value: <redacted>",
            "BEGIN;\nUPDATE notes SET note = '';", "it leaves a transaction open",
            "DO 1; /* UPDATE notes SET note = '';", "The masking script failed",
            "DO 1;\n\\q\nUPDATE notes SET note = '';", "The masking script failed");
    try (MysqlUnit clone = SnapshotVolumes.emptyClone(image)) {
      for (Map.Entry<String, String> failure : failures.entrySet()) {
        SnapshotVolumes.provision(snapshot, clone);
        assertThatThrownBy(() -> SnapshotVolumes.restore(clone, null, failure.getKey()))
            .hasMessageContaining(failure.getValue())
            .hasMessageNotContaining("PLANTED");
        assertThat(clone.lifecycle().isInitialized(clone.instance())).isFalse();
        assertThat(filesWithPlanted(clone)).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void maskingChangesNothingElse(String image, @TempDir Path snapshot) throws Exception {
    List<String> fingerprint;
    try (MysqlUnit source =
        MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0))) {
      MysqlAwkwardDatabase.run("create", source);
      fingerprint = MysqlAwkwardDatabase.run("fingerprint", source);
      SnapshotVolumes.snapshot(source, snapshot);
    }
    try (MysqlUnit clone = SnapshotVolumes.emptyClone(image)) {
      SnapshotVolumes.provision(snapshot, clone);
      SnapshotVolumes.restore(clone, null, "UPDATE history SET parent = parent");
      clone.start();
      assertThat(MysqlAwkwardDatabase.run("fingerprint", clone)).isEqualTo(fingerprint);
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void cloneHasNoFederatedTables(String image, @TempDir Path snapshot) throws Exception {
    try (MysqlUnit source =
        MysqlUnit.running(
            MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0)
                .withParameters(Map.of("federated", "ON")))) {
      source.run("CREATE DATABASE shop");
      source.run(
          "CREATE TABLE shop.remote (n INT) ENGINE = FEDERATED CONNECTION = 'mysql://u:secret@other.invalid/shop/t'");
      SnapshotVolumes.snapshot(source, snapshot);
    }
    try (MysqlUnit clone = SnapshotVolumes.emptyClone(image)) {
      SnapshotVolumes.provision(snapshot, clone);
      SnapshotVolumes.restore(clone, null, null);
      clone.start();
      assertThat(clone.rows("SHOW TABLES FROM shop")).isEmpty();
    }
  }

  private static MysqlUnit production(String image) throws IOException {
    MysqlUnit unit = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0));
    try {
      MysqlAwkwardDatabase.runText(
          Files.readAllBytes(Path.of("src/test/resources/masking/create.sql")), unit);
      return unit;
    } catch (IOException | RuntimeException | AssertionError e) {
      unit.close();
      throw e;
    }
  }

  private static void restore(
      String backup, @Nullable String mask, MysqlUnit clone, FolderStore store) throws IOException {
    Directories.deleteAll(clone.data(), "");
    clone.configure();
    new MysqlRestore(InstantSource.system())
        .run(
            new MysqlRestore.Parameters(backup, null, null, null, null, null, null, null, mask),
            new MysqlUnitContext(clone).withStore(store.accessedFrom(clone.box())));
  }

  /** Starts the server. */
  private static void assertMasked(MysqlUnit clone) throws IOException {
    assertThat(filesWithPlanted(clone)).isEmpty();
    clone.start();
    assertThat(clone.value("SELECT GROUP_CONCAT(email, ' ', story ORDER BY id) FROM shop.people"))
        .isEqualTo("user1 a story,user2 a story");
    assertThat(clone.value("SELECT weight * 1e0 = 1234567 FROM shop.people WHERE id = 1"))
        .isEqualTo("1");
    assertThat(clone.value("SELECT email FROM shop.visits")).isEqualTo("user1");
    assertThat(clone.value("SELECT GROUP_CONCAT(note) FROM shop.notes")).isEqualTo("a note");
    assertThat(clone.rows("SELECT * FROM shop.audit")).isEmpty();
  }

  private static void assertIsolated(MysqlUnit clone) throws SQLException {
    Map<String, String> oldLogins =
        Map.of(
            "first of production",
            "app",
            "second of production",
            "app",
            "",
            "passwordless",
            "previous admin",
            "root",
            "admin secret",
            "root",
            "repl secret",
            "replication");
    oldLogins.forEach((password, user) ->
        assertThatThrownBy(() -> clone.session(user, password).close())
            .as(user)
            .isInstanceOfSatisfying(
                SQLException.class, e -> assertThat(MysqlFailure.isAccessDenied(e)).isTrue()));
    assertThat(clone.rows("SELECT * FROM shop.emails")).hasSize(2);
    assertThat(clone.value("SELECT @@event_scheduler")).isEqualTo("DISABLED");
    assertThat(clone.rows("SHOW REPLICA STATUS")).isEmpty();
    assertThat(clone.value("SELECT CONCAT(username, password) FROM mysql.servers")).isEmpty();
    assertThat(clone.rows("SELECT user FROM mysql.user WHERE user LIKE 'upm%'")).isEmpty();

    var context =
        new MysqlUnitContext(clone) {
          @Override
          public Optional<Password> secret(String key) {
            return Optional.of(Password.of("of the clone"));
          }
        };
    var grants = List.of(new ApplyUser.Grant("shop", List.of(Privilege.values())));
    assertThat(
            new ApplyUser()
                .run(new ApplyUser.Parameters("app", "%", "key", grants, null, null), context)
                .values())
        .doesNotContainKey(ProvisionDescriptor.FORMER_KEPT);
    try (MysqlSession session = clone.session("app", "of the clone")) {
      assertThat(session.rows("SELECT * FROM shop.emails")).hasSize(2);
    }
    assertThatThrownBy(() -> clone.session("app", "second of production").close())
        .isInstanceOf(SQLException.class);
  }

  /** Returns the names of those on the data volume. */
  private static List<String> filesWithPlanted(MysqlUnit unit) throws IOException {
    var command =
        new ArrayList<>(List.of("grep", "--recursive", "--files-with-matches", "--fixed-strings"));
    PLANTED.forEach(value -> command.add("--regexp=" + value));
    command.add(unit.data().toString());
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("LC_ALL", "C");
    try (BufferedReader found = builder.start().inputReader()) {
      return found.lines().map(file -> file.substring(file.lastIndexOf('/') + 1)).toList();
    }
  }
}
