package io.upm.plugin.redis.it;

import static io.upm.plugin.redis.it.ForeignServer.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.importing.RedisFileImport;
import io.upm.spi.action.ActionResult;
import io.upm.spi.capability.ImportParameters;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.TestCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports real servers while a client writes to them, and their RDB files. */
class RedisImportIT {
  private static final int SOURCE_TLS_PORT = 6391;
  private static final String DOCUMENTED_RULES =
      "~* +@read +@connection +@transaction +info +psync +replconf +function|list +config|get +config|set";

  private static String newestRedis() {
    return RedisImages.REDIS.all().getLast();
  }

  @Test
  void survivesRestartsAndAFailoverOfThreeUnitsWithTls(@TempDir Path folder) throws Exception {
    TestCertificate certificate = TestCertificate.make(folder);
    try (var source = new ForeignServer(ForeignServer.box(newestRedis()));
        var set =
            new ImportingSet(
                newestRedis(), RedisEngine.REPLICATION_MODE, 3, unit -> write(certificate, unit));
        var writer = new Writer(source)) {
      source.call("HPEXPIREAT", "hash", ForeignServer.EXPIRY, "FIELDS", "1", "field1");
      ImportParameters parameters = source.parameters("a1", "");
      String users = set.source().call("ACL", "LIST");
      assertThat(set.run("check", parameters, SECRET).values()).containsEntry("blockers", "");
      assertThat(source.call("INFO", "stats")).contains("sync_full:0");

      set.run("start", parameters, SECRET);
      assertFollows(set, parameters, SECRET);
      source.call("FUNCTION", "FLUSH");
      source.call("FUNCTION", "LOAD", ForeignServer.library("shop"));
      source.call("CLIENT", "KILL", "TYPE", "replica");
      assertThat(set.run("compare", parameters, SECRET).message()).contains("match in all");
      assertThat(source.call("INFO", "stats")).contains("sync_full:1", "sync_partial_ok:1");

      RedisUnit first = set.source();
      first.crash();
      set.until(() -> !set.source().equals(first));
      first.restart();
      set.settle();
      assertNoUnitAcceptsWrites(set);
      set.restartAgent(set.source());
      set.settle();
      assertThat(set.source().probe().facts().get("advice.import")).contains("upm import db");
      assertFollows(set, parameters, SECRET);

      cutOver(set, parameters, SECRET, source, writer);
      assertThat(set.source().call("ACL", "LIST")).isEqualTo(users);
      assertThat(set.source().call("HPEXPIRETIME", "hash", "FIELDS", "1", "field1"))
          .contains(ForeignServer.EXPIRY);
      set.source().call("SET", "after", "1");
      set.run("abort", parameters, SECRET);
      assertThat(set.source().call("GET", "after")).isEqualTo("1");
      assertThatThrownBy(() -> source.call("SET", "late", "1")).hasMessageContaining("NOREPLICAS");
    }
  }

  @Test
  void releasesTheSentinelsWhileValkeyIsImportedOverTls(@TempDir Path folder) throws Exception {
    String image = RedisImages.VALKEY.all().getLast();
    EngineBox box = ForeignServer.box(image);
    Path files = box.root().resolve("tls");
    List<String> names = List.of("ip:" + box.address());
    TestCertificate.makeFor(folder, names).write(files);
    try (var source =
            new ForeignServer(
                box,
                ("--tls-port %d --tls-auth-clients no --tls-cert-file %2$s/tls.crt --tls-key-file %2$s/tls.key")
                    .formatted(SOURCE_TLS_PORT, files)
                    .split(" "));
        var set = new ImportingSet(image, RedisEngine.SENTINEL_MODE, 3, _ -> {});
        var writer = new Writer(source)) {
      source.call("ACL", "SETUSER", "mover", "on", ">" + ForeignServer.PASSWORD);
      source.call(("ACL SETUSER mover " + DOCUMENTED_RULES).split(" "));
      ImportParameters parameters = source.parameters("b2", "mover", SOURCE_TLS_PORT, null);
      var withoutCa = Map.of("password", ForeignServer.PASSWORD, "scheme", "rediss");
      assertThatThrownBy(() -> set.run("check", parameters, withoutCa))
          .hasMessageContaining("--ca-file");
      var ofOlderTool = Map.of("password", ForeignServer.PASSWORD, "scheme", "rediss", "id", "b2");
      assertThat(set.run("check", parameters, ofOlderTool).values()).containsEntry("blockers", "");
      Path other = Files.createDirectory(folder.resolve("other"));
      TestCertificate.makeFor(other, names).write(other);
      assertThatThrownBy(() -> set.run("check", parameters, secretWithCa(other)))
          .hasMessageContaining("--ca-file");
      Map<String, String> secret = secretWithCa(files);
      assertThatThrownBy(() -> set.run("check", parameters, SECRET)).hasMessageContaining("--tls");

      set.run("start", parameters, secret);
      assertFollows(set, parameters, secret);
      assertThat(set.units()).allMatch(unit -> unit.sentinel("SENTINEL", "MASTERS").equals("[]"));
      set.loop().relieve("db-0");
      set.settle();
      assertThat(set.source()).isNotSameAs(set.units().getFirst());
      assertFollows(set, parameters, secret);

      cutOver(set, parameters, secret, source, writer);
      assertThat(set.units())
          .allMatch(
              unit -> unit.sentinel("SENTINEL", "MASTERS").contains(set.source().box().address()));
    }
  }

  @Test
  void importsAnOldServerWithoutConfigIntoAStandaloneUnit() throws Exception {
    String oldest = RedisImages.REDIS.all().getFirst();
    try (var source =
            new ForeignServer(
                ForeignServer.box(oldest),
                "--rename-command CONFIG hidden --repl-diskless-sync no --databases 32"
                    .split(" "));
        var set = new ImportingSet(newestRedis(), RedisEngine.STANDALONE, 1, _ -> {})) {
      RedisUnit unit = set.source();
      source.call("ACL", "SETUSER", "mover", "on", ">" + ForeignServer.PASSWORD, "~*", "+@all");
      source.call("ACL", "SETUSER", "mover", "-psync");
      ImportParameters parameters = source.parameters("c3", "mover");
      assertThat(blockers(set, parameters)).contains("PSYNC", "--file").hasLineCount(1);
      assertThatThrownBy(
              () -> set.run("check", parameters, Map.of("password", "wrong", "scheme", "redis")))
          .hasMessageContaining("WRONGPASS");
      source.call("ACL", "SETUSER", "mover", "+psync");
      unit.call("SET", "own", "1");
      assertThatThrownBy(() -> set.run("start", parameters, SECRET)).hasMessageContaining("1 keys");
      assertThat(unit.call("GETDEL", "own")).isEqualTo("1");

      set.run("start", parameters, SECRET);
      assertFollows(set, parameters, SECRET);
      assertFindsDifferences(set, parameters);
      source.call("EVAL", "redis.call('SELECT', 20) redis.call('SET', 'far', 1)", "0");
      set.until(() -> unit.probe().facts().containsKey("advice.import"));
      assertThat(set.run("status", parameters, SECRET).message()).contains("database 20");
      assertThat(set.run("status", parameters, SECRET).message()).contains("at least 21");
      set.run("abort", parameters, SECRET);
      assertThat(unit.call("INFO")).contains("role:master", "number_of_libraries:0");
      assertThat(unit.call("DBSIZE")).isEqualTo("0");

      source.call("EVAL", "redis.call('SELECT', 20) redis.call('DEL', 'far')", "0");
      try (var writer = new Writer(source)) {
        set.run("start", parameters, SECRET);
        assertFollows(set, parameters, SECRET);
        unit.kill();
        unit.start();
        assertNoUnitAcceptsWrites(set);
        set.until(() -> unit.probe().facts().containsKey("advice.import"));
        assertThat(set.run("status", parameters, SECRET).values())
            .containsEntry("state", "stalled");
        assertFollows(set, parameters, SECRET);
        cutOver(set, parameters, SECRET, source, writer);
      }
      unit.kill();
      unit.start();
      assertHasTheData(unit);
      assertThat(unit.call("SET", "after", "1")).isEqualTo("OK");
    }
  }

  @Test
  void leavesTheSourceWritableUntilItIsProvenToRefuseWrites() throws Exception {
    try (var source =
            new ForeignServer(
                ForeignServer.box(newestRedis()),
                "--rename-command CONFIG hidden --replica-read-only no".split(" "));
        var set = new ImportingSet(newestRedis(), RedisEngine.STANDALONE, 1, _ -> {})) {
      ImportParameters parameters = source.parameters("e5", "");
      set.run("start", parameters, SECRET);
      assertFollows(set, parameters, SECRET);

      assertThatThrownBy(() -> set.run("cutover", parameters, SECRET))
          .hasMessageContaining("did not become read-only");
      assertThat(source.call("ROLE")).startsWith("[master");
      assertNoUnitAcceptsWrites(set);

      source.call("ACL", "SETUSER", "default", "-replicaof");
      try (var writer = new Writer(source)) {
        set.until(
            () -> "following".equals(set.run("status", parameters, SECRET).values().get("state")));
        assertThatThrownBy(() -> set.run("cutover", parameters, SECRET))
            .hasMessageContaining("min-replicas-to-write 999");
        assertNoUnitAcceptsWrites(set);
        source.call("hidden", "SET", "min-replicas-to-write", "999");
        cutOver(set, parameters, SECRET, source, writer);
      }
    }
  }

  /** Valkey sends such a hash only to a replica that has announced a version which can read it. */
  @Test
  void importsHashFieldsWithExpiryTimesFromValkey() throws Exception {
    String image = RedisImages.VALKEY.all().getLast();
    try (var source = new ForeignServer(ForeignServer.box(image));
        var set = new ImportingSet(image, RedisEngine.STANDALONE, 1, _ -> {})) {
      source.call("HPEXPIREAT", "hash", ForeignServer.EXPIRY, "FIELDS", "1", "field1");
      ImportParameters parameters = source.parameters("i9", "");

      set.run("start", parameters, SECRET);
      assertFollows(set, parameters, SECRET);
      source.call("HSETEX", "hash", "PXAT", ForeignServer.EXPIRY, "FIELDS", "1", "field2", "2");
      set.run("cutover", parameters, SECRET);

      assertThat(set.source().call("HPEXPIRETIME", "hash", "FIELDS", "2", "field1", "field2"))
          .isEqualTo("[%1$s, %1$s]".formatted(ForeignServer.EXPIRY));
    }
  }

  @Test
  void doesNotKeepASourceWritableThatHasLostItsReplica() throws Exception {
    EngineBox sourceBox = ForeignServer.box(newestRedis());
    EngineBox replicaBox = ForeignServer.box(newestRedis());
    try (var source = new ForeignServer(sourceBox);
        var replica = new ForeignServer(replicaBox, "--masterauth", ForeignServer.PASSWORD);
        var set = new ImportingSet(newestRedis(), RedisEngine.STANDALONE, 1, _ -> {})) {
      replica.call("REPLICAOF", sourceBox.address(), String.valueOf(sourceBox.port()));
      source.call("CONFIG", "SET", "min-replicas-to-write", "1", "min-replicas-max-lag", "3");
      set.until(() -> acceptsWrites(source));
      source.call("ACL", "SETUSER", "mover", "on", ">" + ForeignServer.PASSWORD);
      source.call(("ACL SETUSER mover " + DOCUMENTED_RULES).split(" "));
      ImportParameters parameters = source.parameters("j0", "mover");
      set.run("start", parameters, SECRET);
      assertFollows(set, parameters, SECRET);

      replicaBox.signal("STOP");
      await("the source refuses writes")
          .atMost(Duration.ofSeconds(15))
          .during(Duration.ofSeconds(4))
          .until(() -> !acceptsWrites(source));
      assertThat(set.run("status", parameters, SECRET).message()).contains("min-replicas-to-write");

      replicaBox.signal("CONT");
      set.until(() -> acceptsWrites(source));
      set.until(
          () -> "following".equals(set.run("status", parameters, SECRET).values().get("state")));
      source.call("ACL", "SETUSER", "mover", "-config");
      assertThat(blockers(set, parameters)).contains("min-replicas-to-write", "+config|get");
      source.call("ACL", "SETUSER", "mover", "+config");
      assertThat(set.run("cutover", parameters, SECRET).values())
          .containsEntry("unfence", "CONFIG SET min-replicas-to-write 1");
      assertThat(set.source().call("GET", "writes")).isEqualTo(source.call("GET", "writes"));
      assertThat(source.call("INFO", "stats")).contains("sync_full:2");
    }
  }

  private static boolean acceptsWrites(ForeignServer source) {
    try {
      source.call("INCR", "writes");
      return true;
    } catch (IllegalStateException e) {
      assertThat(e).hasMessageContaining("NOREPLICAS");
      return false;
    }
  }

  /** Redis 7.0 then refuses to queue any command in a transaction. */
  @Test
  void importsASourceWhoseMemoryIsFull() throws Exception {
    try (var source = new ForeignServer(ForeignServer.box(RedisImages.REDIS.all().getFirst()));
        var set = new ImportingSet(newestRedis(), RedisEngine.STANDALONE, 1, _ -> {})) {
      source.call("CONFIG", "SET", "maxmemory", "1");
      source.call("ACL", "SETUSER", "mover", "on", ">" + ForeignServer.PASSWORD);
      source.call(("ACL SETUSER mover " + DOCUMENTED_RULES).split(" "));
      ImportParameters parameters = source.parameters("g7", "mover");
      assertThat(set.run("check", parameters, SECRET).message())
          .doesNotContain("Fix first", "CONFIG");

      set.run("start", parameters, SECRET);
      assertFollows(set, parameters, SECRET);
      assertThat(set.run("compare", parameters, SECRET).message()).contains("match in all");

      // A full memory is no fence, because it ends when keys expire.
      source.call("ACL", "SETUSER", "mover", "-config", "+del");
      assertThatThrownBy(() -> set.run("cutover", parameters, SECRET))
          .hasMessageContainingAll("min-replicas-to-write 999", "DEL");
      source.call("CONFIG", "SET", "min-replicas-to-write", "999");
      set.run("cutover", parameters, SECRET);
      assertHasTheData(set.source());
      assertThat(set.source().call("SET", "first", "1")).isEqualTo("OK");
    }
  }

  @Test
  void staysReadOnlyAfterARestartWithoutPersistence() throws Exception {
    try (var source =
            new ForeignServer(
                ForeignServer.box(newestRedis()), "--repl-diskless-sync-delay", "600");
        var set =
            new ImportingSet(
                newestRedis(),
                RedisEngine.REPLICATION_MODE,
                1,
                unit -> unit.configure(Map.of("appendonly", "no")))) {
      ImportParameters parameters = source.parameters("h8", "");
      set.run("start", parameters, SECRET);
      assertThatThrownBy(() -> set.run("cutover", parameters, SECRET))
          .hasMessageContaining("when the copy is complete");
      RedisUnit unit = set.source();
      Map<String, String> factsDuringCopy = unit.probe().facts();

      unit.kill();
      unit.start();
      set.settle();

      assertNoUnitAcceptsWrites(set);
      assertThat(factsDuringCopy.get("advice.cutover")).contains("refuses writes", "upm import db");
    }
  }

  @Test
  void loadsOnlyAnIntactFileThatTheUnitsCanRead() throws Exception {
    try (var source = new ForeignServer(ForeignServer.box(RedisImages.REDIS.all().getFirst()));
        var newer = new ForeignServer(ForeignServer.box(newestRedis()));
        var set =
            new ImportingSet(
                RedisImages.VALKEY.all().getLast(),
                RedisEngine.REPLICATION_MODE,
                2,
                unit -> unit.configure(Map.of("appendonly", "no")))) {
      byte[] file = Files.readAllBytes(source.snapshot());
      byte[] corrupt = file.clone();
      corrupt[file.length / 2] ^= 1;
      assertRefused(set, "SET a 1".getBytes(StandardCharsets.UTF_8), "not an RDB file");
      assertRefused(set, Arrays.copyOf(file, file.length - 100), "truncated or corrupt");
      assertRefused(set, corrupt, "truncated or corrupt");
      assertRefused(set, Files.readAllBytes(newer.snapshot()), "can't safely read");
      assertThat(blockers(set, newer.parameters("d4", ""))).contains("can't safely read");

      assertThat(load(set, file).message()).contains("712 keys");

      set.units().forEach(RedisImportIT::assertHasTheData);
      assertRefused(set, file, "which the import would delete");
      set.units().forEach(RedisUnit::kill);
      set.units().forEach(RedisUnit::start);
      set.settle();
      assertHasTheData(set.source());
      assertThat(set.source().call("SET", "after", "1")).isEqualTo("OK");
    }
  }

  private static void write(TestCertificate certificate, RedisUnit unit) {
    try {
      certificate.write(unit.certificates());
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Map<String, String> secretWithCa(Path directory) throws IOException {
    return Map.of(
        "password",
        ForeignServer.PASSWORD,
        "ca.crt",
        Files.readString(directory.resolve("tls.crt")));
  }

  private static String blockers(ImportingSet set, ImportParameters parameters) {
    return set.run("check", parameters, SECRET).values().getOrDefault("blockers", "");
  }

  private static void assertFollows(
      ImportingSet set, ImportParameters parameters, Map<String, String> secret) {
    ActionResult status = set.awaitCopy(parameters, secret);
    assertThat(status.values())
        .as(() -> status.message() + "\n" + set.source().box().log())
        .containsEntry("state", "following");
    set.settle();
    assertNoUnitAcceptsWrites(set);
  }

  private static void assertNoUnitAcceptsWrites(ImportingSet set) {
    for (RedisUnit unit : set.units()) {
      assertThatThrownBy(() -> unit.call("SET", "early", "1")).hasMessageContaining("READONLY");
    }
  }

  private static void assertFindsDifferences(ImportingSet set, ImportParameters parameters) {
    RedisUnit unit = set.source();
    unit.call("CONFIG", "SET", "replica-read-only", "no");
    unit.call("SETRANGE", "long", "199999", "y");
    unit.call("LSET", "list", "650", "other");
    unit.call("HSET", "hash", "field650", "other");
    unit.call("ZADD", "zset", "65.01", "member650");
    unit.call("SMOVE", "set", "extra", "member650");
    unit.call("PEXPIREAT", "expiring", ForeignServer.EXPIRY + "0");
    unit.call("XGROUP", "DELCONSUMER", "stream", "workers", "ann");
    unit.call("CONFIG", "SET", "replica-read-only", "yes");
    assertThatThrownBy(() -> set.run("cutover", parameters, SECRET))
        .hasMessageContainingAll(
            "value of key \"long\"",
            "value of key \"list\"",
            "value of key \"hash\"",
            "value of key \"zset\"",
            "value of key \"set\"",
            "expiry time of key \"expiring\"",
            "consumer groups of key \"stream\"",
            "the number of keys");
  }

  private static void cutOver(
      ImportingSet set,
      ImportParameters parameters,
      Map<String, String> secret,
      ForeignServer source,
      Writer writer)
      throws InterruptedException {
    ActionResult result = set.run("cutover", parameters, secret);
    System.out.println(result.message());
    long acknowledged = writer.awaitRefusal();
    for (RedisUnit unit : set.units()) {
      assertThat(unit.call("GET", "counter")).isEqualTo(String.valueOf(acknowledged));
      assertHasTheData(unit);
      assertThat(unit.box().log()).doesNotContain("secret");
    }
    assertThat(set.source().call("SET", "first", "1")).isEqualTo("OK");
    assertThat(set.source().call("FUNCTION", "LIST")).doesNotContain("upm_import");
    assertThat(result.values().get("unfence"))
        .isIn("CONFIG SET min-replicas-to-write 0", "REPLICAOF NO ONE");
    assertThat(source.call("GET", "counter")).isEqualTo(String.valueOf(acknowledged));
    set.settle();
  }

  private static void assertHasTheData(RedisUnit unit) {
    assertThat(unit.call("PEXPIRETIME", "expiring")).isEqualTo(ForeignServer.EXPIRY);
    assertThat(unit.call("XPENDING", "stream", "workers")).contains("[ann, 150]");
    assertThat(unit.call("FUNCTION", "LIST")).contains("shop");
    assertThat(unit.call("INFO", "keyspace")).contains("db5:keys=1");
  }

  private static void assertRefused(ImportingSet set, byte[] file, String reason) {
    assertThatThrownBy(() -> load(set, file)).hasMessageContaining(reason);
  }

  private static ActionResult load(ImportingSet set, byte[] file) throws IOException {
    long bytes = file.length;
    ActionResult prepared =
        set.run("file", new RedisFileImport.Parameters("f6", "prepare", bytes), Map.of());
    Files.write(Path.of(prepared.values().getOrDefault("path", "")), file);
    return set.run("file", new RedisFileImport.Parameters("f6", "load", bytes), Map.of());
  }

  /** Changes keys of each kind, some with very short lives, until the source refuses. */
  private static final class Writer implements AutoCloseable {
    private static final String SCRIPT =
        """
        local n = redis.call('INCR', 'counter')
        redis.call('SET', 'brief:' .. n % 50, n, 'PX', 100)
        redis.call('LMOVE', 'list', 'list', 'LEFT', 'RIGHT')
        redis.call('HINCRBY', 'hash', 'field2', 1)
        redis.call('ZINCRBY', 'zset', 0.1, 'member' .. n % 700)
        redis.call('XADD', 'events', 'MAXLEN', '~', 300, '*', 'n', n)
        redis.call('PUBLISH', 'news', n)
        return n
        """;

    private final AtomicLong acknowledged = new AtomicLong();
    private final Thread thread;
    private volatile String refusal = "";

    Writer(ForeignServer source) {
      thread =
          Thread.startVirtualThread(() -> {
            try (RedisSession session = source.session()) {
              while (true) {
                acknowledged.set(Long.parseLong(session.call("EVAL", SCRIPT, "0")));
                Thread.sleep(2);
              }
            } catch (RedisFailure | InterruptedException e) {
              refusal = String.valueOf(e.getMessage());
            }
          });
    }

    long awaitRefusal() throws InterruptedException {
      thread.join(RedisUnit.PATIENCE);
      assertThat(refusal).containsAnyOf("NOREPLICAS", "READONLY");
      return acknowledged.get();
    }

    @Override
    public void close() {
      thread.interrupt();
    }
  }
}
