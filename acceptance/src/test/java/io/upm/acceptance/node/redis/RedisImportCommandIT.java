package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.ImportScenario;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.RedisLedger;
import io.upm.acceptance.node.support.Replicated;
import io.upm.acceptance.node.support.ReplicatedSet;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Imports a plain Redis with only a password: first as a running server, and then as a file. */
@Tag("redis")
class RedisImportCommandIT {
  private static final String SET = "cache";
  private static final String COPY = "copy";
  private static final String PASSWORD = ImportScenario.PASSWORD;

  @Test
  void losesNoWriteAcrossAFailoverAndLoadsAFile(@TempDir Path directory) throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-import-redis")) {
      var upm = new Tool(cluster.namespace);
      upm.run("create", "redis", SET, "--units", "3").expect(0);
      cluster.awaitReady(SET, 3);
      String host =
          ImportScenario.startSource(
              cluster,
              SET,
              "redis",
              RedisLedger.PORT,
              "exec redis-server --dir /source --rename-command FLUSHALL '' --requirepass "
                  + PASSWORD);
      var source = new RedisLedger(host, PASSWORD);

      Set<Long> acknowledged = importUnderWrites(cluster, upm, source);

      assertThatThrownBy(() -> write(source, -1)).hasMessageContaining("NOREPLICAS");
      assertThat(cluster.client.secrets().inNamespace(cluster.namespace).list().getItems())
          .noneMatch(secret -> secret.getMetadata().getName().startsWith(SET + "-import"));
      NumberedWriter.awaitRows(cluster, ledger(cluster, SET), acknowledged);
      importFile(cluster, upm, source, directory.resolve("dump.rdb"));
    }
  }

  private static Set<Long> importUnderWrites(Cluster cluster, Tool upm, RedisLedger source) {
    var set = new ReplicatedSet(cluster, SET, Replicated.REDIS);
    try (var writer = NumberedWriter.start(new Moving(source, ledger(cluster, SET)), 20_000)) {
      awaitMoreWrites(cluster, writer);
      List<String> start =
          List.of("import", SET, "--from", "redis://" + source.host(), "--password-stdin", "--yes");
      assertThat(upm.runWithInput(PASSWORD + "\n", start).expect(0).out())
          .containsSubsequence("Not imported:", "The lag is", "--cutover");
      cluster.awaitReady(SET, 3);
      // The old primary's replicas must have the marker and the data when it is killed.
      upm.run("import", SET, "--compare").expect(0);

      String first = set.source();
      cluster.client.pods().inNamespace(cluster.namespace).withName(first).delete();
      cluster.await("another source", () -> !Set.of(first, "").contains(set.source()));
      cluster.awaitReady(SET, 3);
      RedisLedger target = ledger(cluster, SET);
      assertThatThrownBy(() -> write(target, -1)).hasMessageContaining("READONLY");
      assertThat(upm.run("import", SET).expect(0).out()).contains("The lag is");

      assertThat(upm.run("import", SET, "--cutover", "--max-pause", "20s").expect(0).out())
          .contains("match in all", "CONFIG SET min-replicas-to-write 0");
      awaitMoreWrites(cluster, writer);
      Duration pause = writer.longestPause();
      System.out.printf("The redis import paused writes for %d ms.%n", pause.toMillis());
      return writer.stop();
    }
  }

  private static void importFile(Cluster cluster, Tool upm, RedisLedger source, Path file)
      throws IOException {
    try (Jedis client = connect(source)) {
      client.save();
    }
    String encoded = cluster.execOrFail("source", "source", "base64", "/source/dump.rdb");
    Files.write(file, Base64.getMimeDecoder().decode(encoded));
    upm.run("create", "redis", COPY, "--units", "1").expect(0);
    cluster.awaitReady(COPY, 1);

    assertThat(upm.run("import", COPY, "--file", file.toString(), "--yes").expect(0).out())
        .contains("accepts writes");

    try (Ledger.Page page = source.open(20_000, 20_000)) {
      NumberedWriter.awaitRows(cluster, ledger(cluster, COPY), page.from(0));
    }
    write(ledger(cluster, COPY), -1);
  }

  private static RedisLedger ledger(Cluster cluster, String set) {
    return new RedisLedger(
        DatabaseClient.addressOf(cluster, set + "-readwrite", RedisLedger.PORT),
        GrowthScenario.secret(cluster, set + "-secret", "default"));
  }

  private static Jedis connect(RedisLedger server) {
    var client = new Jedis(server.host(), RedisLedger.PORT, 20_000);
    client.auth(server.password());
    return client;
  }

  private static void write(RedisLedger server, long number) {
    try (Jedis client = connect(server)) {
      client.zadd("numbered", (double) number, String.valueOf(number));
    }
  }

  private static void awaitMoreWrites(Cluster cluster, NumberedWriter writer) {
    int target = writer.acknowledgedSoFar() + 40;
    cluster.await("more acknowledged writes", () -> writer.acknowledgedSoFar() >= target);
  }

  /** An application that tries the other server after each failure. */
  private record Moving(RedisLedger source, RedisLedger target, AtomicInteger failures)
      implements Ledger, Ledger.Page {
    Moving(RedisLedger source, RedisLedger target) {
      this(source, target, new AtomicInteger());
    }

    @Override
    public void prepare() {
      // The first write creates the sorted set.
    }

    @Override
    public Page open(int connectMillis, int answerMillis) {
      return this;
    }

    @Override
    public Answer write(long number) throws IOException {
      try {
        RedisImportCommandIT.write(failures.get() % 2 == 0 ? source : target, number);
        return Answer.SAFE;
      } catch (JedisException e) {
        failures.incrementAndGet();
        throw new IOException(e);
      }
    }

    @Override
    public boolean has(long number) throws IOException {
      return from(number).contains(number);
    }

    @Override
    public Set<Long> from(long first) throws IOException {
      try (Page page = target.open(20_000, 20_000)) {
        return page.from(first);
      }
    }

    @Override
    public void close() {
      // Each write has its own connection.
    }
  }
}
