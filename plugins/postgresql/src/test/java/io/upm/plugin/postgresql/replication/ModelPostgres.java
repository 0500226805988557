package io.upm.plugin.postgresql.replication;

import static java.util.Objects.requireNonNull;

import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.PostgresState.ReceiverState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One server of the simulation. A position is a number of rows. */
final class ModelPostgres {
  final String name;

  // This state is on disk.
  List<Integer> log = new ArrayList<>();
  Map<Integer, Long> forks = Map.of();
  final Set<String> slots = new TreeSet<>();
  List<LogicalSlot> logicalSlots = List.of();
  String system = "";
  String restore = "";
  String standing = "";
  String upstream = "";
  String awaited = "";
  int timeline;
  int newest;
  long epoch;
  long oldest;
  int mostSlots = 10;

  // This state is lost when the process exits.
  int life;
  String startTime = "";
  int replayed;
  boolean armed;
  boolean primary;
  boolean received;
  boolean stalled;
  Instant heard = Instant.EPOCH;

  /** Positions of the commits whose clients wait. */
  final List<Integer> waiting = new ArrayList<>();

  /** The flush position that each standby has reported. */
  final Map<String, Integer> flushed = new TreeMap<>();

  ModelPostgres(String name) {
    this.name = name;
    initialize();
  }

  void initialize() {
    log = new ArrayList<>();
    forks = Map.of();
    slots.clear();
    logicalSlots = List.of();
    system = name + life;
    standing = StandbyStart.EMPTY;
    upstream = "";
    awaited = "";
    timeline = 1;
    epoch = 0;
    oldest = 0;
  }

  void restart() {
    life++;
    armed = false;
    replayed = 0;
    primary = false;
    received = false;
    heard = Instant.EPOCH;
    waiting.clear();
    flushed.clear();
  }

  void copy(ModelPostgres donor) {
    initialize();
    log.addAll(donor.log);
    forks = donor.forks;
    system = donor.system;
    standing = StandbyStart.CLONED;
    timeline = donor.timeline;
    epoch = donor.epoch;
    oldest = log.size();
    restart();
  }

  void promote(int next) {
    var all = new HashMap<>(forks);
    all.put(timeline, (long) log.size());
    forks = all;
    timeline = next;
    primary = true;
  }

  /** Like a real standby, it compares only timelines and positions, never WAL records. */
  boolean canReceiveFrom(ModelPostgres other) {
    return other.primary
        && system.equals(other.system)
        && other.slots.contains("upm_" + name)
        && (received || replayed == log.size())
        && log.size() >= other.oldest
        && log.size()
            <= (timeline == other.timeline
                ? other.log.size()
                : other.forks.getOrDefault(timeline, -1L));
  }

  void receive(ModelPostgres other, int most, Instant now) {
    log.addAll(other.log.subList(log.size(), Math.min(other.log.size(), log.size() + most)));
    timeline =
        other.forks.entrySet().stream()
            .filter(fork -> fork.getValue() > log.size())
            .mapToInt(Map.Entry::getKey)
            .min()
            .orElse(other.timeline);
    forks =
        other.forks.entrySet().stream()
            .filter(fork -> fork.getKey() < timeline)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    received = true;
    heard = now;
  }

  BitSet rows() {
    var rows = new BitSet();
    log.forEach(rows::set);
    return rows;
  }

  PostgresState state(Instant now) {
    boolean hears = !upstream.isEmpty() && heard.plusMillis(1500).isAfter(now);
    ReceiverState resting =
        replayed == log.size()
            ? ReceiverState.FULLY_REPLAYED
            : received ? ReceiverState.STOPPED : ReceiverState.REPLAYING;
    long done = primary ? log.size() : replayed;
    var wal =
        new WalPosition(
            timeline,
            forks,
            received ? log.size() : done,
            done,
            oldest,
            Math.max(timeline, newest));
    return new PostgresState(
        startTime.isEmpty() ? name + life : startTime,
        name,
        system,
        17,
        restore,
        epoch,
        standing,
        wal,
        new PostgresState.Recovery(
            primary ? ReceiverState.PRIMARY : hears ? ReceiverState.STREAMING : resting,
            upstream,
            "",
            stalled,
            0),
        new PostgresState.Commits(
            awaited,
            "",
            flushed.keySet().stream().collect(Collectors.toMap(slot -> slot, _ -> 0L)),
            flushed.keySet().stream()
                .filter(slot -> requireNonNull(flushed.get(slot)) >= log.size())
                .collect(Collectors.toSet()),
            Map.of()),
        slots.stream()
            .collect(Collectors.toMap(slot -> slot, _ -> new PostgresState.Slot(0, false, false))),
        logicalSlots,
        mostSlots - slots.size(),
        new PostgresState.HotStandbyLimits(Map.of(), Set.of()));
  }
}
