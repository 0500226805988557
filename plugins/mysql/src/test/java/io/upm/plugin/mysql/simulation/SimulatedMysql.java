package io.upm.plugin.mysql.simulation;

import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.testkit.simulation.World;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One server: its binary log, what it has committed of it, and how its commits wait for replicas
 * (AFTER_SYNC: a commit that waits is in the binary log, is sent to replicas, and is committed by
 * crash recovery, though never acknowledged).
 */
final class SimulatedMysql {
  /** One write in so many is an XA transaction. */
  int writesPerXa = 40;

  final String name;
  final Receiving receiving;
  private final World world;

  /** The number of its data directory; its server_uuid comes from it. */
  int origin;

  /** Its {@code server_id}. */
  int serverId;

  /** Grows with each start: what belonged to a former process is void. */
  int life;

  /** When it was last unable to acknowledge a write. */
  Instant unwell = Instant.EPOCH;

  /** Whether its agent keeps it from starting. */
  boolean held;

  /** How much of the log there was at its last start; the rest is in a file of its own. */
  int began;

  boolean readOnly = true;
  boolean superReadOnly = true;

  /** All of the binary logs; those beyond {@link #committed} wait for replicas. */
  final List<Transaction> log = new ArrayList<>();

  final SimulatedGtids logged = new SimulatedGtids();
  final SimulatedGtids executed = new SimulatedGtids();
  final SimulatedGtids purged = new SimulatedGtids();

  /** Its own transactions that hold no data. */
  final SimulatedGtids flushes = new SimulatedGtids();

  final BitSet rows = new BitSet();
  int committed;

  /** Whether commits wait for replicas, and for how many. */
  boolean waits;

  int needed = 1;

  /** For how many they wait from the next start on. */
  int configured = 1;

  /** How far each replica has acknowledged the log. */
  private final Map<String, Integer> acknowledged = new HashMap<>();

  /** Rows of XA transactions that are prepared: also a closed server commits them. */
  final BitSet prepared = new BitSet();

  /** Rows whose clients wait. */
  private final BitSet clients = new BitSet();

  SimulatedMysql(String name, int origin, World world) {
    this.name = name;
    this.origin = origin;
    this.serverId = origin;
    this.world = world;
    this.receiving = new Receiving(this, world);
  }

  boolean isWritable() {
    return !readOnly && world.network().isUp(name);
  }

  String uuid() {
    return SimulatedGtids.uuid(origin);
  }

  /** Gets through also where nobody can write, and into the binary log. */
  void flush() {
    if (world.network().runs(name)) {
      var one =
          new Transaction(Transaction.NONE, origin, logged.free(origin), serverId, world.now());
      flushes.add(one);
      commit(one);
    }
  }

  /** Commits that wait for replicas. */
  int waiting() {
    return log.size() - committed;
  }

  void write(int row) {
    if (!world.network().runs(name) || readOnly) {
      return;
    }
    if (world.chance().oneIn(writesPerXa)) {
      prepared.set(row);
      world.after(Pauses.commit(world.chance()), () -> commitPrepared(row));
    } else {
      commitFor(row);
    }
  }

  private void commitPrepared(int row) {
    if (prepared.get(row) && world.network().runs(name)) {
      prepared.clear(row);
      commitFor(row);
    }
  }

  /** For a client, who is told. */
  private void commitFor(int row) {
    clients.set(row);
    commit(new Transaction(row, origin, logged.free(origin), serverId, world.now()));
  }

  void commit(Transaction one) {
    if (logged.add(one)) {
      log.add(one);
      settle();
    }
  }

  void acknowledge(String replica, int length) {
    acknowledged.merge(replica, length, Math::max);
    settle();
  }

  void setWaits(boolean value) {
    waits = value;
    // Those that wait are let go, and their clients are told that all is well.
    settle();
  }

  private void settle() {
    while (committed < log.size() && (!waits || isHeld(committed + 1))) {
      Transaction one = log.get(committed++);
      executed.add(one);
      if (one.row() == Transaction.NONE) {
        continue;
      }
      rows.set(one.row());
      if (clients.get(one.row())) {
        clients.clear(one.row());
        world.writes().acknowledge(one.row());
      }
    }
  }

  private boolean isHeld(int length) {
    int replicas = 0;
    for (int upTo : acknowledged.values()) {
      replicas += upTo >= length ? 1 : 0;
    }
    return replicas >= needed;
  }

  /**
   * No client gets an acknowledgement, and coordinators resolve their XA transactions elsewhere.
   */
  void disconnectClients() {
    clients.clear();
    prepared.clear();
  }

  void crash() {
    life++;
    disconnectClients();
    acknowledged.clear();
    waits = false;
    receiving.crash();
  }

  /** As the rendered configuration has it. */
  void start() {
    // Crash recovery commits what the log has.
    settle();
    began = log.size();
    readOnly = true;
    superReadOnly = true;
    receiving.acknowledges = false;
    needed = configured;
    work();
  }

  /**
   * @param newId {@code server_id} that the product gives to a new data directory
   */
  void loseData(int newOrigin, int newId) {
    origin = newOrigin;
    serverId = newId;
    empty();
    receiving.forget();
  }

  /** Whether it committed something of its own since it started. */
  boolean wasSource() {
    return log.subList(began, log.size()).stream().anyMatch(one -> one.origin() == origin);
  }

  /** Its log is cut; what the engine had committed already stays in the data. */
  void cut(int at, int newOrigin, int newId) {
    log.subList(at, log.size()).clear();
    committed = Math.min(committed, at);
    logged.clear();
    logged.addAll(executed);
    log.forEach(logged::add);
    origin = newOrigin;
    serverId = newId;
  }

  private void empty() {
    began = 0;
    log.clear();
    logged.clear();
    executed.clear();
    purged.clear();
    flushes.clear();
    rows.clear();
    committed = 0;
  }

  /** Has the data of another server, under an identity of its own. It was started anew for that. */
  void copy(SimulatedMysql other, int newId) {
    if (held) {
      held = false;
      world.network().setUp(name, true);
    }
    crash();
    loseData(origin, newId);
    for (Transaction one : other.log.subList(0, other.committed)) {
      commit(one);
    }
    purged.addAll(executed);
    start();
  }

  /** What it has, and what it has received and not applied. */
  GtidSet received() {
    return executed.set().plus(receiving.retrieved());
  }

  /** Removes binary logs. */
  void purge() {
    purged.addAll(executed);
  }

  /** Goes on with what it does by itself, as long as this process lives. */
  void work() {
    int own = life;
    world.after(
        Pauses.turn(world.chance()),
        () -> {
          if (own == life) {
            if (world.network().runs(name)) {
              receiving.turn();
            }
            work();
          }
        });
  }

  @Override
  public String toString() {
    Channel.Receiver receiver = receiving.state();
    return "%s(%s %s%s%s%s%s)"
        .formatted(
            name,
            world.network().isUp(name) ? readOnly ? "closed" : "open" : "down",
            executed.set(),
            waiting() > 0 ? " +" + waiting() + " waiting" : "",
            receiving.source == null ? "" : " <- " + receiving.source.name + " " + receiver,
            waits ? " waits" : "",
            receiving.acknowledges ? " witness" : "");
  }
}
