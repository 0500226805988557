package io.upm.plugin.zookeeper.simulation;

import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.cluster.EnsembleObservation;
import io.upm.plugin.zookeeper.cluster.EnsembleSpec;
import io.upm.plugin.zookeeper.cluster.ZookeeperEnsemble;
import io.upm.plugin.zookeeper.engine.StoredData;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState.Status;
import io.upm.plugin.zookeeper.simulation.SimulatedQuorum.Box;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.testkit.simulation.Engines;
import io.upm.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A UnitSet around a {@link SimulatedQuorum}, and its user. Any volume may be lost at any time. */
final class SimulatedEnsemble
    implements Engines<EnsembleSpec, Optional<ServingMember>, SimulatedEnsemble.Seen> {
  private static final Duration TICK = Duration.ofMillis(400);
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** An observation that includes the model, because the UnitSet's reconciler reads the memory. */
  record Seen(EnsembleObservation look, SimulatedEnsemble model) {}

  private final World world;
  private final SimulatedQuorum quorum;
  private final Map<String, ZookeeperVolumeState> told = new HashMap<>();
  private final Map<String, StoredData> stored = new HashMap<>();
  private Optional<EnsembleSpec> spec = Optional.empty();
  private Optional<String> restarting = Optional.empty();
  private Memory memory = Memory.EMPTY;
  private Instant led = Instant.MIN;
  private int units;
  private boolean gaveUpData;

  SimulatedEnsemble(World world) {
    this.world = world;
    this.quorum = new SimulatedQuorum(world);
    this.units = world.chance().pick(List.of(1, 3, 3, 3, 5));
    tick();
  }

  private void tick() {
    quorum.tick();
    if (quorum.boxes.stream()
        .anyMatch(box -> box.leads() && box.note.belongsTo(memory.fact("ensemble").orElse("")))) {
      led = world.now();
    }
    world.after(TICK, this::tick);
  }

  void remembers(Memory value) {
    memory = value;
  }

  @Override
  public List<String> nodes() {
    return quorum.boxes.stream().map(box -> box.name).toList();
  }

  @Override
  public EnsembleSpec spec() {
    restarting = restarting.filter(name -> memory.source().equals(Optional.of(name)) && units > 1);
    List<Endpoint> wished =
        nodes().stream().limit(units).map(name -> new Endpoint(name, name, 2181)).toList();
    SetView set = SetView.of("zk", ZookeeperEngine.ENSEMBLE, wished).secret("secret").build();
    spec =
        new ZookeeperEnsemble()
            .specFor(restarting.map(set::withRestarting).orElse(set), spec, memory);
    List<String> named = spec.orElseThrow().endpoints().stream().map(Endpoint::name).toList();
    told.clear();
    stored.clear();
    for (Box box : quorum.boxes) {
      box.scheduled = named.contains(box.name);
      if (box.scheduled && world.network().connects(World.RUNTIME, box.name)) {
        told.put(box.name, box.note);
        stored.put(box.name, storedData(box));
      }
    }
    return spec.orElseThrow();
  }

  private static StoredData storedData(Box box) {
    return new StoredData(
        Optional.of(box.zxid),
        Optional.empty(),
        Optional.empty(),
        box.members.voters(),
        box.members.version());
  }

  @Override
  public Optional<ServingMember> read(String node) {
    Box box = box(node);
    return box.leader == null || !quorum.runs(box)
        ? Optional.empty()
        : Optional.of(
            new ServingMember(box.id, box.note.ensemble(), box.mode(), box.zxid, box.members));
  }

  @Override
  public Seen observation(Map<String, Reading<Optional<ServingMember>>> readings) {
    return new Seen(new EnsembleObservation(told, readings, stored), this);
  }

  @Override
  public void check(Step step) {}

  @Override
  public void act(Step step) {
    Box leader = box(step.node());
    var servers = new TreeMap<>(leader.members.servers());
    if (!step.kind().equals("strike")) {
      servers.putAll(Membership.parse(step.argument("server"), 0).servers());
    } else {
      servers.remove(Integer.valueOf(step.argument("server")));
    }
    if (!leader.note.belongsTo(step.argument("ensemble"))
        || leader.members.version() != Long.parseLong(step.argument("version"), 16)
        || !quorum.reconfigure(leader, servers)) {
      throw PluginException.retryable("refused", null);
    }
  }

  /** A real call to an unavailable unit waits for it, so the simulation retries. */
  @Override
  public void call(Decision.Call call) {
    Box box = box(call.node());
    Map<String, String> given = call.parameters();
    if (!box.note.token().equals(given.get("token"))) {
      return;
    }
    if (!world.network().runs(box.name)) {
      world.after(TICK, () -> call(call));
      return;
    }
    String ensemble = given.getOrDefault("ensemble", "");
    if (!ensemble.equals(box.note.token())) {
      box.wipe(box.note);
    } else if (box.note.status() != Status.CHOSEN && world.writes().acknowledged() > 0) {
      quorum.breaks(
          box.name + " founds an ensemble in the place of one that has data, and nobody said so");
    }
    box.note = ZookeeperVolumeState.member(ensemble);
    box.members =
        Membership.parse(
            given.getOrDefault("members", ""),
            Long.parseLong(given.getOrDefault("version", ""), 16));
  }

  @Override
  public void crash(String node) {
    box(node).leader = null;
  }

  @Override
  public void start(String node) {}

  @Override
  public boolean mayLoseData(String node) {
    return true;
  }

  @Override
  public void loseData(String node) {
    gaveUpData = true;
    box(node).wipe(ZookeeperVolumeState.unassigned(Status.EMPTY));
  }

  @Override
  public void write(String node, int row) {
    quorum.write(box(node), row);
  }

  @Override
  public Optional<String> wrong() {
    return quorum.broken();
  }

  @Override
  public Optional<String> unsettled(Memory remembered) {
    Box first = quorum.boxes.getFirst();
    boolean well =
        quorum.boxes.stream().allMatch(box -> box.scheduled == box.id <= units)
            && quorum.boxes.stream()
                .limit(units)
                .allMatch(box ->
                    box.leader != null
                        && box.rows.equals(first.rows)
                        && box.note.belongsTo(first.note.ensemble())
                        && box.members.isVoter(box.id)
                        && box.members.servers().size() == units);
    return well
        ? Optional.empty()
        : Optional.of("not just the first %s are in step, and vote".formatted(units));
  }

  @Override
  public void help(Decision.WaitFor awaited) {
    boolean majorityGone =
        awaited.unblock().contains("recover") || awaited.unblock().contains("spec.units");
    if (majorityGone && led.plus(PATIENCE).isBefore(world.now())) {
      if (!gaveUpData) {
        quorum.breaks("the majority is lost for good, though no volume is");
      }
      world.count("recovered");
      led = world.now();
      choose(quorum.boxes.getFirst());
    }
  }

  @Override
  public List<String> incidents() {
    return List.of("1 unit", "2 units", "3 units", "5 units", "restart", "restore");
  }

  @Override
  public void happen(String incident, String node) {
    switch (incident) {
      case "restart" -> restarting = Optional.of(node);
      case "restore" -> choose(box(node));
      default -> units = incident.charAt(0) - '0';
    }
  }

  private void choose(Box box) {
    if (box.scheduled) {
      gaveUpData = true;
      box.leader = null;
      box.note = ZookeeperVolumeState.unassigned(Status.CHOSEN);
    }
  }

  private Box box(String name) {
    return quorum.boxes.get(name.charAt("zk-".length()) - '0');
  }
}
