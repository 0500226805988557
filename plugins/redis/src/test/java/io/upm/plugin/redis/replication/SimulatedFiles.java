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
 * What a server has on its volume, and how it reads that when it starts: it answers meanwhile, with
 * as many keys as it has read, and with a history that nobody else knows.
 */
final class SimulatedFiles {
  private static final Duration LONGEST = Duration.ofSeconds(8);

  private final World world;
  private final Set<AgentMutant> ways;

  /** Whether it is to have an append-only file; otherwise it writes snapshots. */
  private boolean wanted;

  /** Whether it says that it has one, which it does from the moment on that it begins to. */
  private boolean enabled;

  /** Whether it is complete, and gets each write. */
  private boolean appends;

  /** What it had when it was switched off; empty without such a file. */
  private List<Integer> outdated = List.of();

  /** Whether what is on the volume may lack what came later, as its agent has noted there. */
  private boolean old;

  /** Whether it follows somebody, or takes writes, since it was started. */
  private boolean placed;

  /** Whether its snapshot knows no place in a history. */
  private boolean lost;

  /** In the order in which they were written. */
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

  /** Whether a server that ends now may lack something at its next start. */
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

  /** It has a place among the others, and its rows are those that it is to have. */
  void belong() {
    blank = false;
    placed = true;
    lost = false;
    if (enabled != wanted) {
      change();
    }
    old &= !appends;
  }

  /** Somebody changes {@code appendonly}, be it while the server runs or not. */
  void want(boolean log, boolean runs) {
    wanted = log;
    boolean may = placed || ways.contains(AgentMutant.SWITCHES_BEFORE_IT_IS_COMPARED);
    if (runs && may && enabled != wanted) {
      change();
    }
  }

  /** The file is complete a while after it was begun, and stays when it is switched off. */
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

  /** Has an empty volume. */
  void lose() {
    empty();
    blank = true;
    old = false;
    appends = false;
  }

  /** What was under way ends with the process. */
  void end() {
    switches++;
    if (ways.contains(AgentMutant.SAVES_BEFORE_IT_IS_COMPARED) && appends && !placed && !blank) {
      appends = false;
      lost = true;
    }
  }

  /** Has an older snapshot, or none. */
  void forget(int latest) {
    hold(data.subList(0, data.size() - latest));
    blank = data.isEmpty() && outdated.isEmpty();
  }

  /**
   * @param latest how many rows of the source are new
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
   * Begins with the file that was written last.
   *
   * @return whether that knows its place in a history, as a snapshot does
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

  /** How many of its keys it has read. */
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
