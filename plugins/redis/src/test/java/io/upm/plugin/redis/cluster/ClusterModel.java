package io.upm.plugin.redis.cluster;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Outside;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import io.upm.testkit.simulation.GuardProperty;
import io.upm.testkit.simulation.GuardProperty.Guard;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Models Redis Cluster together with UPM. An operation of several commands may be interrupted after
 * any of them.
 */
final class ClusterModel extends Bus {
  Set<String> lossAccepted = Set.of();
  private static final int TOGETHER = 16;

  private final RedisCluster manager = new RedisCluster();

  /** Names of keys that are too large to be moved, and slots that were found to have one. */
  final Set<String> heavy = new HashSet<>();

  private final Map<Integer, String> held = new TreeMap<>();

  /** Makes all keys movable, so that the migration is retried. */
  void relieve() {
    heavy.clear();
    held.clear();
  }

  Memory memory = Memory.EMPTY;
  RedisClusterSpec spec;
  private int wanted;

  /** The external addresses of the units. Units without an external Service are absent. */
  Map<String, Outside> outside = Map.of();

  private Instant now = Instant.parse("2030-01-01T00:00:00Z");

  ClusterModel(int units) {
    this.wanted = units;
    this.spec = desiredSpec(Optional.empty());
    reconcile();
  }

  /** Units are created before the spec lists them, and deleted after it no longer does. */
  void scale(int units) {
    wanted = units;
    reconcile();
  }

  /** Reconciles the UnitSet as the runtime does. */
  void reconcile() {
    IntStream.range(0, wanted).forEach(at -> servers.computeIfAbsent("db-" + at, this::fresh));
    spec = desiredSpec(Optional.of(spec));
    Set<String> listed =
        manager.endpoints(spec).stream().map(Endpoint::name).collect(Collectors.toSet());
    servers.keySet().retainAll(listed);
  }

  private RedisClusterSpec desiredSpec(Optional<RedisClusterSpec> current) {
    var set =
        new SetView(
            "db",
            "cluster",
            IntStream.range(0, wanted)
                .mapToObj(at -> new Endpoint("db-" + at, "db-" + at + ".svc", 6379))
                .toList(),
            "secret",
            Map.of(),
            "ClusterIP");
    return manager.specFor(set.withOutside(outside), current, memory).orElseThrow();
  }

  ClusterObservation observe() {
    var readings = new HashMap<String, Reading<ClusterMemberState>>();
    manager
        .endpoints(spec)
        .forEach(endpoint -> readings.put(endpoint.name(), read(server(endpoint.name()), now)));
    return new ClusterObservation(now, readings, held, Set.of(), lossAccepted);
  }

  /** Returns the spec with a request to rebalance the slots. */
  RedisClusterSpec rebalancing(String by, Optional<String> approved) {
    return new RedisClusterSpec(
        spec.secret(),
        spec.aesSecret(),
        spec.members(),
        spec.leaving(),
        spec.service(),
        Optional.of(new RedisClusterSpec.Rebalance(by, approved)));
  }

  /** Returns the guard property. A removed unit may go once the others have forgotten it. */
  static GuardProperty<RedisClusterSpec, ClusterObservation> guards() {
    return new GuardProperty<>(new RedisCluster())
        .withNodeSource("servers")
        .withDestructiveDecisions((decision, _) ->
            decision instanceof Decision.Perform(Step step)
                && List.of(ClusterSteps.FORGET, ClusterSteps.REPLICATE, ClusterSteps.RESET_REPLICA)
                    .contains(step.kind()))
        // A deposed master looks healthy without the servers that know better. Those aren't ready
        // then, so the topology isn't either.
        .except(opening -> opening.guard() == Guard.NODE_READY);
  }

  TopologyReport report() {
    return manager.report(spec, observe(), memory);
  }

  /**
   * Runs one iteration of the runtime's loop.
   *
   * @param patience the number of commands that run before the runtime is killed
   */
  Decision turn(int patience) {
    Decision decision = manager.decide(spec, observe(), memory);
    int[] left = {patience};
    switch (decision) {
      case Decision.Perform perform -> act(perform.step(), () -> left[0]--);
      case Decision.Remember remember -> {
        if (patience > 0) {
          memory = remember.memory();
        }
      }
      case Decision.Call call -> throw new AssertionError(call);
      case Decision.Nothing nothing -> {}
      case Decision.WaitFor wait -> {}
    }
    return decision;
  }

  private void act(Step step, IntSupplier left) {
    Server server = server(step.node());
    if (!server.id.equals(step.argument(ClusterSteps.ID))) {
      throw new AssertionError(step);
    }
    switch (step.kind()) {
      case ClusterSteps.MEET -> {
        Server other = server(step.argument(ClusterSteps.TO));
        if (isThere(step, other) && left.getAsInt() > 0) {
          other.own = other.address;
          server.peers.merge(
              other.id,
              other.view(),
              (old, fresh) -> new View(fresh.address(), old.master(), old.epoch(), old.slots()));
          other.peers.merge(
              server.id,
              server.view(),
              (old, fresh) -> new View(fresh.address(), old.master(), old.epoch(), old.slots()));
          server.banned.remove(other.id);
          other.banned.remove(server.id);
        }
      }
      case ClusterSteps.ADD_SLOTS -> {
        Slots slots = Slots.parse(step.argument(ClusterSteps.SLOTS));
        for (Server one : servers.values()) {
          if (!one.slots.and(slots).isEmpty()) {
            throw new AssertionError("%s has slots of %s".formatted(one, step));
          }
        }
        if (left.getAsInt() > 0) {
          server.slots = server.slots.plus(slots);
        }
      }
      case ClusterSteps.REPLICATE -> {
        if (server.slots.isEmpty()
            && (server.master.isPresent() || server.count() == 0)
            && left.getAsInt() > 0) {
          follow(server, step.argument(ClusterSteps.TO_ID));
        }
      }
      case ClusterSteps.RESET_REPLICA -> {
        if (server.master.isPresent() && left.getAsInt() > 0) {
          server.master = Optional.empty();
          server.keys.clear();
          server.peers.clear();
        }
      }
      case ClusterSteps.MIGRATE_SLOTS -> move(step, server, left);
      case ClusterSteps.CLEAR_MIGRATION -> {
        int slot = Integer.parseInt(step.argument(ClusterSteps.SLOTS));
        server.leaving.remove(slot);
        server.coming.remove(slot);
      }
      case ClusterSteps.FORGET -> {
        String id = step.argument(ClusterSteps.TO_ID);
        for (Server one : servers.values()) {
          // A replica refuses to forget its own master.
          boolean can = one.up && !one.id.equals(id) && one.master.filter(id::equals).isEmpty();
          if (can && left.getAsInt() > 0) {
            one.peers.remove(id);
            one.banned.add(id);
          }
        }
      }
      case ClusterSteps.ANNOUNCE -> {
        if (left.getAsInt() > 0) {
          server.announced = Announcement.parse(step.argument(ClusterSteps.ANNOUNCEMENT));
        }
      }
      default -> throw new AssertionError(step);
    }
  }

  /** A server trusts whichever server is at the given address, and sends the data there. */
  private boolean isThere(Step step, Server other) {
    String host = step.argument(ClusterSteps.HOST);
    boolean there =
        host.equals(host(other.address))
            || host.equals(other.announced.settings().get("cluster-announce-ip"));
    if (!there) {
      givenAway.add("%s to %s, and %s is at %s".formatted(step, host, other, other.address));
    }
    return there;
  }

  private void move(Step step, Server from, IntSupplier left) {
    Server to = server(step.argument(ClusterSteps.TO));
    if (!isThere(step, to)) {
      return;
    }
    Slots slots = Slots.parse(step.argument(ClusterSteps.SLOTS));
    while (!slots.isEmpty()
        && to.master.isEmpty()
        && from.slots.and(slots).equals(slots)
        && move(slots.first(TOGETHER), from, to, left)) {
      slots = slots.minus(slots.first(TOGETHER));
    }
  }

  /** Migrates slots command by command, and returns false if it was interrupted. */
  private boolean move(Slots slots, Server from, Server to, IntSupplier left) {
    if (!(each(slots, left, slot -> to.coming.put(slot, from.id))
        && each(slots, left, slot -> from.leaving.put(slot, to.id))
        && moveKeys(slots, from, to, left))) {
      return false;
    }
    Slots whole =
        held.keySet().stream().map(slot -> Slots.range(slot, slot)).reduce(slots, Slots::minus);
    return each(whole, left, slot -> take(slot, to))
        && each(
            whole,
            left,
            slot -> {
              from.leaving.remove(slot);
              from.slots = from.slots.minus(Slots.range(slot, slot));
            });
  }

  private static boolean each(Slots slots, IntSupplier left, IntConsumer command) {
    return slots.stream()
        .allMatch(slot -> {
          boolean given = left.getAsInt() > 0;
          if (given) {
            command.accept(slot);
          }
          return given;
        });
  }

  private boolean moveKeys(Slots slots, Server from, Server to, IntSupplier left) {
    for (int slot : slots.stream().toArray()) {
      for (String key : List.copyOf(from.keys.getOrDefault(slot, Set.of()))) {
        if (heavy.contains(key)) {
          held.put(slot, "its key \"%s\"".formatted(key));
          continue;
        }
        if (left.getAsInt() <= 0) {
          return false;
        }
        to.keys.computeIfAbsent(slot, at -> new TreeSet<>()).add(key);
        if (left.getAsInt() <= 0) {
          return false;
        }
        from.keys.getOrDefault(slot, new TreeSet<>()).remove(key);
        replicate();
      }
    }
    return true;
  }

  private void take(int slot, Server to) {
    to.coming.remove(slot);
    to.slots = to.slots.plus(Slots.range(slot, slot));
    boolean greatest = servers.values().stream().allMatch(one -> one == to || one.epoch < to.epoch);
    if (!greatest) {
      to.epoch = greatestEpoch() + 1;
    }
  }

  /** Runs the loop until there is nothing left to do. */
  Decision settle() {
    Decision last = new Decision.Nothing();
    for (int turn = 0; turn < 2000; turn++) {
      last = turn(Integer.MAX_VALUE);
      now = now.plus(Duration.ofSeconds(1));
      gossip();
      replicate();
      elect();
      reconcile();
      if (last instanceof Decision.Nothing && report().ready()) {
        return last;
      }
    }
    return last;
  }

  /** Counts the separate clusters: groups of servers with slots that don't know each other. */
  long clusters() {
    List<ClusterSituation.ReachableServer> known =
        new ClusterSituation(spec, observe(), memory).known();
    return ClusterGroup.of(known).stream().filter(ClusterGroup::hasSlots).count();
  }
}
