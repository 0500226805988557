package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.hub.store.StoreKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;

/** A real MySQL server on the loopback address. {@value #PROGRAM} names its {@code mysqld}. */
final class TestMysql implements AutoCloseable {
  static final String PROGRAM = "UPM_MYSQL_SERVER";

  /** Has the certificate, and an initialized data directory that each server copies. */
  private static final Path HOME = createHome();

  /** A replication channel stores at most 32 characters. */
  private static final String ROOT_PASSWORD = StoreKeys.newSecret().substring(0, 32);

  final int port = freePort();

  private final Path folder = HOME.resolve(String.valueOf(port));
  private final Process process;

  TestMysql() {
    run("cp", "-r", "template", folder.toString());
    try {
      Files.delete(folder.resolve("auto.cnf"));
      Path init =
          Files.writeString(
              folder.resolve("init.sql"),
              "SET sql_log_bin = 0;%nALTER USER root@localhost IDENTIFIED BY '%s';%n"
                  .formatted(ROOT_PASSWORD));
      process =
          command(
                  mysqld(
                      folder,
                      "--init-file=" + init,
                      "--bind-address=127.0.0.1",
                      "--port=" + port,
                      "--server-id=" + port,
                      "--socket=" + folder.resolve("socket"),
                      "--mysqlx=OFF",
                      "--gtid-mode=ON",
                      "--enforce-gtid-consistency",
                      "--sync-binlog=0",
                      "--plugin-load-add=semisync_source.so;semisync_replica.so",
                      "--ssl-cert=" + HOME.resolve("ca.crt"),
                      "--ssl-key=" + HOME.resolve("server.key")))
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    await("MySQL, whose log is in " + HOME)
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(() -> query("SELECT 1").equals("1"));
  }

  private static Path createHome() {
    try {
      Path home = Files.createTempDirectory("upm-mysql");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(home)));
      return home;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static {
    createCertificate(HOME.resolve("ca.crt"), HOME.resolve("server.key"));
    run(mysqld(HOME.resolve("template"), "--initialize-insecure"));
  }

  static void createCertificate(Path certificate, Path key) {
    run(
        ("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=test"
                + " -addext subjectAltName=IP:127.0.0.1 -out %s -keyout %s")
            .formatted(certificate, key)
            .split(" ", -1));
  }

  private static String[] mysqld(Path data, String... options) {
    var command =
        new ArrayList<>(
            List.of(
                Objects.requireNonNull(System.getenv(PROGRAM), PROGRAM + " must name a mysqld."),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + data,
                "--performance-schema=OFF",
                "--innodb-flush-method=nosync",
                "--innodb-redo-log-capacity=8M",
                "--innodb-buffer-pool-size=64M"));
    command.addAll(List.of(options));
    return command.toArray(String[]::new);
  }

  private static ProcessBuilder command(String... words) {
    return new ProcessBuilder(words)
        .directory(HOME.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(HOME.resolve("log").toFile()));
  }

  private static void run(String... words) {
    try {
      int code = command(words).start().onExit().join().exitValue();
      assertThat(code).as(Files.readString(HOME.resolve("log"))).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int freePort() {
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates a database and its owner, as UPM does, and returns the hub's variables for them. */
  Map<String, String> createStore(Path files) {
    String name = "hub_" + StoreKeys.digest(StoreKeys.newSecret()).substring(0, 12);
    String password = StoreKeys.newSecret();
    execute(
        "CREATE DATABASE " + name,
        "CREATE USER %s IDENTIFIED BY '%s'".formatted(name, password),
        "GRANT ALL ON %1$s.* TO %1$s".formatted(name));
    try {
      Path own = Files.createDirectories(files.resolve(name));
      return Map.of(
          "UPM_HUB_DATA", files.toString(),
          "UPM_HUB_MYSQL_HOST", "127.0.0.1",
          "UPM_HUB_MYSQL_PORT", String.valueOf(port),
          "UPM_HUB_MYSQL_DATABASE", name,
          "UPM_HUB_MYSQL_USER", name,
          "UPM_HUB_MYSQL_PASSWORD_FILE",
              Files.writeString(own.resolve("password"), password).toString(),
          "UPM_HUB_MYSQL_CA_FILE",
              Files.copy(HOME.resolve("ca.crt"), own.resolve("ca.crt")).toString(),
          "UPM_HUB_KEY_FILE",
              Files.writeString(own.resolve("key"), StoreKeys.newSecret()).toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://127.0.0.1:%d/%s?sslMode=trust&socketTimeout=30000"
            .formatted(port, database),
        "root",
        ROOT_PASSWORD);
  }

  void execute(String... statements) {
    Jdbi.create(() -> connect(""))
        .useHandle(handle -> Stream.of(statements).forEach(handle::execute));
  }

  /** Returns the last column of a query's only row. */
  String query(String sql) {
    return Jdbi.create(() -> connect(""))
        .withHandle(handle ->
            handle
                .select(sql)
                .map((row, _) -> row.getString(row.getMetaData().getColumnCount()))
                .one());
  }

  /** Makes this server a read-only replica, for which every commit of the source waits. */
  void replicateFrom(TestMysql source) {
    execute(
        "SET GLOBAL rpl_semi_sync_replica_enabled = ON, GLOBAL super_read_only = ON",
        ("CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PORT = %d, SOURCE_SSL = 1,"
                + " SOURCE_AUTO_POSITION = 1")
            .formatted(source.port));
    startReplication();
    source.execute(
        "SET GLOBAL rpl_semi_sync_source_timeout = 3600000, GLOBAL rpl_semi_sync_source_enabled = ON");
  }

  void startReplication() {
    execute("START REPLICA USER = 'root' PASSWORD = '%s'".formatted(ROOT_PASSWORD));
  }

  /** Applies all that this replica has received, and makes it writable. */
  void promote() {
    execute("STOP REPLICA IO_THREAD");
    await("the replica's applier")
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            Jdbi.create(() -> connect(""))
                .withHandle(handle -> {
                  String received =
                      handle
                          .select("SHOW REPLICA STATUS")
                          .map((row, _) -> row.getString("Retrieved_Gtid_Set"))
                          .one();
                  return handle
                      .select("SELECT GTID_SUBSET(?, @@gtid_executed)", received)
                      .mapTo(Boolean.class)
                      .one();
                }));
    execute("STOP REPLICA", "SET GLOBAL read_only = OFF");
  }

  /** Kills the server, as a crash of its node does. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  private static void delete(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
