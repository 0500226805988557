package io.upm.plugin.redis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Replica;
import io.upm.plugin.redis.replication.RedisReplicationSpec.SecretRef;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Source;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three servers that clients reach by node ports, and Sentinels that are units of their own. */
class StandaloneSentinelsTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String NODE = "192.0.2.7";
  private static final List<String> UNITS = List.of("s-0", "s-1", "s-2");
  private static final SentinelState IDLE =
      new SentinelState(Optional.empty(), 0, 0, false, 0, 0, false, Set.of(), List.of());

  private final RedisReplication manager = new RedisReplication();
  private final Map<String, Reading<RedisServerState>> servers = new HashMap<>();
  private final Map<String, Reading<SentinelState>> sentinels = new HashMap<>();
  private final Map<String, Address> announced = new HashMap<>();
  private List<String> named = UNITS;
  private String starts = "run-";
  private boolean isolated;
  private RedisServerState.Tls tls = RedisServerState.Tls.NONE;
  private boolean announcesTls;
  private Memory memory = Memory.EMPTY;

  private static Address at(int server) {
    return new Address(NODE, 30_000 + server);
  }

  private static Address own(int server) {
    return new Address("db-%d.db-headless-svc.shop.svc".formatted(server), 6379);
  }

  @BeforeEach
  void run() {
    server(0, Optional.empty(), 0);
    server(1, Optional.of(at(0)), 0);
    server(2, Optional.of(at(0)), 0);
    all(watching(at(0), 0));
    assertThat(settle()).isInstanceOf(Decision.Nothing.class);
  }

  private void server(int number, Optional<Address> upstream, int missed) {
    var state =
        new RedisServerState(
            starts + number,
            "7.0.15",
            upstream,
            missed,
            false,
            new RedisServerState.ReplicationPosition("f".repeat(40), "", 7),
            3,
            RedisModel.READ,
            new RedisServerState.MinReplicas(1, FencingDelay.MAX_LAG),
            2,
            100,
            tls);
    servers.put("db-" + number, Reading.of(state, NOW));
    announced.putIfAbsent("db-" + number, at(number));
  }

  private static SentinelState watching(Address source, long epoch) {
    return new SentinelState(Optional.of(source), epoch, 2, true, 2, 2, false, Set.of(), List.of());
  }

  private void all(SentinelState state) {
    UNITS.forEach(unit -> sentinels.put(unit, Reading.of(state, NOW)));
  }

  private RedisReplicationSpec spec() {
    return new RedisReplicationSpec(
        new SecretRef("secret", "default"),
        Optional.empty(),
        new Source(
            "db-0",
            "db-0.db-headless-svc.shop",
            6379,
            Optional.of(NODE),
            Optional.of(30_000),
            tlsPort(0)),
        List.of(replica(1, false), replica(2, isolated)),
        new ClientServices("ClusterIP"),
        named,
        Optional.empty());
  }

  private Replica replica(int number, boolean out) {
    return new Replica(
        "db-" + number,
        "db-%d.db-headless-svc.shop".formatted(number),
        6379,
        Optional.of(NODE),
        Optional.of(at(number).port()),
        tlsPort(number),
        out,
        false,
        Optional.empty());
  }

  private Optional<Integer> tlsPort(int server) {
    return Optional.of(tlsAt(server).port()).filter(_ -> announcesTls);
  }

  private static Address tlsAt(int server) {
    return new Address(NODE, 31_000 + server);
  }

  /** Gives a server a certificate of the CA "ca". */
  private void certified(int number, Optional<Address> upstream, boolean usesTls) {
    tls = new RedisServerState.Tls(6380, true, usesTls, false, Set.of("ca"));
    server(number, upstream, 0);
  }

  private RedisObservation seen() {
    var wanted = new HashMap<>(sentinels);
    var dismissed = new HashMap<>(sentinels);
    wanted.keySet().retainAll(named);
    dismissed.keySet().removeAll(named);
    return new RedisObservation(NOW, servers, Set.of(), Set.of(), wanted, dismissed, announced);
  }

  private Decision settle() {
    Decision decision = RedisGuards.create().decide(spec(), seen(), memory);
    while (decision instanceof Decision.Remember remember) {
      memory = remember.memory();
      decision = RedisGuards.create().decide(spec(), seen(), memory);
    }
    return decision;
  }

  private String next() {
    return switch (settle()) {
      case Decision.Perform perform -> perform.step().kind() + " " + perform.step().node();
      case Decision.WaitFor wait -> wait.predicate() + ": " + wait.unblock();
      default -> "nothing";
    };
  }

  @Test
  void serversAnnounceTheirAddressesOneAtATimeBeforeSentinelsAreSetUp() {
    all(IDLE);
    announced.put("db-1", own(1));
    announced.put("db-2", own(2));
    assertThat(next()).isEqualTo("announce db-1");

    announced.put("db-1", at(1));
    server(1, Optional.of(at(0)), RedisServerState.DISCONNECTED);
    assertThat(next()).startsWith("db-1 replicates from db-0");

    server(1, Optional.of(at(0)), 0);
    assertThat(next()).isEqualTo("announce db-2");

    announced.put("db-2", at(2));
    assertThat(next()).isEqualTo("set-up-sentinels s-0");
  }

  @Test
  void aServerThatSentinelsKnowByItsOwnAddressIsTheSameOne() {
    server(1, Optional.empty(), 0);
    server(0, Optional.of(own(1)), 0);
    server(2, Optional.of(own(1)), 0);
    all(watching(own(1), 1));

    assertThat(next()).isEqualTo("nothing");
    assertThat(memory.source()).contains("db-1");
    assertThat(manager.report(spec(), seen(), memory).ready()).isTrue();
  }

  @Test
  void sentinelsThatLeaveTheSpecAreDismissedAndThenForgotten() {
    named = List.of();
    assertThat(manager.attendants(spec(), memory)).isEqualTo(UNITS);
    assertThat(next()).isEqualTo("dismiss-sentinel s-0");

    all(IDLE);
    sentinels.put("s-1", Reading.unknown(NOW, "no answer in time"));
    assertThat(next()).isEqualTo("nothing");
    assertThat(manager.attendants(spec(), memory)).containsExactly("s-1");

    sentinels.remove("s-1");
    settle();
    assertThat(manager.attendants(spec(), memory)).isEmpty();
  }

  @Test
  void aFailoverThatHasBegunIsNotCutShortByADismissal() {
    named = List.of();
    all(new SentinelState(Optional.of(at(0)), 0, 2, true, 2, 2, true, Set.of(), List.of()));

    assertThat(next()).startsWith("Sentinel s-0 has finished its failover");
  }

  @Test
  void aSentinelWithAnAddressOfNoServerIsNamedAndLeftAsItIs() {
    sentinels.put("s-2", Reading.of(watching(at(9), 0), NOW));

    assertThat(next()).contains("s-2 monitors 192.0.2.7 port 30009", "remove spec.sentinel");
    assertThat(manager.report(spec(), seen(), memory).ready()).isFalse();
  }

  @Test
  void sentinelsThatKnowNothingAreNotWaitedForWithoutAWayOut() {
    all(IDLE);
    servers.put("db-0", Reading.unknown(NOW, "no answer in time"));

    assertThat(next()).contains("remove spec.sentinel");
  }

  @Test
  void aServerThatWasIsolatedKeepsItsData() {
    isolated = true;
    server(2, Optional.of(Address.NO_SOURCE), RedisServerState.DISCONNECTED);
    all(new SentinelState(Optional.of(at(0)), 0, 2, true, 2, 1, false, Set.of(), List.of()));

    assertThat(next()).doesNotContain("db-2");
  }

  @Test
  void whatSentinelsDecidedBeforeTheyLeftTheSpecCounts() {
    named = List.of();
    servers.put("db-0", Reading.unknown(NOW, "no answer in time"));
    servers.put("db-1", Reading.unknown(NOW, "no answer in time"));
    server(2, Optional.of(at(1)), 0);
    all(watching(at(1), 1));
    assertThat(next()).startsWith("db-1, which the Sentinels promoted, is reachable");

    server(1, Optional.empty(), 0);

    assertThat(next()).isEqualTo("dismiss-sentinel s-0");
    assertThat(memory.source()).contains("db-1");
  }

  @Test
  void sentinelsThatMissedAFailoverOfUpmsAreNotBelievedButSetUpAgain() {
    memory = memory.withSource("db-1");
    memory = new Memory(2, memory.source(), Optional.empty(), with(memory.facts(), "run-1"));
    server(1, Optional.empty(), 0);
    server(2, Optional.of(at(1)), 0);

    assertThat(next()).isEqualTo("dismiss-sentinel s-0");
    assertThat(memory.source()).contains("db-1");

    server(0, Optional.of(at(1)), 0);
    assertThat(next()).isEqualTo("dismiss-sentinel s-0");
    all(IDLE);
    assertThat(next()).isEqualTo("set-up-sentinels s-0");
  }

  private static Map<String, String> with(Map<String, String> facts, String run) {
    var changed = new HashMap<>(facts);
    changed.put("sourceRunId", run);
    return changed;
  }

  @Test
  void aSourceThatRestartsWhileSentinelsKnowNothingIsReplaced() {
    all(IDLE);
    restartSource();

    assertThat(next()).matches("open-for-writes db-[12]");
  }

  @Test
  void sentinelsThatWereDeletedAreMissedAndNotDecidedFor() {
    sentinels.clear();
    assertThat(manager.report(spec(), seen(), memory).message())
        .contains("s-0", "the Unit doesn't exist");

    restartSource();

    assertThat(next()).contains("remove spec.sentinel");
    assertThat(memory.source()).contains("db-0");
  }

  private void restartSource() {
    starts = "again-";
    server(0, Optional.of(Address.NO_SOURCE), RedisServerState.DISCONNECTED);
    starts = "run-";
  }

  @Test
  void aSentinelThatTakesOneServerForTwoRediscoversAllAlsoWhileAnotherIsUnavailable() {
    sentinels.put("s-0", Reading.unknown(NOW, "no answer in time"));
    sentinels.put("s-2", Reading.of(knowing(at(1), own(1), at(2)), NOW));

    assertThat(next()).isEqualTo("reset-sentinel s-2");
  }

  @Test
  void aSourceThatReplicatesFromItselfIsMadeWritableAgain() {
    server(0, Optional.of(own(0)), RedisServerState.DISCONNECTED);
    all(knowing(own(0), at(1), at(2)));
    assertThat(next()).isEqualTo("reset-sentinel s-0");

    all(knowing());

    assertThat(next()).isEqualTo("open-for-writes db-0");
  }

  private static SentinelState knowing(Address... replicas) {
    return new SentinelState(
        Optional.of(at(0)), 0, 2, true, 2, replicas.length, false, Set.of(), List.of(replicas));
  }

  @Test
  void aServerThatCannotBeIsolatedIsNoReasonToResetSentinels() {
    isolated = true;

    assertThat(next()).doesNotContain("reset-sentinel");
  }

  @Test
  void aUnitThatIsRemovedIsNotWaitedForToBeIsolated() {
    var two =
        new SetView(
            "db",
            "replication",
            List.of(new Endpoint("db-0", "db-0", 6379), new Endpoint("db-1", "db-1", 6379)),
            "secret",
            Map.of(),
            "ClusterIP");

    assertThat(manager.specFor(two, Optional.of(spec()), memory).orElseThrow().replica())
        .extracting(Replica::name)
        .containsExactly("db-1");
  }

  @Test
  void serversSwitchToTlsOneAtATimeOnceTheSentinelsCanVerifyThem() {
    all(IDLE.withTls(Set.of("own")));
    assertThat(next()).startsWith("db-0 has a certificate");
    certified(0, Optional.empty(), false);
    certified(1, Optional.of(at(0)), false);
    certified(2, Optional.of(at(0)), false);
    assertThat(next()).startsWith("db-0 has an announceTlsPort");
    announcesTls = true;
    assertThat(next()).startsWith("Sentinel s-0 trusts the CA of db-0");

    all(IDLE.withTls(Set.of("own", "ca")));
    for (int replica : List.of(1, 2)) {
      assertThat(next()).isEqualTo("follow db-" + replica);
      certified(replica, Optional.of(tlsAt(0)), true);
    }
    for (int server = 0; server < 3; server++) {
      assertThat(next()).isEqualTo("announce db-" + server);
      announced.put("db-" + server, tlsAt(server));
      certified(0, Optional.empty(), true);
    }

    assertThat(((Decision.Perform) settle()).step().arguments())
        .containsEntry("sourcePort", "31000");
    all(watching(tlsAt(0), 0).withTls(Set.of("own", "ca")));
    assertThat(next()).isEqualTo("nothing");
    assertThat(manager.report(spec(), seen(), memory).ready()).isTrue();
  }

  @Test
  void aSentinelWithTheOtherProtocolMonitorsNothing() {
    sentinels.put("s-2", Reading.of(watching(at(0), 0).withTls(Set.of()), NOW));
    assertThat(next()).isEqualTo("dismiss-sentinel s-2");

    sentinels.put("s-2", Reading.of(IDLE.withTls(Set.of()), NOW));

    assertThat(next()).contains("s-2 and the servers don't agree on TLS");
  }

  @Test
  void replicationStaysEncryptedWhileNewSentinelsStart() {
    memory =
        new RedisSituation.Facts(memory)
            .withoutSentinel("s-0")
            .withoutSentinel("s-1")
            .withoutSentinel("s-2")
            .memory();
    announcesTls = true;
    certified(0, Optional.empty(), false);
    certified(1, Optional.of(tlsAt(0)), true);
    certified(2, Optional.of(tlsAt(0)), true);
    UNITS.forEach(unit -> sentinels.put(unit, Reading.unknown(NOW, "it is starting")));

    assertThat(settle()).isNotInstanceOf(Decision.Perform.class);
  }
}
