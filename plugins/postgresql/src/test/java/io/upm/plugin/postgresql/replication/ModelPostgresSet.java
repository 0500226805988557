package io.upm.plugin.postgresql.replication;

import static java.util.Objects.requireNonNull;

import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec.Promotion;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec.Standby;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import io.upm.testkit.simulation.Engines;
import io.upm.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Models the servers, the agents and the user of one simulated history. */
final class ModelPostgresSet
    implements Engines<PostgresReplicationSpec, PostgresState, PostgresObservation> {
  private static final String SWITCH = "is wished";
  private static final String REBUILD = "is rebuilt";
  private static final String RECYCLE = "removes old WAL";
  private static final Duration TICK = Duration.ofMillis(400);
  private static final List<LogicalSlot> FEED =
      List.of(new LogicalSlot("feed", /* failsOver= */ true, /* active= */ false));

  private final World world;
  private final String mode;
  private final int needed;
  private final boolean hasConsumer;
  private final Map<String, ModelPostgres> servers = new TreeMap<>();
  private final Set<String> timelines = new HashSet<>();
  private String wished = "a";
  private Optional<Promotion> promotion = Optional.empty();
  private Optional<String> wrong = Optional.empty();
  private Memory memory = Memory.EMPTY;

  /** Whether commits have begun to wait for standbys. From then on, none may be lost. */
  private boolean promised;

  private BitSet inherited = new BitSet();
  private long opened = -1;
  private String leader = "";

  ModelPostgresSet(World world, String mode, int units, boolean hasConsumer) {
    this.hasConsumer = hasConsumer;
    this.world = world;
    this.mode = mode;
    this.needed = units / 2;
    this.promised = mode.equals(PostgresEngine.ASYNC);
    List.of("a", "b", "c", "d", "e")
        .subList(0, units)
        .forEach(name -> servers.put(name, new ModelPostgres(name)));
    servers.values().forEach(this::tick);
  }

  private void tick(ModelPostgres server) {
    world.after(
        world.chance().between(Duration.ofMillis(20), TICK.multipliedBy(2)), () -> tick(server));
    if (world.network().runs(server.name) && !server.primary) {
      server.replayed = Math.min(server.log.size(), server.replayed + 1 + world.chance().below(16));
    }
    String slot = "upm_" + server.name;
    for (ModelPostgres other : servers.values()) {
      boolean linked = server.upstream.startsWith(other.name, "host=".length()) && !server.primary;
      if (linked
          && world.network().connects(server.name, other.name)
          && server.canReceiveFrom(other)) {
        server.receive(other, 1 + world.chance().below(8), world.now());
        other.flushed.put(slot, server.log.size());
        acknowledge(other);
        if (isConsumerRunning()) {
          server.logicalSlots = other.logicalSlots;
        }
      } else {
        other.flushed.remove(slot);
      }
    }
  }

  /** A standby gets a usable copy of the slot only while its consumer runs. */
  private boolean isConsumerRunning() {
    return world.now().getEpochSecond() % 20 < 5;
  }

  /** Checks that a decision loses the slot only without a primary, and never silently. */
  void checkSlot(Decision decision, PostgresObservation seen) {
    if (decision instanceof Decision.Perform(Step step)
        && step.kind().equals(PostgresSteps.SHUT_DOWN)) {
      Intent intent = memory.intent().orElseThrow();
      require(
          !intent.kind().equals(PostgresFailover.SWITCHOVER)
              || !hasSlot(seen, step.node())
              || hasSlot(seen, intent.target()),
          "a switchover discards a logical slot");
    } else if (decision instanceof Decision.Remember(Memory next, String _)
        && !next.source().equals(memory.source())
        && memory.fact("logicalSlots").isPresent()
        && !hasSlot(seen, next.source().orElseThrow())) {
      world.count("slot lost");
      require(
          next.intent().orElseThrow().notes().getOrDefault(Intent.LOSS, "").contains("feed"),
          "a logical slot is lost silently");
    }
  }

  private static boolean hasSlot(PostgresObservation seen, String node) {
    return requireNonNull(seen.servers().get(node))
        .value()
        .filter(state -> !state.logicalSlots().isEmpty())
        .isPresent();
  }

  private void acknowledge(ModelPostgres server) {
    if (server.waiting.isEmpty()) {
      return;
    }
    int wanted = server.awaited.isEmpty() ? 0 : server.awaited.charAt("ANY ".length()) - '0';
    List<String> names = List.of(server.awaited.split("[(),]"));
    server.waiting.removeIf(position -> {
      if (server.flushed.entrySet().stream()
              .filter(one -> names.contains(one.getKey()) && one.getValue() > position)
              .count()
          < wanted) {
        return false;
      }
      promised |= wanted > 0 && CommitQuorum.readFrom(memory).requiredAcks() > 0;
      require(
          wanted > 0 || !promised || CommitQuorum.readFrom(memory).requiredAcks() == 0,
          server.name + " acknowledges by itself");
      int row = server.log.get(position);
      if (promised) {
        world.writes().acknowledge(row);
        require(
            server.name.equals(leader) || inherited.get(row),
            "%s acknowledges beside %s".formatted(server.name, leader));
      }
      return true;
    });
  }

  private void require(boolean rule, String broken) {
    wrong = wrong.or(() -> rule ? Optional.empty() : Optional.of(broken));
  }

  @Override
  public List<String> nodes() {
    return List.copyOf(servers.keySet());
  }

  @Override
  public PostgresReplicationSpec spec() {
    return new PostgresReplicationSpec(
        mode,
        new PostgresReplicationSpec.Users("secret", "postgres", "replication"),
        Optional.empty(),
        new ListedServer(wished, wished, 1),
        nodes().stream()
            .filter(name -> !name.equals(wished))
            .map(name -> new Standby(name, name, 1, false))
            .toList(),
        new PostgresReplicationSpec.Service("ClusterIP", 30),
        new PostgresReplicationSpec.Failover(true, 0, needed),
        promotion);
  }

  /** Sets the status that the user reads. */
  void sees(Memory status) {
    memory = status;
  }

  @Override
  public PostgresState read(String node) {
    return requireNonNull(servers.get(node)).state(world.now());
  }

  @Override
  public PostgresObservation observation(Map<String, Reading<PostgresState>> readings) {
    return new PostgresObservation(
        world.clock(World.RUNTIME),
        readings,
        servers.keySet(),
        Set.of(),
        Map.of(),
        ReplicationTrust.NONE,
        OptionalInt.of(0),
        servers.values().stream()
            .filter(server -> server.armed)
            .map(server -> server.name)
            .collect(Collectors.toSet()),
        Map.of(),
        Map.of(),
        UnreplicatedDataGuard.Observed.NOTHING);
  }

  @Override
  public void check(Step step) {}

  @Override
  public void act(Step step) {
    if (step.kind().equals(PostgresSteps.STOP_RECEIVING)) {
      others(step).forEach(one -> one.upstream = "");
      return;
    }
    if (step.kind().equals(PostgresSteps.PROMOTE)) {
      others(step).forEach(one -> follow(one, step.node()));
    }
    ModelPostgres server = requireNonNull(servers.get(step.node()));
    boolean interrupted =
        step.kind().equals(PostgresSteps.PROMOTE)
            && PostgresSteps.canPromoteBeforeSettings(step, read(server.name))
            && world.chance().below(4) == 0;
    if (!step.argument("life").equals(server.name + server.life) || !stamp(server, step)) {
      throw GuardedStep.changed(step, "it is another");
    }
    if (PostgresSteps.isOutdated(step, read(server.name))) {
      throw GuardedStep.changed(step, "its role or its synchronous standbys have changed");
    }
    switch (step.kind()) {
      case PostgresSteps.PROMOTE -> {
        promote(server, step);
        if (interrupted) {
          server.epoch--;
          server.awaited = CommitQuorum.BLOCK_ALL_COMMITS;
        }
      }
      case PostgresSteps.SHUT_DOWN -> {
        if (!server.armed) {
          throw GuardedStep.changed(step, "it is not armed");
        }
        restartCleanly(server);
        others(step).stream()
            .filter(_ -> world.chance().below(4) > 0)
            .forEach(standby -> standby.upstream = "");
      }
      case PostgresSteps.FOLLOW -> follow(server, step.argument(PostgresSteps.UPSTREAM));
      case PostgresSteps.SET_SYNCHRONOUS_STANDBYS -> {
        server.awaited = step.argument(PostgresSteps.SYNCHRONOUS_STANDBYS);
        server.standing = StandbyStart.inSyncMarker(server.name);
        acknowledge(server);
      }
      case PostgresSteps.MARK_IN_SYNC -> server.standing = StandbyStart.inSyncMarker(server.name);
      case PostgresSteps.FENCE_STALE_PRIMARY -> server.restart();
      default -> server.slots.addAll(NamesFact.split(step.argument(PostgresSteps.NAMES)));
    }
  }

  private void restartCleanly(ModelPostgres server) {
    servers.values().stream()
        .filter(one ->
            server.flushed.containsKey(PostgresSteps.slotName(one.name))
                && !one.upstream.isEmpty()
                && world.network().connects(one.name, server.name)
                && one.canReceiveFrom(server))
        .forEach(one -> one.receive(server, server.log.size(), Instant.EPOCH));
    server.restart();
  }

  private List<ModelPostgres> others(Step step) {
    return NamesFact.split(step.argument(PostgresSteps.NAMES)).stream()
        .map(servers::get)
        .filter(one -> world.network().connects(World.RUNTIME, one.name) && stamp(one, step))
        .toList();
  }

  private static boolean stamp(ModelPostgres server, Step step) {
    long epoch = Long.parseLong(step.argument(PostgresSteps.EPOCH));
    server.epoch = Math.max(server.epoch, epoch);
    return server.epoch == epoch;
  }

  private void follow(ModelPostgres server, String primary) {
    if (!server.primary) {
      server.upstream =
          new PostgresSteps(spec(), 0)
              .primaryConninfo(server.name, new ListedServer(primary, primary, 1));
      server.awaited = spec().isSynchronous() ? CommitQuorum.BLOCK_ALL_COMMITS : "";
    }
  }

  private void promote(ModelPostgres server, Step step) {
    server.upstream = "";
    server.awaited = step.argument(PostgresSteps.SYNCHRONOUS_STANDBYS);
    server.standing = StandbyStart.inSyncMarker(server.name);
    if (!server.primary) {
      server.promote(
          Math.max(server.timeline + 1, Integer.parseInt(step.argument(PostgresSteps.TIMELINE))));
      require(
          timelines.add(server.system + "/" + server.timeline),
          "timeline %d is opened twice".formatted(server.timeline));
    }
    if (server.epoch > opened) {
      opened = server.epoch;
      leader = server.name;
      inherited = server.rows();
      require(
          world.writes().missingIn(inherited).isEmpty(),
          server.name + " is promoted without acknowledged rows");
    }
    others(step).forEach(one -> server.slots.add(PostgresSteps.slotName(one.name)));
  }

  @Override
  public void call(Decision.Call call) {
    ModelPostgres server = requireNonNull(servers.get(call.node()));
    if (!world.network().runs(server.name)) {
      throw PluginException.retryable("its agent is away", null);
    }
    if (call.action().equals(RestartAsStandby.NAME)) {
      server.armed = server.primary && "true".equals(call.parameters().get("armed"));
      if (!server.armed) {
        restartCleanly(server);
      }
      return;
    }
    ModelPostgres donor =
        requireNonNull(servers.get(requireNonNull(call.parameters().get(ActionDescriptor.DONOR))));
    if (server.epoch > Long.parseLong(requireNonNull(call.parameters().get(PostgresSteps.EPOCH)))
        || !donor.primary
        || !world.network().connects(server.name, donor.name)) {
      throw PluginException.retryable("it is too late, or the donor is away", null);
    }
    world.count(requireNonNull(call.parameters().get("former")));
    server.copy(donor);
  }

  @Override
  public void crash(String node) {
    requireNonNull(servers.get(node)).restart();
  }

  @Override
  public void start(String node) {}

  /** Only one volume is lost at a time, and only if another server has all acknowledged rows. */
  @Override
  public boolean mayLoseData(String node) {
    return promised
        && mode.equals(PostgresEngine.SYNC)
        && servers.values().stream()
            .allMatch(one -> one.standing.equals(StandbyStart.inSyncMarker(one.name)))
        && servers.values().stream()
            .anyMatch(
                one -> !one.name.equals(node) && world.writes().missingIn(one.rows()).isEmpty());
  }

  @Override
  public void loseData(String node) {
    requireNonNull(servers.get(node)).initialize();
  }

  /** Clients write to any running primary. */
  @Override
  public void write(String node, int row) {
    List<ModelPostgres> open =
        servers.values().stream()
            .filter(one -> one.primary && world.network().runs(one.name))
            .toList();
    if (!open.isEmpty()) {
      ModelPostgres server = world.chance().pick(open);
      server.waiting.add(server.log.size());
      server.log.add(row);
      if (hasConsumer && isConsumerRunning()) {
        server.logicalSlots = FEED;
      }
      acknowledge(server);
    }
  }

  @Override
  public Optional<String> wrong() {
    return wrong;
  }

  @Override
  public Optional<String> unsettled(Memory status) {
    ModelPostgres source = requireNonNull(servers.get(status.source().orElse("a")));
    boolean well =
        source.primary
            && world.writes().missingIn(source.rows()).isEmpty()
            && servers.values().stream()
                .allMatch(one ->
                    one.log.equals(source.log)
                        && one.primary == (one == source)
                        && one.standing.equals(StandbyStart.inSyncMarker(one.name)));
    return well
        ? Optional.empty()
        : Optional.of("not all are standbys of %s with its rows".formatted(source.name));
  }

  /**
   * If two volumes were lost or not known to be in sync, the user happens to promote the right
   * server.
   */
  @Override
  public void help(Decision.WaitFor awaited) {
    if (awaited.predicate().contains("is back with its data")) {
      world.count("promoted by hand");
      promotion =
          servers.values().stream()
              .filter(one ->
                  !one.standing.equals(StandbyStart.EMPTY)
                      && world.writes().missingIn(one.rows()).isEmpty())
              .findFirst()
              .map(one -> new Promotion(one.name, memory.epoch(), true));
    }
  }

  @Override
  public List<String> incidents() {
    return List.of(SWITCH, SWITCH, REBUILD, RECYCLE);
  }

  @Override
  public void happen(String incident, String node) {
    ModelPostgres server = requireNonNull(servers.get(node));
    ModelPostgres other = requireNonNull(servers.get(world.chance().pick(nodes())));
    switch (incident) {
      case SWITCH -> wished = other.name;
      case RECYCLE -> server.oldest = server.primary ? server.log.size() : server.oldest;
      default -> {
        if (server != other
            && !memory.source().equals(Optional.of(node))
            && memory.intent().isEmpty()
            && mayLoseData(node)) {
          server.copy(other);
        }
      }
    }
  }
}
