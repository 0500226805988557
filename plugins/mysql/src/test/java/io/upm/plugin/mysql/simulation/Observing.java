package io.upm.plugin.mysql.simulation;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlObservation;
import io.upm.plugin.mysql.replication.MysqlObservation.Evidence;
import io.upm.spi.topology.Reading;
import io.upm.testkit.simulation.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Simulates {@code MysqlObserve}, which queries some servers again after their first answers. */
record Observing(World world, Statements statements, Map<String, SimulatedMysql> servers) {

  MysqlObservation observation(String preferred, Map<String, Reading<MysqlServerState>> first) {
    var readings = new HashMap<>(first);
    Set<String> current = current(readings);
    for (String name : servers.keySet()) {
      state(readings, name)
          .filter(state -> !state.isReadOnly() || name.equals(preferred))
          .filter(state -> isBehind(state, readings))
          .filter(state -> answers(name))
          .ifPresent(state ->
              readings.put(name, reading(state.withExecuted(server(name).executed.set()))));
    }
    var gone = new HashSet<String>();
    for (String name : servers.keySet()) {
      if (state(readings, name).isEmpty() && world.network().refuses(World.RUNTIME, name)) {
        gone.add(name);
      }
    }
    GtidSet flushed = takeOutFlushes(readings);
    return new MysqlObservation(
        world.clock(World.RUNTIME),
        readings,
        new Evidence(servers.keySet(), gone, withdrawn(), attended(), current, flushed, Map.of()));
  }

  /** Removes errant FLUSH transactions from the readings of read-only servers, and returns them. */
  private GtidSet takeOutFlushes(Map<String, Reading<MysqlServerState>> readings) {
    GtidSet flushed = GtidSet.EMPTY;
    for (String name : servers.keySet()) {
      Optional<MysqlServerState> state = state(readings, name).filter(MysqlServerState::isReadOnly);
      if (state.isPresent() && answers(name)) {
        GtidSet own = server(name).flushes.set();
        GtidSet found = own.minus(own.minus(alone(name, state.get(), readings)));
        readings.put(
            name, reading(state.get().withExecuted(state.get().gtids().executed().minus(found))));
        flushed = flushed.plus(found);
      }
    }
    return flushed;
  }

  private GtidSet alone(
      String name, MysqlServerState state, Map<String, Reading<MysqlServerState>> readings) {
    List<MysqlServerState> others =
        servers.keySet().stream()
            .filter(other -> !other.equals(name))
            .flatMap(other -> state(readings, other).stream())
            .toList();
    return state.errantAmong(others);
  }

  /** In every second crash the Pod is deleted too, which UPM learns before a replica notices. */
  private Set<String> withdrawn() {
    return servers.values().stream()
        .filter(
            server -> !world.network().isUp(server.name) && !server.held && server.life % 2 == 1)
        .map(server -> server.name)
        .collect(Collectors.toSet());
  }

  /** Returns the servers whose agent is reachable. */
  private Set<String> attended() {
    return servers.keySet().stream()
        .filter(name -> answers(name) || world.network().refuses(World.RUNTIME, name))
        .collect(Collectors.toSet());
  }

  /** Returns the replicas that have received everything that the writable server had executed. */
  private Set<String> current(Map<String, Reading<MysqlServerState>> readings) {
    List<String> writable =
        servers.keySet().stream()
            .filter(name -> state(readings, name).filter(state -> !state.isReadOnly()).isPresent())
            .toList();
    if (writable.size() != 1) {
      return Set.of();
    }
    GtidSet executed = state(readings, writable.getFirst()).orElseThrow().gtids().executed();
    var current = new HashSet<String>();
    for (String name : servers.keySet()) {
      Optional<MysqlServerState> replica =
          state(readings, name).filter(state -> state.isReadOnly() && state.channel().isPresent());
      if (replica.isPresent() && !replica.get().received().contains(executed) && answers(name)) {
        readings.put(name, reading(statements.read(server(name))));
      }
      if (replica.isPresent()
          && state(readings, name).orElseThrow().received().contains(executed)) {
        current.add(name);
      }
    }
    return current;
  }

  private static boolean isBehind(
      MysqlServerState state, Map<String, Reading<MysqlServerState>> readings) {
    return readings.values().stream()
        .flatMap(reading -> reading.value().stream())
        .anyMatch(other -> !state.gtids().executed().contains(other.received()));
  }

  private static Optional<MysqlServerState> state(
      Map<String, Reading<MysqlServerState>> readings, String name) {
    return Optional.ofNullable(readings.get(name)).flatMap(Reading::value);
  }

  private Reading<MysqlServerState> reading(MysqlServerState state) {
    return Reading.of(state, world.clock(World.RUNTIME));
  }

  private boolean answers(String name) {
    return world.network().connects(World.RUNTIME, name);
  }

  private SimulatedMysql server(String name) {
    return Objects.requireNonNull(servers.get(name));
  }
}
