package io.upm.plugin.redis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.replication.RedisReplicationSpec.Monitor;
import io.upm.plugin.redis.replication.RedisServerState.ReplicationPosition;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three servers, of which {@code db-0} is the source, and their Sentinels. */
class ManagedSentinelsTest {
  private static final String HISTORY = "f".repeat(40);

  private final SetView set =
      new SetView(
          "db",
          "sentinel",
          List.of(endpoint("db-0"), endpoint("db-1"), endpoint("db-2")),
          "secret",
          Map.of(),
          "ClusterIP");
  private final RedisReplication manager = new RedisReplication();
  private final Map<String, RedisServerState> servers = new HashMap<>();
  private final Map<String, SentinelState> sentinels = new HashMap<>();
  private RedisReplicationSpec spec = manager.specFor(set, Optional.empty()).orElseThrow();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private Memory memory = Memory.EMPTY;

  private static Endpoint endpoint(String name) {
    return new Endpoint(name, name, 6379);
  }

  private static Address at(String name) {
    return new Address(name, 6379);
  }

  @BeforeEach
  void run() {
    servers.put("db-0", server("0", Optional.empty()));
    servers.put("db-1", server("1", Optional.of(at("db-0"))));
    servers.put("db-2", server("2", Optional.of(at("db-0"))));
    all(watching("db-0", 0));
    assertThat(settle()).isInstanceOf(Decision.Nothing.class);
  }

  private void all(SentinelState state) {
    set.units().forEach(unit -> sentinels.put(unit.name(), state));
  }

  private static RedisServerState server(String run, Optional<Address> upstream) {
    return new RedisServerState(
        run,
        "7.0.15",
        upstream,
        0,
        false,
        new ReplicationPosition(HISTORY, "", 7),
        3,
        RedisModel.READ,
        new RedisServerState.MinReplicas(1, FencingDelay.MAX_LAG),
        2,
        100,
        RedisServerState.Tls.NONE);
  }

  private static SentinelState watching(String source, long epoch) {
    return new SentinelState(
        Optional.of(at(source)), epoch, 2, true, 2, 2, false, Set.of(), List.of());
  }

  private static SentinelState busy(SentinelState state) {
    return new SentinelState(
        state.source(), state.epoch(), 2, true, 2, 2, true, state.preferred(), List.of());
  }

  private Decision decide() {
    var seen = new HashMap<String, Reading<RedisServerState>>();
    var heard = new HashMap<String, Reading<SentinelState>>();
    for (Endpoint unit : set.units()) {
      seen.put(unit.name(), reading(servers.get(unit.name())));
      heard.put(unit.name(), reading(sentinels.get(unit.name())));
    }
    return RedisGuards.create()
        .decide(
            spec,
            new RedisObservation(now, seen, Set.of(), Set.of(), heard, Map.of(), Map.of()),
            memory);
  }

  private <T> Reading<T> reading(@Nullable T value) {
    return value == null ? Reading.unknown(now, "no answer in time") : Reading.of(value, now);
  }

  /** Returns the first decision that is not a memory update. */
  private Decision settle() {
    Decision decision = decide();
    while (decision instanceof Decision.Remember remember) {
      memory = remember.memory();
      decision = decide();
    }
    return decision;
  }

  private String step() {
    return settle() instanceof Decision.Perform perform
        ? perform.step().kind() + " " + perform.step().node()
        : "nothing";
  }

  @Test
  void sentinelsThatWatchOverNobodyAreSetUpTogether() {
    all(new SentinelState(Optional.empty(), 0, 0, false, 0, 0, false, Set.of(), List.of()));

    assertThat(settle())
        .isInstanceOfSatisfying(
            Decision.Perform.class,
            perform -> {
              assertThat(perform.step().kind()).isEqualTo(RedisSteps.CONFIGURE_SENTINELS);
              assertThat(perform.step().arguments())
                  .containsEntry(RedisSteps.REPLICAS, "db-0,db-1,db-2")
                  .containsEntry(RedisSteps.QUORUM, "2");
            });
  }

  @Test
  void aPromotedReplicaIsFollowedBeforeTheSentinelsSaySo() {
    servers.remove("db-0");
    assertThat(settle()).isInstanceOf(Decision.WaitFor.class);
    servers.put("db-2", server("2", Optional.empty()));

    settle();

    assertThat(memory.source()).contains("db-2");
  }

  /** UPM never saw {@code db-2} in sync, so only the Sentinels' report can make it the source. */
  @Test
  void whatTheSentinelsSayCountsOnceItIsNewer() {
    servers.put("db-2", server("new", Optional.empty()));
    assertThat(step()).as("a former source that came back").isEqualTo("follow db-2");
    assertThat(memory.source()).contains("db-0");

    sentinels.put("db-1", watching("db-2", 1));
    settle();

    assertThat(memory.source()).contains("db-2");
    servers.put("db-0", server("back", Optional.empty()));
    all(watching("db-0", 0));
    settle();
    assertThat(memory.source()).as("an older word").contains("db-2");
  }

  @Test
  void aRestartedSourceIsReplacedByTheSentinelsUnlessTheyAreAtIt() {
    servers.put("db-0", server("again", Optional.of(Address.NO_SOURCE)));
    assertThat(step()).isEqualTo("have-sentinels-fail-over db-0");

    sentinels.put("db-1", busy(watching("db-0", 0)));
    assertThat(settle()).isInstanceOf(Decision.WaitFor.class);
    assertThat(memory.source()).contains("db-0");
  }

  @Test
  void allRestartedTheSourceGoesOn() {
    for (String name : List.of("db-0", "db-1", "db-2")) {
      servers.put(name, server("again " + name, Optional.of(Address.NO_SOURCE)));
    }

    assertThat(step()).isEqualTo("open-for-writes db-0");
  }

  @Test
  void aSwitchoverPreparesTheSentinelsBeforeClientsWait() {
    spec = manager.specFor(set.withRestarting("db-0"), Optional.of(spec)).orElseThrow();
    assertThat(step()).isEqualTo("set-priority db-1");

    RedisServerState next = server("1", Optional.of(at("db-0")));
    servers.put("db-1", withPriority(next, SentinelState.PREFERRED));
    assertThat(settle())
        .isInstanceOfSatisfying(
            Decision.WaitFor.class,
            wait ->
                assertThat(wait.predicate())
                    .startsWith("the Sentinels see db-1 as the preferred replica"));

    SentinelState told = watching("db-0", 0);
    sentinels.put(
        "db-2",
        new SentinelState(told.source(), 0, 2, true, 2, 2, false, Set.of(at("db-1")), List.of()));
    assertThat(step()).isEqualTo("hand-over db-0");

    servers.put("db-0", server("0", Optional.of(Address.NO_SOURCE)));
    assertThat(step()).isEqualTo("have-sentinels-fail-over db-2");

    now = now.plus(Duration.ofMinutes(1));
    assertThat(step()).as("given up").isEqualTo("open-for-writes db-0");
  }

  private static RedisServerState withPriority(RedisServerState state, int priority) {
    return new RedisServerState(
        state.runId(),
        state.version(),
        state.upstream(),
        state.missedPings(),
        state.syncing(),
        state.replication(),
        state.keys(),
        state.files(),
        state.minReplicas(),
        state.connectedReplicas(),
        priority,
        state.tls());
  }

  /** This happens after scaling in from five units to three. */
  @Test
  void sentinelsForgetThoseThatAreGoneOneByOne() {
    all(new SentinelState(Optional.of(at("db-0")), 0, 2, true, 4, 4, false, Set.of(), List.of()));
    assertThat(step()).isEqualTo("reset-sentinel db-0");

    sentinels.put(
        "db-0",
        new SentinelState(Optional.of(at("db-0")), 0, 2, true, 0, 2, false, Set.of(), List.of()));
    assertThat(step()).as("while it looks for the others").isEqualTo("nothing");

    sentinels.put("db-0", watching("db-0", 0));
    assertThat(step()).isEqualTo("reset-sentinel db-1");
  }

  @Test
  void whatSentinelsWouldUndoIsRefused() {
    var monitor = new Monitor("a b", 26379, 3000);
    var replica = spec.replica().getFirst();
    var isolated =
        new RedisReplicationSpec.Replica(
            replica.name(),
            replica.host(),
            6379,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            true,
            false,
            Optional.empty());

    assertThat(
            manager.validate(
                new RedisReplicationSpec(
                    spec.secret(),
                    Optional.empty(),
                    spec.source(),
                    List.of(isolated),
                    spec.service(),
                    List.of("sentinel-0"),
                    Optional.of(monitor))))
        .extracting(problem -> problem.field())
        .containsExactly("spec.monitor.name", "spec.sentinel", "spec.replica.isolated");
  }
}
