package io.upm.runtime.rollout;

import io.upm.api.Unit;
import io.upm.host.archive.PluginKey;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.rollout.RolloutUnit.State;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives units their turns to change the plugin, as {@link DecideTurns} chooses them. A turn ends
 * when the unit works with the new version. Agents report their versions and failures, so another
 * leader continues without any stored state. Thread-safe.
 */
public final class PluginRollout {
  /** A unit that stays unready for this long after its change counts against the version. */
  static final Duration READINESS_TIMEOUT = Duration.ofSeconds(60);

  private final InstantSource clock;
  private final Supplier<Stream<Unit>> managedUnits;
  private final Consumer<UnitKey> requestReconcile;
  private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
  private final Map<UnitKey, Tracked> units = new HashMap<>();
  private final Set<UnitKey> outdated = new HashSet<>();
  private final Set<UnitKey> changing = new HashSet<>();

  /**
   * @param unreadySince when it ceased to be ready
   */
  private record Tracked(RolloutUnit unit, Optional<Instant> unreadySince) {}

  /**
   * @param managedUnits the Units that are passed to {@link #update} sooner or later
   */
  public PluginRollout(
      InstantSource clock,
      Supplier<Stream<Unit>> managedUnits,
      Consumer<UnitKey> requestReconcile) {
    this.clock = clock;
    this.managedUnits = managedUnits;
    this.requestReconcile = requestReconcile;
  }

  /** Calls the listener with a plugin's id when its rollout has made progress or has failed. */
  public void onChange(Consumer<String> listener) {
    listeners.add(listener);
  }

  /**
   * Records a unit's state, and returns whether its agent may change to the desired version now.
   */
  public boolean update(RolloutUnit unit) {
    boolean isNews;
    List<UnitKey> next;
    synchronized (this) {
      Optional<Tracked> before = Optional.ofNullable(units.get(unit.key()));
      Tracked tracked = track(unit, before);
      units.put(unit.key(), tracked);
      if (unit.isOutdated()) {
        outdated.add(unit.key());
      } else {
        outdated.remove(unit.key());
      }
      boolean otherVersion =
          before.filter(last -> !last.unit().desired().equals(unit.desired())).isPresent();
      boolean turnEnded = (otherVersion || isTurnOver(tracked)) && changing.remove(unit.key());
      isNews =
          turnEnded
              || before
                  .filter(last -> !last.unit().probation().equals(unit.probation()))
                  .isPresent();
      next = turnEnded || !before.equals(Optional.of(tracked)) ? grantTurns() : List.of();
    }
    next.forEach(requestReconcile);
    if (isNews) {
      listeners.forEach(listener -> listener.accept(unit.desired().id()));
    }
    return hasTurn(unit.key()) || unit.isRollingBack();
  }

  /** Whether a unit is changing. It must then be updated every few seconds. */
  public synchronized boolean hasTurn(UnitKey unit) {
    return changing.contains(unit);
  }

  /** Forgets a Unit that was deleted, or has no plugin. */
  public void forget(UnitKey unit) {
    List<UnitKey> next;
    synchronized (this) {
      units.remove(unit);
      outdated.remove(unit);
      changing.remove(unit);
      next = grantTurns();
    }
    next.forEach(requestReconcile);
  }

  private Tracked track(RolloutUnit unit, Optional<Tracked> before) {
    Instant now = clock.instant();
    Optional<Instant> unreadySince =
        before
            .filter(last -> last.unit().desired().equals(unit.desired()))
            .flatMap(last ->
                switch (unit.state()) {
                  case READY, STOPPED, INCOMPATIBLE, EXCLUDED -> Optional.empty();
                  case UNREADY, UNAVAILABLE, AWAITED ->
                      last.unit().state() == State.READY ? Optional.of(now) : last.unreadySince();
                });
    return new Tracked(unit, unreadySince);
  }

  private boolean isTurnOver(Tracked tracked) {
    RolloutUnit unit = tracked.unit();
    if (unit.state() == State.EXCLUDED || unit.probation().failureOf(unit.desired()).isPresent()) {
      return true;
    }
    if (!unit.isConnected()) {
      // The version may have ended the agent, whose successor will report that.
      return tracked.unreadySince().isEmpty() || hasLostReadiness(tracked);
    }
    return unit.runs(unit.desired())
        && !unit.probation().verifying()
        && tracked.unreadySince().isEmpty();
  }

  private boolean hasLostReadiness(Tracked tracked) {
    return tracked
        .unreadySince()
        .filter(since -> !clock.instant().isBefore(since.plus(READINESS_TIMEOUT)))
        .isPresent();
  }

  private List<UnitKey> grantTurns() {
    if (outdated.isEmpty()) {
      return List.of();
    }
    // After a change of the leader, a set's primary may be reconciled before its replicas.
    Set<UnitKey> incomplete =
        managedUnits
            .get()
            .filter(unit -> !units.containsKey(UnitKey.of(unit)))
            .map(UnitKey::setOf)
            .collect(Collectors.toSet());
    var verdicts = new HashMap<PluginKey, RolloutVerdict>();
    List<RolloutUnit> next =
        DecideTurns.next(
            units.values().stream()
                .map(Tracked::unit)
                .filter(unit -> !incomplete.contains(unit.set()))
                .toList(),
            changing,
            unit ->
                verdicts
                    .computeIfAbsent(unit.desired(), this::judge)
                    .holdsBack(unit.key().namespace()));
    for (RolloutUnit unit : next) {
      changing.add(unit.key());
      // What the unit has lost before its turn is not the new version's fault.
      units.put(unit.key(), new Tracked(unit, Optional.empty()));
    }
    return next.stream().map(RolloutUnit::key).toList();
  }

  private RolloutVerdict judge(PluginKey plugin) {
    return RolloutVerdict.of(
        findFailures(plugin),
        unitsDesiring(plugin).map(one -> one.unit().key().namespace()).collect(Collectors.toSet()));
  }

  /** Includes the units that pin the version, because they get their turns like all others. */
  private List<UnitFinding> findFailures(PluginKey plugin) {
    return find(unitsDesiring(plugin).toList(), one -> failureOf(one, plugin));
  }

  private Stream<Tracked> unitsDesiring(PluginKey plugin) {
    return units.values().stream().filter(one -> one.unit().desired().equals(plugin));
  }

  private static List<UnitFinding> find(
      List<Tracked> units, Function<Tracked, Optional<String>> describe) {
    return units.stream()
        .flatMap(one ->
            describe.apply(one).map(text -> new UnitFinding(one.unit().key(), text)).stream())
        .toList();
  }

  private Optional<String> failureOf(Tracked tracked, PluginKey plugin) {
    RolloutUnit unit = tracked.unit();
    return unit.probation()
        .failureOf(plugin)
        .map(failure -> "in unit %s, %s".formatted(unit.key(), failure))
        .or(() ->
            lostReadiness(tracked, plugin)
                .filter(_ -> changing.contains(unit.key()) && unit.isConnected()));
  }

  private Optional<String> lostReadiness(Tracked tracked, PluginKey plugin) {
    return tracked.unit().runs(plugin)
            && tracked.unit().state() != State.AWAITED
            && hasLostReadiness(tracked)
        ? Optional.of(
            "unit %s has not been ready for %d s"
                .formatted(tracked.unit().key(), READINESS_TIMEOUT.toSeconds()))
        : Optional.empty();
  }

  /** Returns how a version works in the units that should have it. */
  public synchronized RolloutProgress progress(PluginKey plugin, Predicate<Unit> selector) {
    List<UnitKey> selected =
        managedUnits
            .get()
            .filter(selector)
            .map(UnitKey::of)
            .sorted(
                Comparator.comparing((UnitKey one) -> !changing.contains(one))
                    .thenComparing(UnitKey::toString))
            .toList();
    var pending = new ArrayList<UnitFinding>();
    var known = new ArrayList<Tracked>();
    for (UnitKey key : selected) {
      Tracked tracked = units.get(key);
      if (tracked == null) {
        pending.add(new UnitFinding(key, "unit %s has not been checked yet".formatted(key)));
      } else {
        known.add(tracked);
        describePending(tracked.unit(), plugin)
            .ifPresent(text -> pending.add(new UnitFinding(key, text)));
      }
    }
    return new RolloutProgress(
        selected.stream().map(UnitKey::namespace).collect(Collectors.toSet()),
        known.stream()
            .map(Tracked::unit)
            .filter(unit -> unit.runs(plugin) && describePending(unit, plugin).isEmpty())
            .map(RolloutUnit::key)
            .toList(),
        pending,
        find(known, one -> describeUnready(one.unit())),
        findFailures(plugin),
        find(known, one -> lostReadiness(one, plugin)));
  }

  private static Optional<String> describeUnready(RolloutUnit unit) {
    return unit.state() == State.UNREADY || unit.state() == State.UNAVAILABLE
        ? Optional.of("unit %s is not ready".formatted(unit.key()))
        : Optional.empty();
  }

  private Optional<String> describePending(RolloutUnit unit, PluginKey plugin) {
    if (changing.contains(unit.key()) || (unit.isConnected() && unit.probation().verifying())) {
      return Optional.of(
          unit.problem().isEmpty()
              ? "unit %s is verifying it".formatted(unit.key())
              : "in unit %s, %s".formatted(unit.key(), unit.problem()));
    }
    if (unit.runs(plugin)) {
      return Optional.empty();
    }
    return switch (unit.state()) {
      case AWAITED ->
          Optional.of("the agent of unit %s is connecting or being upgraded".formatted(unit.key()));
      case READY, UNREADY, STOPPED ->
          Optional.of("unit %s waits for its turn".formatted(unit.key()));
      case INCOMPATIBLE ->
          Optional.of(
              "unit %s keeps its version, because %s".formatted(unit.key(), unit.problem()));
      case UNAVAILABLE, EXCLUDED -> Optional.empty();
    };
  }
}
