package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three real servers get a certificate one by one, as in a rolling restart, under writes. */
final class TlsIT {
  @TempDir private Path folder;

  static List<String> images() {
    return RedisImages.all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void replicationIsEncryptedOnceBothSidesCan(String image) throws Exception {
    var units = new ArrayList<RedisUnit>();
    TestCertificate certificate = TestCertificate.make(folder);
    try {
      IntStream.range(0, 3)
          .forEach(at -> units.add(RedisUnit.running(image, RedisEngine.REPLICATION_MODE, at)));
      var loop = new RedisLoop(units);
      loop.settle();

      try (RedisWriter writer = new RedisWriter(units)) {
        writer.awaitMore();
        for (int at : List.of(2, 1)) {
          restart(units.get(at), certificate);
          loop.settle();
          assertThat(encrypts(units.get(at))).as("its source can't yet").isFalse();
        }
        loop.relieve("db-0");
        loop.settle();
        assertThat(loop.source()).isSameAs(units.get(1));
        assertThat(encrypts(units.get(2))).isTrue();
        restart(units.getFirst(), certificate);
        loop.settle();
        assertThat(encrypts(units.getFirst())).isTrue();
        writer.awaitMore();
        writer.close();
        writer.assertNoConfirmedWriteLost(units.get(1), loop);
      }
      assertThat(units.get(1).call("INFO", "stats")).contains("sync_full:1");

      TestCertificate renewed = TestCertificate.make(folder);
      RedisUnit unit = units.getFirst();
      assertThat(certificate.isShownAt(unit.box().address(), RedisUnit.TLS_PORT)).isTrue();
      renewed.write(unit.certificates());
      await()
          .atMost(RedisUnit.PATIENCE)
          .until(() ->
              unit.probe().ready() && renewed.isShownAt(unit.box().address(), RedisUnit.TLS_PORT));
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  /**
   * The certificate has hostnames, but no IP addresses. Redis 7.0 knows only one port of each peer,
   * the plaintext one.
   */
  @ParameterizedTest
  @MethodSource("images")
  void clientsOfAClusterAreSentOnToANameByTls(String image) throws Exception {
    var units = new ArrayList<RedisUnit>();
    TestCertificate certificate = TestCertificate.make(folder);
    try {
      for (int at = 0; at < 2; at++) {
        RedisUnit unit = RedisUnit.make(image, RedisEngine.CLUSTER_MODE, at);
        units.add(unit);
        certificate.write(unit.certificates());
        unit.configure(Map.of());
        unit.lifecycle().initialize(unit.instance());
        unit.start();
      }
      RedisUnit owner = units.get(1);
      owner.call("CONFIG", "SET", "cluster-announce-hostname", "db-1.example");
      owner.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
      owner.call(
          "CLUSTER",
          "MEET",
          units.getFirst().endpoint().host(),
          String.valueOf(units.getFirst().endpoint().port()),
          String.valueOf(RedisEngine.busPort(units.getFirst().instance())));

      boolean knowsBoth = RedisImages.version(image).atLeast("7.2");
      int port = knowsBoth ? RedisUnit.TLS_PORT : owner.endpoint().port();
      await()
          .atMost(RedisUnit.PATIENCE)
          .untilAsserted(() ->
              assertThat(
                      TestCertificate.ask(
                          units.getFirst().box().address(),
                          RedisUnit.TLS_PORT,
                          List.of("AUTH app", "GET a")))
                  .isEqualTo("-MOVED 15495 db-1.example:" + port));
    } finally {
      units.forEach(RedisUnit::close);
    }
  }

  private static void restart(RedisUnit unit, TestCertificate certificate) throws Exception {
    certificate.write(unit.certificates());
    unit.stop();
    unit.start();
  }

  private static boolean encrypts(RedisUnit unit) {
    return unit.call("INFO", "replication").contains("master_port:" + RedisUnit.TLS_PORT);
  }
}
