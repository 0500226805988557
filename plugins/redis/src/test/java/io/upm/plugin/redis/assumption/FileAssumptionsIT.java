package io.upm.plugin.redis.assumption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.testkit.DataSafety;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the plugin's assumptions about a server's data files and startup. */
@ParameterizedClass(name = "{0}")
@MethodSource("io.upm.plugin.redis.assumption.RedisContainerFixture#all")
final class FileAssumptionsIT {
  private static final int KEYS = 100;

  private final RedisContainerFixture bench;

  FileAssumptionsIT(RedisContainerFixture bench) {
    this.bench = bench;
  }

  /** redis.conf, appendonly: without a conversion a restart "can lead to data loss". */
  @Test
  void onlyTheFileThatTheLastLineNamesIsRead() throws RedisFailure {
    AskedRedis server = bench.start();
    server.call("SET", "k", "v");
    server.call("SAVE");
    String run = server.info().get("run_id");
    server.stop();

    server.start("--appendonly", "no", "--appendonly", "yes");

    assertThat(server.info().keys()).isZero();
    assertThat(server.info().get("run_id")).as("another process").isNotEqualTo(run);
    assertThat(server.directory().resolve("appendonlydir/appendonly.aof.manifest"))
        .content()
        .contains("appendonly.aof.1.base.rdb seq 1 type b");
  }

  /**
   * rdb.c, rdbPopulateSaveInfo: a snapshot has a replication ID and offset only if the server has,
   * or had, a source. RedisPersistence.hasOnlyLoadedAof detects that from the offset.
   */
  @Test
  void aReplicaOfNobodyThatReadItsAppendOnlyFileHasNoPlaceInAHistory() throws Exception {
    AskedRedis server = bench.start("--appendonly", "yes");
    server.call("SET", "k", "v");
    server.stop();

    server.start("--appendonly", "yes", "--replicaof", "127.0.0.1 1");

    assertThat(server.info().number("slave_repl_offset")).isLessThanOrEqualTo(1);
    server.call("SAVE");
    assertThat(
            Files.readString(server.directory().resolve("dump.rdb"), StandardCharsets.ISO_8859_1))
        .containsAnyOf("redis-ver", "valkey-ver")
        .doesNotContain("repl-id");
  }

  /**
   * server.c, processCommand: a loading server runs commands with the flag "loading", such as INFO.
   */
  @Test
  void aServerThatReadsItsFilesReportsSomeKeysAndAnotherHistory() throws RedisFailure {
    AskedRedis server = bench.start("--rdbcompression", "no");
    for (int at = 0; at < KEYS; at++) {
      server.call("SET", "k" + at, "v".repeat(1000));
    }
    server.call("SAVE");
    String history = server.info().get("master_replid");
    server.stop();

    server.start("--key-load-delay", "50000", "--loading-process-events-interval-bytes", "1024");

    RedisInfo info = server.info();
    assertThat(info.get("loading")).isEqualTo("1");
    assertThat(info.keys()).isLessThan(KEYS);
    assertThat(info.get("master_replid")).isNotEqualTo(history);
    assertThatThrownBy(() -> server.call("GET", "k0")).hasMessageStartingWith("LOADING");
    server.call("CONFIG", "SET", "key-load-delay", "0");
    DataSafety.verify(
        "the restarted server loads every key",
        () -> await().atMost(AskedRedis.PATIENCE).until(() -> server.info().keys() == KEYS));
  }

  /** server.c, sigShutdownHandler: only a second SIGINT forces the exit. */
  @Test
  void aSecondSigtermDoesNotEndTheWaitForALaggingReplica() throws RedisFailure {
    AskedRedis source = bench.start("--shutdown-timeout", "60", "--repl-diskless-sync-delay", "0");
    AskedRedis replica = bench.start("--replicaof", "127.0.0.1 " + source.port());
    await().atMost(AskedRedis.PATIENCE).until(() -> replica.info().is("master_link_status", "up"));
    replica.call("CLIENT", "PAUSE", "60000", "WRITE");
    source.call("SET", "k", "v");
    var terminate = List.of("sh", "-c", "kill \"$0\"", source.info().get("process_id"));
    String timeLeft = "shutdown_in_milliseconds";
    bench.box().exec("0:0", terminate);
    await().atMost(AskedRedis.PATIENCE).until(() -> !source.info().get(timeLeft).isEmpty());

    assertThat(bench.box().exec("0:0", terminate).getExitCode()).isZero();

    long afterSignal = source.info().number(timeLeft);
    await()
        .atMost(AskedRedis.PATIENCE)
        .until(() -> source.info().number(timeLeft) < afterSignal - 1000);
    replica.call("CLIENT", "UNPAUSE");
    DataSafety.verify(
        "the replica gets the source's last write",
        () -> await().atMost(AskedRedis.PATIENCE).until(() -> replica.info().keys() == 1));
  }

  /** aof.c, loadSingleAppendOnlyFile: loading continues after a failed SELECT. */
  @Test
  void keysOfADatabaseThatIsConfiguredAwayLandInAnother() throws RedisFailure {
    AskedRedis server = bench.start("--appendonly", "yes");
    try (RedisSession session = server.session(AskedRedis.PATIENCE)) {
      session.call("SELECT", "5");
      session.call("SET", "k", "of 5");
    }
    server.stop();

    server.start("--appendonly", "yes", "--databases", "2");

    assertThat(server.call("GET", "k")).isEqualTo("of 5");
  }

  /** aof.c, loadSingleAppendOnlyFile: an unknown command option is only logged as an error. */
  @Test
  void aServerStartsWithoutWhatItDoesNotUnderstand() throws Exception {
    AskedRedis server = bench.start("--appendonly", "yes");
    server.call("SET", "k", "v");
    server.stop();
    Path file = server.directory().resolve("appendonlydir/appendonly.aof.1.incr.aof");
    Files.writeString(
        file,
        "*4\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nw\r\n$5\r\nLATER\r\n",
        StandardOpenOption.APPEND);

    server.start("--appendonly", "yes");

    assertThat(server.call("GET", "k")).isEqualTo("v");
  }

  /**
   * aof.c, TEMP_FILE_NAME_PREFIX: writes go to a temporary file until the first rewrite is done.
   */
  @Test
  void theFirstAppendOnlyFileHasAnotherNameUntilItIsComplete() throws RedisFailure {
    AskedRedis server = bench.start();
    Path incomplete = server.directory().resolve("appendonlydir/temp-appendonly.aof.incr");
    server.call("SET", "k", "v");
    server.call("CONFIG", "SET", "rdb-key-save-delay", "60000000");

    server.call("CONFIG", "SET", "appendonly", "yes");

    await().atMost(AskedRedis.PATIENCE).until(() -> incomplete.toFile().exists());
    assertThat(server.info().get("aof_enabled")).isEqualTo("1");
  }
}
