package io.upm.acceptance.node.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.NodeScenarios;
import io.upm.acceptance.node.support.RedisLedger;
import io.upm.acceptance.node.support.Tool;
import io.upm.testkit.engine.ClientTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Tests what applications see of planned work, of a hung source and of a full memory. */
@Tag("redis")
@Tag("client-tools")
@Tag("side-by-side")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RedisWorkersIT {
  private static final Path DOCS = Path.of("../docs").toAbsolutePath();
  private static final String SET = "sessions";

  private Cluster cluster;
  private Tool upm;

  @BeforeAll
  void createSet() throws IOException {
    cluster = Cluster.inNamespace("acceptance-redis-workers");
    upm = new Tool(cluster.namespace);
    cluster.apply(NodeScenarios.example("redis-replication.yaml").replace("512Mi", "320Mi"));
  }

  @BeforeEach
  void awaitHealthy() {
    cluster.awaitReady(SET, 3);
    new Advised(cluster).awaitWell(SET);
  }

  @AfterAll
  void removeSet() {
    cluster.close();
  }

  @Test
  void celeryRqAndBullMqSurviveTenSwitchoversAndARollingUpdate(@TempDir Path binding)
      throws Exception {
    String page = Files.readString(DOCS.resolve("operate/databases.md"));
    cluster.apply(
        Pattern.compile("(?s)## Redis\n.*?```yaml\n(.*?)```")
            .matcher(page)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1));
    var secret =
        cluster.client.secrets().inNamespace(cluster.namespace).withName("shop-connection");
    cluster.await(
        "the user has its Secret",
        () -> secret.get() != null && cluster.is("DatabaseUser", "shop", "Ready"));
    for (var entry : secret.get().getData().entrySet()) {
      Files.write(binding.resolve(entry.getKey()), Base64.getDecoder().decode(entry.getValue()));
    }

    String output =
        ClientTools.runAround(
            () -> {
              for (int round = 0; round < 10; round++) {
                int next = (Integer.parseInt(source().substring(SET.length() + 1)) + 1) % 3;
                upm.runInProcess("switchover", SET, "--to", SET + "-" + next).expect(0);
                awaitHealthy();
              }
              List<String> before = podIds();
              upm.runInProcess("restart", SET).expect(0);
              awaitHealthy();
              assertThat(podIds()).doesNotContainAnyElementsOf(before);
            },
            "queues",
            DOCS.resolve("redis/clients.md").toString(),
            binding.toString(),
            serviceAddress());

    System.out.println(output);
    assertThat(output).contains("celery has done", "rq has done", "bullmq has done");
  }

  @Test
  void aHungSourceReleasesItsClientsOnceItIsReplaced() {
    String hung = source();
    try (Jedis client = connect()) {
      cluster.signal("STOP", hung, "redis", "redis-server");

      assertThatThrownBy(client::ping)
          .isInstanceOf(JedisConnectionException.class)
          .hasMessageNotContaining("timed out");
    }
    assertThat(source()).isNotEqualTo(hung);
  }

  @Test
  void fullMemoryIsAProblemAndALimitBelowTheDataChangesNoPod() {
    try (Jedis client = connect()) {
      assertThatThrownBy(() ->
              IntStream.range(0, 200).forEach(key -> client.setrange("big:" + key, 1_000_000, "x")))
          .hasMessageContaining("OOM");
    }
    awaitProblem("Memory is full");

    setMemory("384Mi");
    cluster.await("status shows no problem", () -> upm.status(SET).code() == 0);
    awaitHealthy();
    List<String> before = podIds();

    assertThat(setMemory("256Mi")).contains("Warning", "which the data of");
    awaitProblem("which the data of");
    setMemory("384Mi");
    awaitHealthy();
    assertThat(podIds()).isEqualTo(before);
    try (Jedis client = connect()) {
      assertThat(client.setrange("big:more", 1_000_000, "x")).isPositive();
      client.del(client.keys("big:*").toArray(String[]::new));
    }
  }

  private void awaitProblem(String words) {
    cluster.await(
        "status reports: " + words,
        () -> {
          Tool.Result status = upm.status(SET);
          return status.code() != 0 && status.out().replaceAll("\\s+", " ").contains(words);
        });
  }

  /** Returns the warnings that kubectl prints. */
  private String setMemory(String size) {
    String patch =
        "{\"spec\": {\"resources\": {\"requests\": {\"memory\": \"%1$s\"}, \"limits\": {\"memory\": \"%1$s\"}}}}"
            .formatted(size);
    return upm.runKubectl("patch", "unitset", SET, "--type", "merge", "--patch", patch)
        .expect(0)
        .err();
  }

  private String source() {
    return String.valueOf(
        Cluster.at(cluster.find("RedisReplication", SET).orElseThrow(), "status", "source"));
  }

  private List<String> podIds() {
    return IntStream.range(0, 3)
        .mapToObj(at -> cluster.pod(SET + "-" + at).orElseThrow().getMetadata().getUid())
        .toList();
  }

  private String serviceAddress() {
    return cluster.service(SET + "-readwrite").getSpec().getClusterIP();
  }

  private Jedis connect() {
    var client = new Jedis(cluster.podAddress(source()), RedisLedger.PORT, 90_000);
    client.auth("change-me-2");
    return client;
  }
}
