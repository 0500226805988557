package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Replica;
import io.upm.plugin.redis.replication.RedisReplicationSpec.SecretRef;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Source;
import io.upm.plugin.redis.replication.RedisServerState.Files;
import io.upm.plugin.redis.replication.RedisServerState.ReplicationPosition;
import io.upm.plugin.redis.replication.RedisServerState.Volume;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Models servers as far as decisions depend on them, with clients that write and call WAIT. */
public final class RedisModel {
  /** The files of a server that has loaded its AOF. */
  public static final Files READ = new Files(false, true, Volume.CURRENT);

  final Map<String, Server> servers = new LinkedHashMap<>();
  final List<String> journal = new ArrayList<>();

  /** The writes that WAIT confirmed to be on a replica. */
  final Set<Integer> confirmed = new TreeSet<>();

  RedisReplicationSpec spec;
  Memory memory = Memory.EMPTY;
  Instant now = Instant.parse("2026-01-01T00:00:00Z");

  /** The offset within each second at which servers count their replicas. */
  Duration count = Duration.ZERO;

  /** Falsifies the observation before the decision sees it. */
  UnaryOperator<RedisObservation> eyes = UnaryOperator.identity();

  private int writes;
  private int names;

  RedisModel(String... members) {
    for (String name : members) {
      servers.put(name, new Server(name));
    }
    this.spec = preferring(members[0]);
  }

  RedisReplicationSpec preferring(String source) {
    return new RedisReplicationSpec(
        new SecretRef("secret", "admin"),
        Optional.empty(),
        new Source(source, source, 6379, Optional.empty(), Optional.empty(), Optional.empty()),
        servers.keySet().stream()
            .filter(name -> !name.equals(source))
            .map(name ->
                new Replica(
                    name,
                    name,
                    6379,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    false,
                    Optional.empty()))
            .toList(),
        new ClientServices("ClusterIP"),
        List.of(),
        Optional.empty());
  }

  /** Returns the same spec with one replica isolated. */
  RedisReplicationSpec isolating(String name) {
    return new RedisReplicationSpec(
        spec.secret(),
        spec.aesSecret(),
        spec.source(),
        spec.replica().stream()
            .map(one ->
                new Replica(
                    one.name(),
                    one.host(),
                    one.port(),
                    one.announceHost(),
                    one.announcePort(),
                    Optional.empty(),
                    one.name().equals(name),
                    false,
                    Optional.empty()))
            .toList(),
        spec.service(),
        spec.sentinel(),
        spec.monitor());
  }

  /** One server. Each begins read-only, as UPM starts it. */
  final class Server {
    final String name;
    String run;
    boolean up = true;

    /** Only clients can reach the server. UPM and the other servers can't. */
    boolean cut;

    /** UPM can't reach the server, but everything else can. */
    boolean unseen;

    /**
     * Nothing that the server sends arrives. It still gets its replicas' acknowledgements until
     * they are detached, and doesn't notice their disconnect.
     */
    boolean mute;

    /** The error that the server returns to every command, or empty if it answers normally. */
    String busy = "";

    Optional<Address> upstream = Optional.of(Address.NO_SOURCE);
    List<Integer> data = new ArrayList<>();
    String history;
    String former = "";
    int needed;

    /** The initial value is that of the configuration file. */
    int lag = FencingDelay.LONGEST_SUPPORTED_LAG;

    int priority = 100;
    String version = "7.0.15";
    Files files = READ;

    boolean holdsWrites;

    /** Whether clients are still routed to the server, and come back when they are disconnected. */
    boolean routedTo;

    /** Whether its agent reports that it hangs. */
    boolean hangs;

    private final Map<String, Instant> heard = new HashMap<>();

    Server(String name) {
      this.name = name;
      this.run = fresh("run");
      this.history = fresh("history");
    }

    /** Restarts the server, which is then loading and has no keys yet. */
    void beginsToRead() {
      restart();
      files = new Files(true, files.hasAof(), Volume.CURRENT);
    }

    void hasRead() {
      files = READ;
    }

    /** Restarts the server with the keys and the replication offset of its last snapshot. */
    void restartWithSnapshot(int keys) {
      String place = history;
      restart();
      history = place;
      data = new ArrayList<>(data.subList(0, keys));
      files = new Files(false, false, Volume.CURRENT);
    }

    /** Restarts the server as from an AOF: it keeps its data, but loses its replication ID. */
    void restart() {
      up = true;
      hangs = false;
      holdsWrites = false;
      run = fresh("run");
      history = fresh("history");
      former = "";
      upstream = Optional.of(Address.NO_SOURCE);
      needed = 0;
      lag = FencingDelay.LONGEST_SUPPORTED_LAG;
      heard.clear();
    }

    boolean answers() {
      return up && !hangs && !cut && !unseen && !mute && busy.isEmpty();
    }

    boolean isConnectedTo(Server source) {
      return up
          && source.up
          && !cut
          && !source.cut
          && !source.mute
          && !source.hangs
          && !hangs
          && source.busy.isEmpty()
          && source.upstream.isEmpty()
          && upstream.filter(new Address(source.name, 6379)::equals).isPresent();
    }

    /**
     * Like Redis, it counts its replicas once per second, and measures their lag in whole seconds.
     */
    boolean takesWrites() {
      long counted = now.minus(count).getEpochSecond();
      Instant at = Instant.ofEpochSecond(counted).plus(count);
      long there =
          heard.values().stream()
              .filter(last -> at.getEpochSecond() - last.getEpochSecond() <= lag)
              .count();
      return up && upstream.isEmpty() && there >= needed;
    }

    RedisServerState state() {
      boolean linked = servers.values().stream().anyMatch(this::isConnectedTo);
      long keys = files.loading() ? 0 : data.size();
      return new RedisServerState(
          run,
          version,
          upstream,
          linked ? 0 : RedisServerState.DISCONNECTED,
          false,
          new ReplicationPosition(history, former, keys),
          keys,
          files,
          new RedisServerState.MinReplicas(needed, lag),
          (int) servers.values().stream().filter(other -> other.isConnectedTo(this)).count(),
          priority,
          RedisServerState.Tls.NONE,
          new RedisServerState.Hold(holdsWrites, holdsWrites && routedTo ? 1 : 0));
    }
  }

  private String fresh(String what) {
    names++;
    return what + names;
  }

  Server server(String name) {
    return Optional.ofNullable(servers.get(name)).orElseThrow();
  }

  void pass(Duration time) {
    now = now.plus(time);
  }

  /** Copies each source's data to its replicas. */
  void replicate() {
    servers.values().forEach(this::replicate);
  }

  int replicate(Server replica) {
    for (Server source : servers.values()) {
      if (source.mute
          && replica.upstream.filter(new Address(source.name, 6379)::equals).isPresent()) {
        source.heard.put(replica.name, now);
      }
      if (replica.isConnectedTo(source)) {
        replica.data = new ArrayList<>(source.data);
        replica.history = source.history;
        replica.former = source.former;
        source.heard.put(replica.name, now);
        return 1;
      }
    }
    return 0;
  }

  /** Writes a key, and waits for one replica. Only those in {@code inTime} can confirm it. */
  void write(Server server, List<Server> inTime) {
    if (!server.takesWrites()) {
      return;
    }
    writes++;
    server.data.add(writes);
    long have =
        inTime.stream()
            .filter(replica -> replica.isConnectedTo(server))
            .filter(replica -> replicate(replica) == 1)
            .count();
    if (have > 0) {
      confirmed.add(writes);
    }
  }

  List<String> writable() {
    return servers.values().stream()
        .filter(Server::takesWrites)
        .map(server -> server.name)
        .toList();
  }

  Decision turn() {
    Decision decision =
        RedisFailoverModes.decide(new RedisSituation(spec, eyes.apply(observe()), memory));
    switch (decision) {
      case Decision.Perform perform -> {
        journal.add(perform.step().kind() + " " + perform.step().node());
        act(perform.step());
      }
      case Decision.Remember remember -> {
        journal.add("remember: " + remember.reason());
        memory = remember.memory();
      }
      case Decision.Call call -> throw new AssertionError(call);
      case Decision.Nothing nothing -> {}
      case Decision.WaitFor wait -> {}
    }
    return decision;
  }

  /** Runs the loop until there is nothing left to do, and advances the clock while it waits. */
  Decision settle() {
    Decision last = new Decision.Nothing();
    for (int turn = 0; turn < 100; turn++) {
      last = turn();
      if (last instanceof Decision.Nothing) {
        return last;
      }
      boolean waits = last instanceof Decision.WaitFor;
      if (waits && memory.intent().isEmpty() && !last.toString().contains("no longer routed")) {
        return last;
      }
      pass(waits ? Duration.ofSeconds(1) : Duration.ofMillis(50));
      replicate();
    }
    throw new AssertionError("it doesn't settle: " + journal);
  }

  private RedisObservation observe() {
    Map<String, Reading<RedisServerState>> readings = new LinkedHashMap<>();
    servers.forEach((name, server) ->
        readings.put(
            name,
            server.answers()
                ? Reading.of(server.state(), now)
                : Reading.unknown(now, server.busy.isEmpty() ? "no answer" : server.busy)));
    Set<String> ended =
        servers.values().stream()
            .filter(server -> !server.up && !server.cut && !server.unseen)
            .map(server -> server.name)
            .collect(Collectors.toSet());
    Set<String> hung =
        servers.values().stream()
            .filter(server -> server.hangs)
            .map(server -> server.name)
            .collect(Collectors.toSet());
    return new RedisObservation(
        now, readings, ended, hung, Map.of(), Map.of(), Map.of(), hung, List.of());
  }

  private void act(Step step) {
    Server server = server(step.node());
    if (Set.of(RedisSteps.MAKE_READ_ONLY, RedisSteps.MAKE_WRITABLE, RedisSteps.REPLICATE)
        .contains(step.kind())) {
      server.holdsWrites = false;
    }
    switch (step.kind()) {
      case RedisSteps.REDIRECT_CLIENTS -> pass(Duration.ofMillis(500));
      case RedisSteps.KILL_SERVER -> server.restart();
      case RedisSteps.MAKE_READ_ONLY -> server.upstream = Optional.of(Address.NO_SOURCE);
      case RedisSteps.DETACH_REPLICAS ->
          List.of(step.argument(RedisSteps.REPLICAS).split(",", -1))
              .forEach(name -> {
                server(name).upstream = Optional.of(Address.NO_SOURCE);
                server(name).holdsWrites = true;
              });
      case RedisSteps.MAKE_WRITABLE -> {
        server.needed = 0;
        server.upstream = Optional.empty();
        server.former = server.history;
        server.history = fresh("history");
      }
      case RedisSteps.REPLICATE ->
          server.upstream =
              Optional.of(
                  new Address(
                      step.argument(RedisSteps.HOST),
                      Integer.parseInt(step.argument(RedisSteps.PORT))));
      case RedisSteps.REQUIRE_REPLICAS -> {
        server.lag = Math.min(server.lag, FencingDelay.MAX_LAG);
        server.needed = Integer.parseInt(step.argument(RedisSteps.COUNT));
      }
      case RedisSteps.HAND_OVER -> {
        if (replicate(server(step.argument(RedisSteps.TO))) == 1) {
          server.upstream = Optional.of(Address.NO_SOURCE);
          server.holdsWrites = true;
          server(step.argument(RedisSteps.TO)).holdsWrites = true;
        }
      }
      default -> throw new AssertionError(step.toString());
    }
  }
}
