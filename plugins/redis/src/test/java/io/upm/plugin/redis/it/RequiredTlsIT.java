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
import io.upm.plugin.redis.client.RedisSockets;
import io.upm.plugin.redis.client.TlsAccess;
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
import java.net.Socket;
import java.nio.charset.StandardCharsets;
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

/**
 * Real servers with {@code require_tls} refuse plain clients, those with {@code peer_tls} refuse
 * plain peers, and both keep working in every mode.
 */
final class RequiredTlsIT {
  private static final Map<String, String> REQUIRED = Map.of("require_tls", "ON");
  private static final Map<String, String> PEER_TLS = Map.of("peer_tls", "ON");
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
        .hasMessageContaining("can't be turned off while one of them runs");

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

  @ParameterizedTest
  @MethodSource("images")
  void theRuntimeLogsInWithTlsWithoutAnyParameter(String image) throws Exception {
    start(1, image, RedisEngine.REPLICATION_MODE, Map.of(), TestCertificate.make(folder));
    RedisUnit unit = units.getFirst();
    Files.writeString(unit.certificates().resolve("verify-peers"), "");
    String cas = ReportedCas.of(unit.node()).encode();
    Node unreported =
        new Node(unit.endpoint(), true, Optional.empty())
            .withTls(new NodeTls("db", cas, "/", /* required= */ false));
    var admin = new Credential("admin", unit.accounts().password("admin").orElseThrow());

    for (Node node : List.of(unit.node(), unreported)) {
      try (RedisSession session = RedisLogins.session(node, admin, TIMEOUT)) {
        assertThat(session.tlsAccess().required()).isTrue();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void aClusterAdoptsPeerTlsAndAdmitsOnlyItsOwnServers(String image) throws Exception {
    start(4, image, RedisEngine.CLUSTER_MODE, Map.of(), TestCertificate.make(folder));
    var loop = new ClusterLoop(List.copyOf(units));
    loop.settle(4);
    RedisUnit first = units.getFirst();
    first.call("SET", "b", "kept");

    adoptPeerTls();
    loop.settle(4);

    assertThat(first.call("GET", "b")).isEqualTo("kept");
    RedisUnit second = units.get(1);
    try (RedisSession plain = plainSession(second, second.box().port());
        RedisSession encrypted = tlsSession(second, RedisEngine.tlsPort(second.instance()))) {
      assertThatThrownBy(() -> plain.call("GET", "b"))
          .hasMessageEndingWith(":" + first.box().port());
      assertThatThrownBy(() -> encrypted.call("GET", "b")).hasMessageEndingWith(":6380");
    }
    assertThat(units.get(3).call("INFO", "replication"))
        .contains("master_port:6380", "master_link_status:up");

    first.call("CONFIG", "SET", "loglevel", "verbose");
    int bus = RedisEngine.busPort(first.instance());
    start(1, image, RedisEngine.CLUSTER_MODE, Map.of(), TestCertificate.make(folder));
    start(1, image, RedisEngine.CLUSTER_MODE, PEER_TLS, TestCertificate.make(folder));
    for (RedisUnit foreign : units.subList(4, 6)) {
      long refusals = busRefusals(first);
      foreign.call("CLUSTER", "MEET", first.box().address(), "6380", String.valueOf(bus));
      await().atMost(RedisUnit.PATIENCE).until(() -> busRefusals(first) > refusals);
      await().atMost(RedisUnit.PATIENCE).until(() -> knownNodes(foreign) == 1);
      assertThat(knownNodes(first)).isEqualTo(4);
    }
    long refusals = busRefusals(first);
    assertThatThrownBy(() -> tlsSession(first, bus))
        .as("TLS without a certificate")
        .isInstanceOf(RedisFailure.class);
    await().atMost(RedisUnit.PATIENCE).until(() -> busRefusals(first) > refusals);
  }

  private static long knownNodes(RedisUnit unit) {
    return unit.call("CLUSTER", "NODES").lines().count();
  }

  private static long busRefusals(RedisUnit unit) {
    return unit.box()
        .log()
        .lines()
        .filter(line -> line.contains("Error accepting cluster"))
        .count();
  }

  @ParameterizedTest
  @MethodSource("images")
  void sentinelsWithPeerTlsAdmitNobodyWithoutALogin(String image) throws Exception {
    start(3, image, RedisEngine.SENTINEL_MODE, PEER_TLS, TestCertificate.make(folder));
    var loop = new RedisLoop(units, RedisEngine.SENTINEL_MODE);
    loop.settle();
    RedisUnit first = units.getFirst();
    first.call("SET", "order", "kept");
    await()
        .atMost(RedisUnit.PATIENCE)
        .until(() -> first.sentinel("INFO", "sentinel").contains("slaves=2,sentinels=3"));

    int port = RedisEngine.SENTINEL.number();
    assertThat(first.sentinel("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "db")).contains("6380");
    assertThatThrownBy(() -> plainSession(first, port)).isInstanceOf(RedisFailure.class);
    var anonymous =
        new RedisLogin(
            first.box().address(), port, "", Password.of(""), TlsAccess.requiredAt(port));
    try (Socket socket = new RedisSockets(anonymous, TIMEOUT).open()) {
      socket.getOutputStream().write("SENTINEL MASTERS\r\n".getBytes(StandardCharsets.US_ASCII));
      assertThat(socket.getInputStream().readNBytes(7)).asString().isEqualTo("-NOAUTH");
    }
    try (RedisSession plain = plainSession(first, first.box().port());
        RedisWriter writer = new RedisWriter(units)) {
      assertThat(plain.call("GET", "order")).isEqualTo("kept");
      failOver(loop, writer);
      writer.close();
      writer.assertNoConfirmedWriteLost(loop.source(), loop);
    }
    assertThat(first.call("INFO", "replication"))
        .contains("master_port:" + RedisEngine.tlsPort(loop.source().instance()));
  }

  /** Does what the agents do on {@code upm adopt-defaults}, {@code stop} and {@code start}. */
  private void adoptPeerTls() {
    RedisUnit last = units.getLast();
    Path candidate = last.render(PEER_TLS, last.instance().layout().data().resolve("candidate"));
    assertThatThrownBy(() -> last.reconfigure(PEER_TLS)).hasMessageContaining("upm stop db");
    units.reversed().forEach(RedisUnit::stop);
    assertThat(last.lifecycle().checkConfig(last.instance(), candidate)).isEmpty();
    for (RedisUnit unit : units) {
      unit.configure(PEER_TLS);
      unit.box().start(unit.lifecycle().start(unit.instance()));
    }
  }

  private static RedisSession tlsSession(RedisUnit unit, int port) throws RedisFailure {
    return RedisSession.open(
        new RedisLogin(
            unit.box().address(), port, "default", Password.of("app"), TlsAccess.requiredAt(port)),
        TIMEOUT);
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
