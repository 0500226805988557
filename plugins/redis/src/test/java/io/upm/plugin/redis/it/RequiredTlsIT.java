package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.RedisInstances;
import io.upm.plugin.redis.RedisPlugin;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.replication.RedisLogins;
import io.upm.spi.Password;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeTls;
import io.upm.testkit.engine.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Real servers with {@code require_tls} refuse plain clients, and keep working in every mode. */
final class RequiredTlsIT {
  private static final Map<String, String> REQUIRED = Map.of("require_tls", "ON");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final List<RedisUnit> units = new ArrayList<>();
  private final List<LoopbackPort> ports = new ArrayList<>();
  @TempDir private Path folder;

  static List<String> images() {
    return RedisImages.all();
  }

  @AfterEach
  void close() throws IOException {
    units.forEach(RedisUnit::close);
    for (LoopbackPort port : ports) {
      port.close();
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void replicationTurnsItOnAndOffWithoutARestart(String image) throws Exception {
    start(3, image, RedisEngine.REPLICATION_MODE, Map.of(), TestCertificate.make(folder));
    var loop = new RedisLoop(units);
    loop.settle();
    try (RedisSession plain = plainSession(units.getFirst(), units.getFirst().box().port());
        RedisWriter writer = new RedisWriter(units)) {
      for (RedisUnit unit : units) {
        assertThat(unit.reconfigure(REQUIRED))
            .extracting(ParameterChange::impact)
            .containsExactly(Impact.DYNAMIC);
      }
      assertThatThrownBy(() -> plain.call("PING")).isInstanceOf(RedisFailure.class);
      assertRefusesPlainClients();
      failOver(loop, writer);
      units.forEach(unit -> unit.reconfigure(Map.of()));
      loop.settle();
      writer.awaitMore();
      writer.close();
      writer.assertNoConfirmedWriteLost(loop.source(), loop);
    }
    for (RedisUnit unit : units) {
      plainSession(unit, unit.box().port()).close();
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void aReplicaOfAnotherCaReplicatesWithoutTls(String image) throws Exception {
    start(2, image, RedisEngine.REPLICATION_MODE, Map.of(), TestCertificate.make(folder));
    start(1, image, RedisEngine.REPLICATION_MODE, Map.of(), TestCertificate.make(folder));
    new RedisLoop(units).settle();

    assertThat(units.get(1).call("INFO", "replication"))
        .contains("master_port:6380", "master_link_status:up");
    assertThat(units.get(2).call("INFO", "replication"))
        .contains("master_port:" + units.getFirst().box().port(), "master_link_status:up");
  }

  @ParameterizedTest
  @MethodSource("images")
  void sentinelsFailOverAndGetARenewedCertificate(String image) throws Exception {
    start(3, image, RedisEngine.SENTINEL_MODE, REQUIRED, TestCertificate.make(folder));
    var loop = new RedisLoop(units, RedisEngine.SENTINEL_MODE);
    loop.settle();
    assertRefusesPlainClients();
    RedisUnit first = units.getFirst();
    int port = RedisEngine.SENTINEL.number();
    assertThatThrownBy(() -> plainSession(first, port)).isInstanceOf(RedisFailure.class);
    assertReachableWithoutAgent(first, port);
    try (RedisWriter writer = new RedisWriter(units)) {
      writer.awaitMore();
      loop.relieve("db-0");
      loop.settle();
      assertThat(loop.source()).isSameAs(units.get(1));
      failOver(loop, writer);
      writer.close();
      writer.assertNoConfirmedWriteLost(loop.source(), loop);
    }
    assertThatThrownBy(() -> first.reconfigure(Map.of()))
        .hasMessageContaining("can't be changed in mode sentinel");

    await()
        .atMost(RedisUnit.PATIENCE)
        .until(() -> !first.sentinel("SENTINEL", "MASTERS").contains("failover_in_progress"));
    String run = first.probe().facts().get("runId");
    ports.add(new LoopbackPort(first.box().address(), port));
    TestCertificate renewed = TestCertificate.make(folder);
    renewed.write(first.certificates());
    assertThat(first.probe().facts()).doesNotContainKey("certificate");
    first.lifecycle().companion(first.instance()).ifPresent(first.box()::start);
    await().atMost(RedisUnit.PATIENCE).until(() -> renewed.isShownAt(first.box().address(), port));
    assertThat(renewed.isShownAt(first.box().address(), RedisEngine.TLS.number())).isTrue();
    assertThat(first.probe().facts()).containsEntry("runId", run);
  }

  @ParameterizedTest
  @MethodSource("images")
  void aClusterMigratesSlotsAndHandsOver(String image) throws Exception {
    start(5, image, RedisEngine.CLUSTER_MODE, REQUIRED, TestCertificate.make(folder));
    var loop = new ClusterLoop(units);
    loop.settle(5);
    assertRefusesPlainClients();
    RedisUnit first = units.getFirst();
    assertThat(first.call("CONFIG", "GET", "tls-cluster")).contains("yes");

    // This key is in slot 3300, which the first shard owns.
    first.call("SET", "b", "kept");
    first.lifecycle().stop(first.instance(), Duration.ofSeconds(30));
    assertThat(loop.role("db-3")).isEqualTo("Source");
    loop.settle(5);
    loop.move("db-3", "db-1", "3300-3300");

    assertThat(units.get(1).call("GET", "b")).isEqualTo("kept");
  }

  @ParameterizedTest
  @MethodSource("images")
  void theRuntimeRefusesAForeignCertificate(String image) throws Exception {
    start(2, image, RedisEngine.REPLICATION_MODE, REQUIRED, TestCertificate.make(folder));
    for (RedisUnit unit : units) {
      Files.writeString(unit.certificates().resolve("verify-peers"), "");
    }
    var loop = new RedisLoop(units);
    loop.settle();
    RedisUnit source = loop.source();
    Node reported = source.node();
    assertThat(ReportedCas.of(reported).isPresent()).isTrue();

    TestCertificate.make(folder).write(source.certificates());
    source.probe();

    var credential = new Credential("admin", Password.of("never sent"));
    assertThatThrownBy(() -> RedisLogins.session(reported, credential, TIMEOUT))
        .hasMessage(ReportedCas.REFUSED);
    Node unreported =
        new Node(source.endpoint(), true, Optional.empty())
            .withTls(
                new NodeTls("db", ReportedCas.of(reported).encode(), "/", /* required= */ true));
    try (RedisUnit plainPort = RedisUnit.running(image, RedisEngine.STANDALONE, 2)) {
      assertThatThrownBy(
              () -> RedisLogins.sessionAt(unreported, plainPort.endpoint(), credential, TIMEOUT))
          .as("a process without TLS gets no password")
          .isInstanceOfSatisfying(
              RedisFailure.class, e -> assertThat(e.kind()).isEqualTo(RedisFailure.Kind.SILENT));
    }
    source.call("CLIENT", "KILL", "TYPE", "replica");
    await()
        .during(Duration.ofSeconds(3))
        .atMost(RedisUnit.PATIENCE)
        .until(() -> units.get(1).call("INFO", "replication").contains("master_link_status:down"));
  }

  private void start(
      int count,
      String image,
      String mode,
      Map<String, String> parameters,
      TestCertificate certificate)
      throws Exception {
    for (int index = 0; index < count; index++) {
      // The units share the loopback address, so each needs a TLS port of its own.
      int tlsPort = RedisEngine.TLS.number() + units.size();
      RedisUnit unit =
          RedisUnit.make(
              image,
              RedisInstances.anInstance().mode(mode).ordinal(units.size()).tlsPort(tlsPort),
              new RedisPlugin());
      units.add(unit);
      ports.add(new LoopbackPort(unit.box().address(), tlsPort));
      certificate.write(unit.certificates());
      unit.configure(parameters);
      unit.lifecycle().initialize(unit.instance());
      unit.start();
    }
  }

  private static void failOver(RedisLoop loop, RedisWriter writer) {
    RedisUnit old = loop.source();
    writer.awaitMore();
    old.crash();
    old.restart();
    loop.settle();
    writer.awaitMore();
    assertThat(loop.source()).as(loop::toString).isNotSameAs(old);
  }

  private void assertRefusesPlainClients() {
    for (RedisUnit unit : units) {
      assertThatThrownBy(() -> plainSession(unit, unit.box().port()))
          .hasMessage(RedisFailure.CONNECTION_REFUSED);
      assertThatThrownBy(() -> plainSession(unit, RedisEngine.tlsPort(unit.instance())))
          .isInstanceOf(RedisFailure.class);
    }
  }

  private static void assertReachableWithoutAgent(RedisUnit unit, int sentinelPort)
      throws RedisFailure {
    var node = new Node(unit.endpoint(), true, Optional.empty());
    var admin = new Credential("admin", unit.accounts().password("admin").orElseThrow());
    var address = new Endpoint("db-0", unit.box().address(), sentinelPort);
    try (RedisSession server = RedisLogins.session(node, admin, TIMEOUT);
        RedisSession sentinel = RedisLogins.sessionAt(node, address, admin, TIMEOUT)) {
      assertThat(server.call("INFO", "server")).contains("_mode:standalone");
      assertThat(sentinel.call("INFO", "server")).contains("_mode:sentinel");
    }
  }

  private static RedisSession plainSession(RedisUnit unit, int port) throws RedisFailure {
    return RedisSession.open(
        new RedisLogin(unit.box().address(), port, "default", Password.of("app")), TIMEOUT);
  }
}
