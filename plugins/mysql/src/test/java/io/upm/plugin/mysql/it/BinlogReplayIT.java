package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.PhysicalBackup;
import io.upm.plugin.mysql.backup.pitr.BinlogBackup;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the replay of archived binary logs by the applier of the oldest release series, and of each
 * with upm.long.
 */
@Tag("side-by-side")
@ParameterizedClass(name = "{0}")
@MethodSource("images")
class BinlogReplayIT {
  private static final BackupParameters BUCKET =
      new BackupParameters("s3://backups/", null, null, "none", "AES256");

  private final String image;
  private final List<Long> replayProgress = new ArrayList<>();
  private int reportsUntilCancelled = Integer.MAX_VALUE;
  private MysqlUnit unit;
  private FolderStore store;
  private String fullBackup;

  BinlogReplayIT(String image) {
    this.image = image;
  }

  static List<String> images() {
    return new LocalImages("mysql").oldestUnlessLong();
  }

  @BeforeEach
  void startServer() throws SQLException {
    start(MysqlEngine.STANDALONE);
    createTable();
  }

  @AfterEach
  void stopServer() {
    unit.close();
  }

  /** An import's channel writes to a schema that is read-only for clients until the cutover. */
  @Test
  void replaysWritesToAReadOnlySchema() throws Exception {
    backUp();
    run("ALTER DATABASE shop READ ONLY = 1");
    run("SET sql_log_bin = 0", "ALTER DATABASE shop READ ONLY = 0");
    run(insert(1), "CREATE EVENT shop.e ON SCHEDULE EVERY 1 DAY DO DO 1");

    restore(archive());

    verifyRows("1");
    assertThat(unit.value("SELECT status FROM information_schema.events")).isEqualTo("ENABLED");
    assertThatThrownBy(() -> run(insert(2))).hasMessageContaining("read only mode");
  }

  @Test
  void replaysAnAccountWhosePluginIsDisabledByNow() throws Exception {
    assumeTrue(image.contains(":8.4."), "only MySQL 8.4 can disable mysql_native_password");
    restartWith(Map.of("mysql_native_password", "true"));
    backUp();
    run(
        "CREATE USER legacy IDENTIFIED WITH mysql_native_password BY 'old'",
        "ALTER USER legacy IDENTIFIED WITH caching_sha2_password BY 'new'",
        insert(1));
    restartWith(Map.of("mysql_native_password", "false"));

    restore(archive());

    verifyRows("1");
  }

  private void restartWith(Map<String, String> parameters) {
    var _ = unit.reconfigure(parameters);
    unit.stop();
    unit.start();
  }

  @Test
  void skipsADatabaseThatWasDroppedBeforeTheFullBackup() throws Exception {
    run("CREATE DATABASE scratch", "USE scratch", "CREATE TABLE t (n INT)", "DROP SCHEMA scratch");
    backUp();
    run(insert(1));

    restore(archive());

    verifyRows("1");
  }

  @Test
  void doesNotRunACompletedEventAgain() throws Exception {
    String create =
        "CREATE EVENT shop.%s ON SCHEDULE AT NOW() + INTERVAL %s ON COMPLETION PRESERVE DO %s";
    backUp();
    run("SET time_zone = '-08:00'", create.formatted("later", "1 HOUR", "DO 1"));
    run("SET time_zone = '+08:00'", create.formatted("once", "3 SECOND", insert(1)));
    await("the event's row").until(() -> !unit.rows("SELECT n FROM shop.t").isEmpty());

    restore(archive());

    assertThat(
            unit.rows(
                "SELECT event_name, status FROM information_schema.events WHERE last_executed IS NULL"))
        .containsExactlyInAnyOrder(
            Map.of("event_name", "once", "status", "DISABLED"),
            Map.of("event_name", "later", "status", "ENABLED"));
    verifyRows("1");
  }

  @Test
  void keepsTheDefinersAndStatesOfEvents() throws Exception {
    String create = "CREATE EVENT shop.%s ON SCHEDULE EVERY 1 DAY %s DO DO 1";
    run(
        create.formatted("tick", "ENABLE"),
        create.formatted("stopped", "ENABLE"),
        create.formatted("idle", "DISABLE"),
        create.formatted("resumed", "DISABLE"));
    backUp();
    run(
        "USE shop",
        "SET binlog_transaction_compression = ON",
        "ALTER EVENT tick ON SCHEDULE EVERY 1 SECOND DO DELETE FROM shop.t",
        "ALTER EVENT STOPPED DISABLE",
        "ALTER EVENT idle RENAME TO `müde` COMMENT 'ENABLE'",
        "ALTER EVENT resumed ENABLE");
    // The statements for so many events exceed the output that an agent keeps of one client.
    for (int n = 0; n < 130; n++) {
      run(create.formatted("e" + n, n % 2 == 0 ? "" : "DISABLE"));
    }
    String events =
        "SELECT event_name, definer, status, sql_mode FROM information_schema.events ORDER BY 1";
    List<Map<String, String>> original = unit.rows(events);

    restore(archive());

    assertThat(unit.rows(events)).containsExactlyElementsOf(original);
    run(insert(1));
    await("a run of the event").until(() -> unit.rows("SELECT n FROM shop.t").isEmpty());
  }

  @Test
  void replaysLogsOfTwoServersWithEqualIdsAndATornTransaction() throws Exception {
    backUp();
    useServerIdOfOptionFile();
    run("SET binlog_transaction_compression = ON", insert(1));
    run("XA START 'x'", insert(2), "XA END 'x'", "XA PREPARE 'x'");
    run("SET GLOBAL binlog_checksum = NONE", "XA COMMIT 'x'");
    // The restored server has a new UUID, and reuses the names of the log files.
    restore(archive());
    useServerIdOfOptionFile();
    run("INSERT INTO shop.t VALUES (3, REPEAT('x', 17000000))");
    commitAfterTornAttempt(insert(4));
    String target = unit.value("SELECT CONCAT(@@server_uuid, ':2')");
    run("DROP TABLE shop.t");
    archive();
    replayProgress.clear();

    restore(target);

    verifyRows("1,2,3,4");
    assertThat(replayProgress).hasSizeGreaterThan(4).isSorted();
    assertThat(unit.rows("SHOW REPLICA STATUS")).isEmpty();
    assertThat(unit.rows("XA RECOVER")).isEmpty();
  }

  @Test
  void keepsTheDataIfATransactionFailsOrTheRestoreIsCancelled() throws Exception {
    backUp();
    run("SET sql_log_bin = 0", "CREATE USER unlogged");
    run("ALTER USER unlogged IDENTIFIED BY 'secret'");
    String failing = archive();
    assertThatThrownBy(() -> restore(failing))
        .hasMessageContainingAll("binlog.0", "error 1396", "Operation ALTER USER failed")
        .hasMessageNotContaining("IDENTIFIED");

    unit.start();
    backUp();
    // Only the private server sleeps.
    run(
        "SET binlog_format = STATEMENT",
        "INSERT INTO shop.t VALUES (1, SLEEP(600 * @@skip_networking))");
    String slow = archive();
    reportsUntilCancelled = replayProgress.size() + 4;
    assertThatThrownBy(() -> restore(slow)).hasMessageContaining("cancelled");

    await("the end of the private server").until(() -> !unit.box().isRunning());
    assertThat(downloadedLogs()).isEmpty();
    unit.start();
    verifyRows("1");
  }

  @Test
  void replaysAReplicasLogsIntoItsBackup() throws Exception {
    try (MysqlUnit source = unit) {
      start(MysqlEngine.SEMI_SYNC);
      run(
          "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '%s', SOURCE_PORT = %d, SOURCE_AUTO_POSITION = 1, SOURCE_SSL = 1"
              .formatted(source.box().address(), source.box().port()),
          "START REPLICA USER = 'root' PASSWORD = '%s'".formatted(source.passwords().get("root")));
      replicate(source, insert(1));
      backUp();
      replicate(source, insert(2));
    }

    restore(archive());

    verifyRows("1,2");
    assertThat(unit.rows("SHOW REPLICA STATUS")).isEmpty();
  }

  /** MySQL 8.0 logs each change of a group's members as a transaction. */
  @Test
  void replaysAGroupsLogs() throws Exception {
    unit.close();
    start(MysqlEngine.GROUP_REPLICATION);
    run("SET GLOBAL super_read_only = OFF");
    createTable();
    backUp();
    run("SET GLOBAL group_replication_bootstrap_group = ON", "START GROUP_REPLICATION");
    await("a primary").until(() -> unit.value("SELECT @@super_read_only").equals("0"));
    run(insert(1));

    restore(archive());

    verifyRows("1");
  }

  private void start(String mode) {
    int memoryMiB = mode.equals(MysqlEngine.GROUP_REPLICATION) ? 1536 : 512;
    unit = MysqlUnit.running(MysqlUnit.Plan.of(image, mode, 0).withMemory(memoryMiB));
    store = new FolderStore(unit.box());
  }

  private void createTable() throws SQLException {
    run("CREATE DATABASE shop", "CREATE TABLE shop.t (n INT PRIMARY KEY, filler LONGTEXT)");
  }

  private void replicate(MysqlUnit source, String statement) {
    source.run(statement);
    String executed = "SELECT @@GLOBAL.gtid_executed";
    await("the replica").until(() -> unit.value(executed).equals(source.value(executed)));
  }

  /** The private server has this id too. */
  private void useServerIdOfOptionFile() throws IOException, SQLException {
    String options = Files.readString(MysqlDataLayout.of(unit.instance()).options());
    run(
        "SET GLOBAL "
            + options
                .lines()
                .filter(line -> line.startsWith("server_id"))
                .findFirst()
                .orElseThrow());
  }

  /** Ends the current file with a transaction that lacks its commit, and repeats it in the next. */
  private void commitAfterTornAttempt(String statement) throws IOException, SQLException {
    Path torn = currentLog();
    byte[] complete = Files.readAllBytes(torn);
    run("FLUSH BINARY LOGS");
    Path next = currentLog();
    int start = Math.toIntExact(Files.size(next));
    run(statement);
    int commit =
        Integer.parseInt(
            unit.rows("SHOW BINLOG EVENTS IN '%s'".formatted(next.getFileName()))
                .getLast()
                .get("pos"));
    Files.write(torn, complete);
    Files.write(
        torn,
        Arrays.copyOfRange(Files.readAllBytes(next), start, commit),
        StandardOpenOption.APPEND);
  }

  private Path currentLog() {
    String name = unit.rows("SHOW BINARY LOGS").getLast().get("log_name");
    return MysqlDataLayout.of(unit.instance()).binaryLogs().resolve(name);
  }

  /** Returns the relay logs in the staging directory, without the applier's own empty ones. */
  private List<File> downloadedLogs() {
    return Stream.of(unit.data().toFile().listFiles((_, name) -> name.startsWith(".restore-")))
        .flatMap(directory -> Stream.of(directory.listFiles()))
        .filter(file -> file.getName().matches("relay-.*\\.\\d+") && file.length() > 300)
        .toList();
  }

  private static String insert(int n) {
    return "INSERT INTO shop.t VALUES (%d, '')".formatted(n);
  }

  private void run(String... statements) throws SQLException {
    try (MysqlSession session = unit.admin()) {
      for (String statement : statements) {
        session.run(statement);
      }
    }
  }

  private void verifyRows(String expected) {
    DataSafety.verify(
        "the server has exactly the expected rows",
        () ->
            assertThat(unit.value("SELECT GROUP_CONCAT(n ORDER BY n) FROM shop.t"))
                .isEqualTo(expected));
  }

  private void backUp() {
    fullBackup =
        new PhysicalBackup(InstantSource.system()).run(BUCKET, context()).values().get("backup");
  }

  /** Returns the end of the recovery window. */
  private String archive() {
    return new BinlogBackup(InstantSource.system())
        .run(BUCKET, context())
        .values()
        .get("recoverableUntil");
  }

  private void restore(String until) {
    unit.stop();
    new MysqlRestore(InstantSource.system())
        .run(new MysqlRestore.Parameters(fullBackup, null, null, "true", until), context());
    unit.lifecycle().initialize(unit.instance());
    unit.start();
  }

  private ActionContext context() {
    return new MysqlUnitContext(unit) {
      @Override
      public void progress(Progress progress) {
        // The server clones into a directory that the test created as root.
        unit.box().own();
        if (progress.message().equals("replaying binary logs")) {
          replayProgress.add(progress.done());
          assertThat(downloadedLogs()).hasSizeLessThan(2);
        }
      }

      @Override
      public Optional<Password> secret(String key) {
        return key.equals("encryptionKey")
            ? Optional.of(Password.of(BackupContext.KEY))
            : super.secret(key);
      }

      @Override
      public boolean cancelled() {
        return replayProgress.size() >= reportsUntilCancelled;
      }
    }.withStore(store);
  }
}
