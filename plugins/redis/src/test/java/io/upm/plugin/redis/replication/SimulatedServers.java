package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Replica;
import io.upm.plugin.redis.replication.RedisReplicationSpec.SecretRef;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Source;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import io.upm.testkit.simulation.Engines;
import io.upm.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The servers of one topology, and what the plugin's {@code RedisObserve} and {@code RedisAct} do
 * to them.
 */
final class SimulatedServers
    implements Engines<RedisReplicationSpec, RedisServerState, RedisObservation> {
  private static final String WISH = "is wished for as the source";
  private static final String FENCE = "is isolated for a while";
  private static final String SWITCH = "and all others have appendonly switched";
  private static final String USER = "and all others get a user for replicas";

  /** The maximum age of the check of all servers when one of them is made writable. */
  private static final Duration FRESH = Duration.ofSeconds(5);

  private static final Duration MOST_FENCED = Duration.ofSeconds(20);

  /**
   * How long two servers may both accept writes after a thaw, or after a jump of the runtime's
   * clock.
   */
  private static final Duration EXCUSED = Duration.ofSeconds(10);

  /** Values of min-replicas-max-lag in a manual setup. The default of Redis is 10 seconds. */
  private static final List<Integer> LAGS = List.of(0, 1, 3, 10);

  private final World world;
  private final Map<String, SimulatedServer> servers = new LinkedHashMap<>();
  private final Set<String> isolated = new TreeSet<>();

  /** When the other servers were checked for each step. */
  private final IdentityHashMap<Step, Instant> looked = new IdentityHashMap<>();

  private String wish;
  private boolean appends;
  private Duration drift = Duration.ZERO;
  private Instant excused = Instant.EPOCH;

  /**
   * @param ways the bugs to inject into the agents
   */
  SimulatedServers(World world, List<String> names, Set<AgentMutant> ways) {
    this.world = world;
    this.wish = names.getFirst();
    this.appends = world.chance().oneIn(2);
    for (String name : names) {
      var files = new SimulatedFiles(world, appends, ways);
      servers.put(
          name, new SimulatedServer(name, world, servers, files, new SimulatedUsers(world, ways)));
    }
    servers.values().forEach(SimulatedServer::start);
    if (world.chance().oneIn(4)) {
      server(wish).serve(world.chance().pick(LAGS));
    }
  }

  private SimulatedServer server(String name) {
    return Objects.requireNonNull(servers.get(name), name);
  }

  private boolean answers(String name) {
    return world.network().connects(World.RUNTIME, name);
  }

  @Override
  public List<String> nodes() {
    return List.copyOf(servers.keySet());
  }

  @Override
  public RedisReplicationSpec spec() {
    int port = SimulatedServer.PORT;
    return new RedisReplicationSpec(
        new SecretRef("secret", "admin"),
        Optional.empty(),
        new Source(wish, wish, port, Optional.empty(), Optional.empty(), Optional.empty()),
        servers.keySet().stream()
            .filter(name -> !name.equals(wish))
            .map(name ->
                new Replica(
                    name,
                    name,
                    port,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    isolated.contains(name),
                    false,
                    Optional.empty()))
            .toList(),
        new ClientServices("ClusterIP"),
        List.of(),
        Optional.empty());
  }

  @Override
  public RedisServerState read(String node) {
    return server(node).state();
  }

  /** Replicas that were read a moment before their source are read once more. */
  @Override
  public RedisObservation observation(Map<String, Reading<RedisServerState>> first) {
    long most = RedisObservation.sourceOffset(first.values());
    var readings = new HashMap<>(first);
    readings.replaceAll((name, reading) ->
        reading.value().filter(state -> state.mayBeBehind(most) && answers(name)).isPresent()
            ? Reading.of(read(name), world.clock(World.RUNTIME))
            : reading);
    Set<String> ended =
        servers.keySet().stream()
            .filter(name -> !Objects.requireNonNull(readings.get(name)).known())
            .filter(name -> world.network().refuses(World.RUNTIME, name))
            .collect(Collectors.toSet());
    Set<String> hung =
        servers.keySet().stream()
            .filter(name -> world.network().isUp(name) && !world.network().runs(name))
            .collect(Collectors.toSet());
    return new RedisObservation(
        world.clock(World.RUNTIME), readings, ended, hung, Map.of(), Map.of(), Map.of());
  }

  @Override
  public void check(Step step) {
    looked.put(step, world.now());
    switch (step.kind()) {
      case RedisSteps.MAKE_WRITABLE -> checkOthers(step);
      case RedisSteps.REPLICATE -> checkSource(step);
      default -> {}
    }
  }

  private void checkOthers(Step step) {
    List<String> apart = List.of(step.argument(RedisSteps.FOREIGN).split(",", -1));
    servers.values().stream()
        .filter(other -> !other.name.equals(step.node()) && !apart.contains(other.name))
        .filter(other -> answers(other.name) && other.isMaster())
        .findFirst()
        .ifPresent(other -> {
          throw changed(step, other.name + " takes writes");
        });
  }

  private void checkSource(Step step) {
    SimulatedServer source = server(step.argument(RedisSteps.SOURCE));
    boolean same =
        source.isMaster() && source.runId().equals(step.argument(RedisSteps.SOURCE_RUN_ID));
    if (!answers(source.name) || !same) {
      throw changed(step, source.name + " is not the source");
    }
  }

  @Override
  public void act(Step step) {
    SimulatedServer server = server(step.node());
    if (step.kind().equals(RedisSteps.DETACH_REPLICAS)) {
      leave(step);
      return;
    }
    if (!server.runId().equals(step.argument(RedisSteps.RUN_ID))) {
      throw changed(step, "it was restarted");
    }
    if (server.isLoading() && !step.kind().equals(RedisSteps.REQUIRE_REPLICAS)) {
      throw changed(step, "it reads its files");
    }
    switch (step.kind()) {
      case RedisSteps.MAKE_READ_ONLY -> {
        server.holdsWrites = false;
        server.follow(Address.NO_SOURCE);
      }
      case RedisSteps.MAKE_WRITABLE -> open(server, step);
      case RedisSteps.REPLICATE -> {
        server.holdsWrites = false;
        server.follow(server(step.argument(RedisSteps.SOURCE)).address());
      }
      case RedisSteps.REQUIRE_REPLICAS ->
          server.need.set(Integer.parseInt(step.argument(RedisSteps.COUNT)));
      case RedisSteps.HAND_OVER -> handOver(server, step);
      default -> throw new IllegalArgumentException("there is no step " + step.kind());
    }
  }

  private void leave(Step step) {
    List<SimulatedServer> replicas =
        List.of(step.argument(RedisSteps.REPLICAS).split(",", -1)).stream()
            .map(this::server)
            .toList();
    replicas.stream()
        .filter(one -> answers(one.name))
        .forEach(one -> {
          one.holdsWrites = true;
          one.follow(Address.NO_SOURCE);
        });
    if (!replicas.stream().allMatch(one -> answers(one.name))) {
      throw changed(step, "a server does not answer");
    }
  }

  private void open(SimulatedServer server, Step step) {
    if (world.now().isAfter(looked.getOrDefault(step, Instant.EPOCH).plus(FRESH))) {
      throw changed(step, "the last check of the other servers is too old");
    }
    server.lead();
  }

  private void handOver(SimulatedServer server, Step step) {
    String to = step.argument(RedisSteps.TO);
    if (!answers(to) || !server.handOver(server(to))) {
      throw changed(step, to + " did not get everything");
    }
  }

  private static PluginException changed(Step step, String how) {
    return PluginException.retryable(
        "%s on %s was skipped because the state changed: %s"
            .formatted(step.kind(), step.node(), how),
        null);
  }

  @Override
  public void crash(String node) {
    server(node).crash(mayLoseData(node));
  }

  @Override
  public void start(String node) {
    server(node).start();
  }

  /** A volume may be lost only if all other servers have every confirmed row. */
  @Override
  public boolean mayLoseData(String node) {
    return servers.values().stream()
        .filter(other -> !other.name.equals(node))
        .allMatch(other -> world.writes().missingIn(other.rows()).isEmpty());
  }

  @Override
  public void loseData(String node) {
    server(node).loseVolume();
  }

  @Override
  public void write(String node, int row) {
    server(node).write(row);
  }

  @Override
  public Optional<String> wrong() {
    excuse();
    List<SimulatedServer> confirming =
        servers.values().stream().filter(SimulatedServer::confirms).toList();
    if (confirming.size() > 1) {
      return Optional.of("two confirm writes\n" + this);
    }
    boolean two = servers.values().stream().filter(SimulatedServer::takesWrites).count() > 1;
    if (two && world.now().isAfter(excused.plus(EXCUSED))) {
      return Optional.of("two take writes\n" + this);
    }
    return confirming.stream()
        .findFirst()
        .flatMap(writer -> {
          BitSet missing = world.writes().missingIn(writer.rows());
          return missing.isEmpty()
              ? Optional.empty()
              : Optional.of(
                  "%s takes writes and lacks confirmed rows: %s\n%s"
                      .formatted(writer.name, missing, this));
        });
  }

  /** A server that thaws counts its replicas only a moment later. */
  private void excuse() {
    Duration now = Duration.between(world.now(), world.clock(World.RUNTIME));
    boolean frozen =
        servers.keySet().stream()
            .anyMatch(name -> world.network().isUp(name) && !world.network().runs(name));
    if (frozen || !now.equals(drift)) {
      excused = world.now();
      drift = now;
    }
  }

  @Override
  public Optional<String> unsettled(Memory memory) {
    SimulatedServer source = memory.source().map(this::server).orElse(null);
    if (source == null || !source.takesWrites()) {
      return Optional.of("no server takes writes\n" + this);
    }
    if (servers.values().stream().anyMatch(server -> server.holdsWrites)) {
      return Optional.of("a server still holds writes\n" + this);
    }
    return servers.values().stream()
        .filter(server -> !isolated.contains(server.name) && !server.rows().equals(source.rows()))
        .findFirst()
        .map(server ->
            "%s does not hold what %s holds\n%s".formatted(server.name, source.name, this));
  }

  /** Acts as a user who knows which server has all confirmed writes, and keeps its data. */
  @Override
  public void help(Decision.WaitFor awaited) {
    SimulatedServer best =
        servers.values().stream()
            .max(
                Comparator.comparing(
                        (SimulatedServer one) -> world.writes().missingIn(one.rows()).isEmpty())
                    .thenComparing(one -> one.rows().cardinality()))
            .orElseThrow();
    if (awaited.unblock().contains("spec.source")) {
      world.note("the user names %s", best.name);
      wish = best.name;
      isolated.remove(best.name);
    }
    if (awaited.unblock().startsWith("run FLUSHALL")) {
      servers.values().stream()
          .filter(one -> one != best && awaited.predicate().startsWith(one.name + " "))
          .forEach(SimulatedServer::flush);
    }
  }

  @Override
  public List<String> incidents() {
    return List.of(WISH, FENCE, SWITCH, USER);
  }

  @Override
  public void happen(String incident, String node) {
    switch (incident) {
      case WISH -> {
        wish = node;
        isolated.remove(node);
      }
      case SWITCH -> {
        appends = !appends;
        servers.values().forEach(one -> one.files.want(appends, world.network().isUp(one.name)));
      }
      case USER -> servers.values().forEach(one -> one.users.add());
      default -> isolate(node);
    }
  }

  private void isolate(String node) {
    if (!node.equals(wish) && isolated.isEmpty()) {
      isolated.add(node);
      world.after(
          world.chance().between(Duration.ofSeconds(1), MOST_FENCED), () -> isolated.remove(node));
    }
  }

  @Override
  public String toString() {
    return servers.values().stream()
        .map(SimulatedServer::toString)
        .collect(Collectors.joining("\n"));
  }
}
