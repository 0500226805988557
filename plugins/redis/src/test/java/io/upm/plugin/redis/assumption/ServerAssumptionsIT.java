package io.upm.plugin.redis.assumption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the plugin's assumptions about a running server. Each test cites the Redis manual or
 * source code.
 */
@ParameterizedClass(name = "{0}")
@MethodSource("io.upm.plugin.redis.assumption.RedisContainerFixture#all")
final class ServerAssumptionsIT {
  private final RedisContainerFixture bench;
  private final AskedRedis server;

  ServerAssumptionsIT(RedisContainerFixture bench) {
    this.bench = bench;
    this.server = bench.shared();
  }

  /** Manual, ACL SETUSER: "the user is created … off, with no permissions". */
  @Test
  void aNewUserIsOffAndMayDoNothing() throws RedisFailure {
    server.call("ACL", "SETUSER", "guest");

    assertThat(server.call("ACL", "LIST")).containsPattern("user guest off [^,]*-@all");
  }

  /** redis.conf, min-replicas-max-lag: "Setting one or the other to 0 disables the feature". */
  @Test
  void aLagOfNothingLetsASourceWriteWithoutReplicas() throws RedisFailure {
    server.call("CONFIG", "SET", "min-replicas-to-write", "1", "min-replicas-max-lag", "3");
    assertThatThrownBy(() -> server.call("SET", "k", "v")).hasMessageStartingWith("NOREPLICAS");

    server.call("CONFIG", "SET", "min-replicas-max-lag", "0");
    assertThat(server.call("SET", "k", "v")).isEqualTo("OK");

    server.call("CONFIG", "SET", "min-replicas-to-write", "0", "min-replicas-max-lag", "10");
  }

  /**
   * replication.c, syncCommand: "Refuse SYNC requests if we are a slave but the link … is not ok".
   */
  @Test
  void aReplicaOfNobodyTakesNoWritesAndGivesNoData() throws RedisFailure {
    server.call("REPLICAOF", "127.0.0.1", "1");

    assertThatThrownBy(() -> server.call("SET", "k", "v")).hasMessageStartingWith("READONLY");
    assertThatThrownBy(() -> server.call("PSYNC", "?", "-1"))
        .hasMessageStartingWith("NOMASTERLINK");
    assertThat(server.info().get("master_link_down_since_seconds")).isEqualTo("-1");

    server.call("REPLICAOF", "NO", "ONE");
  }

  /**
   * Manual, EVAL: after busy-reply-threshold, other clients get BUSY and can only kill the script.
   */
  @Test
  void whileAScriptRunsOthersCanLogInAndEndIt() throws Exception {
    server.call("CONFIG", "SET", "busy-reply-threshold", "20");
    Thread script =
        Thread.ofVirtual()
            .start(() ->
                assertThatThrownBy(() -> server.call("EVAL", "while true do end", "0"))
                    .isInstanceOf(RedisFailure.class));

    await()
        .atMost(AskedRedis.PATIENCE)
        .untilAsserted(
            () -> assertThatThrownBy(() -> server.call("INFO")).hasMessageStartingWith("BUSY "));
    server.call("SCRIPT", "KILL");
    script.join();
  }

  /** Manual, CLIENT PAUSE: with WRITE, only writing clients are blocked, until the timeout. */
  @Test
  void writesCanBeHeldBackWhileReadsGoOn() throws RedisFailure {
    server.call("CLIENT", "PAUSE", "60000", "WRITE");
    server.call("GET", "k");
    try (RedisSession writer = server.session(AskedRedis.PATIENCE)) {
      writer.setTimeout(Duration.ofMillis(100));
      assertThatThrownBy(() -> writer.call("SET", "k", "v")).hasMessage(RedisFailure.TIMED_OUT);
    }

    server.call("CLIENT", "UNPAUSE");
    server.call("CLIENT", "PAUSE", "50", "WRITE");
    assertThat(server.call("SET", "k", "v")).isEqualTo("OK");
  }

  /** Manual, CONFIG SET: "either all … are applied, or none". */
  @Test
  void severalSettingsAreSetTogetherOrNotAtAll() throws RedisFailure {
    assertThatThrownBy(() -> server.call("CONFIG", "SET", "hz", "33", "maxmemory-policy", "none"))
        .isInstanceOf(RedisFailure.class);

    assertThat(server.call("CONFIG", "GET", "hz")).doesNotContain("33");
  }

  /** notify.c, keyspaceEventsFlagsToString: the server returns the flags in its own order. */
  @Test
  void eventsAreReportedOtherwiseThanTheyWereSet() throws RedisFailure {
    server.call("CONFIG", "SET", "notify-keyspace-events", "KEA");

    assertThat(server.call("CONFIG", "GET", "notify-keyspace-events")).contains("AKE");

    server.call("CONFIG", "SET", "notify-keyspace-events", "");
  }

  /** Manual, CLIENT LIST: "laddr: address/port of local address client connected to". */
  @Test
  void aServerSaysAtWhichAddressItWasAsked() throws RedisFailure {
    assertThat(server.call("CLIENT", "INFO"))
        .contains(" laddr=%s:%d ".formatted(bench.box().address(), server.port()));
  }

  /** rdb.c, rdbSaveInfoAuxFields: version and time come before all data. */
  @Test
  void aSnapshotBeginsWithItsServersVersionAndItsSecond() throws Exception {
    server.call("SAVE");

    assertThat(head(server.directory().resolve("dump.rdb")))
        .matches("(?s)(REDIS00|VALKEY08).*")
        .contains(
            RedisImages.edition(bench.box().image()).id()
                + "-ver"
                + (char) RedisEdition.unqualified(server.info().version()).length())
        .contains("ctime\u00c2");
  }

  private static String head(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return new String(in.readNBytes(256), StandardCharsets.ISO_8859_1);
    }
  }

  /** redis-check-rdb.c, redis_check_rdb: the format version is checked first. */
  @Test
  void theCheckProgramReportsWhetherAFormatIsKnown() throws Exception {
    server.call("SAVE");
    String own = head(server.directory().resolve("dump.rdb")).substring(0, 9);

    assertThat(check("REDIS9999")).containsAnyOf("RDB format version", "Wrong signature");
    assertThat(check(own)).contains("Unexpected EOF").doesNotContain("RDB format version");
  }

  private String check(String content) throws IOException {
    Path file = bench.box().root().resolve("run").resolve("trial.rdb");
    Files.writeString(file, content);
    var program =
        new ProcessSpec(
            List.of("redis-check-rdb", file.toString()), Map.of(), file.resolveSibling(""));
    return bench.box().run(program, new byte[0], AskedRedis.PATIENCE).output();
  }

  /** Manual, BGSAVE: SCHEDULE waits for an AOF rewrite, but not for another snapshot. */
  @Test
  void aSnapshotIsRefusedWhileAnotherIsWritten() throws RedisFailure {
    server.call("SET", "k", "v");
    server.call("CONFIG", "SET", "rdb-key-save-delay", "60000000");
    server.call("BGSAVE");

    assertThatThrownBy(() -> server.call("BGSAVE", "SCHEDULE"))
        .hasMessageContaining("already in progress");

    server.call("CONFIG", "SET", "rdb-key-save-delay", "0");
    // FLUSHALL aborts the running snapshot.
    server.call("FLUSHALL");
    await()
        .atMost(AskedRedis.PATIENCE)
        .until(() -> server.info().is("rdb_bgsave_in_progress", "0"));
  }

  /** Manual, MIGRATE: the key is deleted here once the target server has accepted it. */
  @Test
  void aKeyIsGivenToWhoeverTakesIt() throws RedisFailure {
    AskedRedis stranger = bench.start();
    server.call("SET", "given", "1");

    server.call(
        "MIGRATE", bench.box().address(), String.valueOf(stranger.port()), "given", "0", "5000");

    assertThat(server.call("EXISTS", "given")).isEqualTo("0");
    assertThat(stranger.call("GET", "given")).isEqualTo("1");
  }
}
