package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisServerState.Files;
import io.upm.plugin.redis.replication.RedisServerState.Volume;
import io.upm.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/**
 * Simulates a server's data files and their loading. While it loads, the server reports the keys
 * loaded so far, and a replication ID that no other server knows.
 */
final class SimulatedFiles {
  private static final Duration LONGEST = Duration.ofSeconds(8);

  private final World world;
  private final Set<AgentMutant> ways;

  /** Whether an AOF is configured. Otherwise the server writes snapshots. */
  private boolean wanted;

  /** Whether the server reports an AOF, which it does as soon as the first rewrite begins. */
  private boolean enabled;

  /** Whether the AOF is complete and receives every write. */
  private boolean appends;

  /** The content of the AOF when it was disabled, or empty if there is no such file. */
  private List<Integer> outdated = List.of();

  /** Whether the agent has marked the volume as possibly outdated. */
  private boolean old;

  /** Whether the server has become a replica or a source since it started. */
  private boolean placed;

  /** Whether the snapshot lacks a replication offset. */
  private boolean lost;

  /** The rows, in the order in which they were written. */
  private List<Integer> data = new ArrayList<>();

  private BitSet rows = new BitSet();
  private boolean blank = true;
  private int switches;
  private Instant began = Instant.EPOCH;
  private Instant ends = Instant.EPOCH;

  SimulatedFiles(World world, boolean appends, Set<AgentMutant> ways) {
    this.world = world;
    this.ways = ways;
    this.wanted = appends;
    this.enabled = appends;
    this.appends = appends;
  }

  /** Whether the server may lose writes if it is killed now. */
  boolean mayForget() {
    return !appends;
  }

  BitSet rows() {
    return rows;
  }

  int size() {
    return data.size();
  }

  void add(int row) {
    data.add(row);
    rows.set(row);
  }

  void empty() {
    hold(List.of());
    outdated = List.of();
  }

  private void hold(List<Integer> others) {
    data = new ArrayList<>(others);
    rows = new BitSet();
    data.forEach(rows::set);
  }

  /** Records that the server has a role, and that its data are current. */
  void belong() {
    blank = false;
    placed = true;
    lost = false;
    if (enabled != wanted) {
      change();
    }
    old &= !appends;
  }

  /** Changes {@code appendonly}, whether or not the server is running. */
  void want(boolean log, boolean runs) {
    wanted = log;
    boolean may = placed || ways.contains(AgentMutant.SWITCHES_BEFORE_IT_IS_COMPARED);
    if (runs && may && enabled != wanted) {
      change();
    }
  }

  /** An AOF is complete some time after it is enabled, and stays on disk when it is disabled. */
  private void change() {
    enabled = wanted;
    int own = ++switches;
    if (enabled) {
      world.after(
          world.chance().between(Duration.ZERO, LONGEST),
          () -> {
            if (own == switches) {
              appends = true;
              old &= !placed;
              outdated = List.of();
            }
          });
    } else if (appends) {
      appends = false;
      old = true;
      outdated = List.copyOf(data);
    }
  }

  /** Empties the volume. */
  void lose() {
    empty();
    blank = true;
    old = false;
    appends = false;
  }

  /** Ends the process, which aborts a running AOF rewrite. */
  void end() {
    switches++;
    if (ways.contains(AgentMutant.SAVES_BEFORE_IT_IS_COMPARED) && appends && !placed && !blank) {
      appends = false;
      lost = true;
    }
  }

  /** Drops the latest rows, as if the snapshot were older or missing. */
  void forget(int latest) {
    hold(data.subList(0, data.size() - latest));
    blank = data.isEmpty() && outdated.isEmpty();
  }

  /**
   * @param latest the number of the source's rows that are new to this server
   */
  void take(SimulatedFiles source, int latest) {
    int first = data.isEmpty() ? 0 : source.size() - latest;
    data.addAll(source.data.subList(Math.max(0, first), source.size()));
    rows = (BitSet) source.rows.clone();
    belong();
  }

  boolean isBlank() {
    return blank;
  }

  /**
   * Starts loading the most recently written file.
   *
   * @return whether that file has a replication offset, as a snapshot does
   */
  boolean start() {
    began = world.now();
    ends = began.plus(world.chance().between(Duration.ZERO, LONGEST));
    placed = false;
    if (blank || ways.contains(AgentMutant.READS_THE_CONFIGURED_FILE)) {
      return startAsConfigured();
    }
    if (!appends && outdated.size() > data.size()) {
      hold(outdated);
      appends = true;
    }
    enabled = appends;
    old |= !appends && !ways.contains(AgentMutant.SWITCHES_BEFORE_IT_IS_COMPARED);
    return !appends && !lost;
  }

  private boolean startAsConfigured() {
    boolean other = wanted != appends;
    if (other) {
      hold(wanted ? outdated : List.of());
      old = false;
    }
    enabled = wanted;
    appends = wanted;
    return !other && !appends && !blank;
  }

  void hasRead() {
    ends = world.now();
  }

  boolean loading() {
    return world.now().isBefore(ends);
  }

  /** Returns the number of keys loaded so far. */
  int keys() {
    long all = Math.max(1, Duration.between(began, ends).toMillis());
    return loading()
        ? (int) (size() * Duration.between(began, world.now()).toMillis() / all)
        : size();
  }

  Files state() {
    return new Files(loading(), enabled, blank ? Volume.NEW : old ? Volume.STALE : Volume.CURRENT);
  }
}
