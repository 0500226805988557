package io.upm.runtime.topology;

import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.TopologyReport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Holds the last report of each topology, for the topologies that follow it (such as proxies).
 * Status can't be used instead: it has no routes, and may have been written by a runtime that
 * stopped long ago.
 */
final class ReportBoard {
  private final Set<Seat> seats = ConcurrentHashMap.newKeySet();
  private final InstantSource clock;

  ReportBoard(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Registers a topology object.
   *
   * @param onChange called when a topology that this one follows has changed
   */
  Seat seat(ObjectKey key, Runnable wake) {
    var seat = new Seat(key, wake);
    seats.add(seat);
    return seat;
  }

  /** Returns the valid reports of a namespace, by topology object. */
  Map<ObjectKey, List<FollowedTopology>> in(String namespace) {
    return seats.stream()
        .filter(seat -> seat.key.namespace().equals(namespace))
        .collect(
            Collectors.groupingBy(
                seat -> seat.key,
                Collectors.flatMapping(seat -> seat.last.value().stream(), Collectors.toList())));
  }

  private Reading<FollowedTopology> read(ObjectKey key) {
    List<Seat> named = seats.stream().filter(seat -> seat.key.equals(key)).toList();
    if (named.size() == 1) {
      return named.getFirst().last;
    }
    String why =
        named.isEmpty() ? "there is no topology %s" : "topologies of several kinds are named %s";
    return Reading.unknown(clock.instant(), why.formatted(key.name()));
  }

  private void changed(ObjectKey key) {
    seats.stream().filter(seat -> seat.followed.contains(key)).forEach(seat -> seat.wake.run());
  }

  private static boolean isSwitchover(Reading<FollowedTopology> reading) {
    return reading
        .value()
        .filter(one -> one.phase() == FollowedTopology.Phase.SWITCHOVER)
        .isPresent();
  }

  /** Returns the fields whose changes are notified. Lag and positions change all the time. */
  private static Optional<List<?>> outline(Reading<FollowedTopology> reading) {
    return reading
        .value()
        .map(one ->
            List.of(
                one.epoch(),
                one.phase(),
                one.unreachable(),
                one.endpoints(),
                one.report().ready(),
                one.report().nodes().stream()
                    .map(node -> List.of(node.name(), node.role(), node.ready(), node.route()))
                    .toList()));
  }

  /** Copies a report without the plugin's objects, which would keep its class loader alive. */
  private static NodeReport plain(NodeReport node) {
    var details = new HashMap<>(node.details());
    details.replaceAll((name, value) ->
        value.getClass().getPackageName().equals("java.lang") ? value : value.toString());
    return new NodeReport(
        node.name(),
        node.role(),
        node.ready(),
        node.problem(),
        node.lagSeconds(),
        node.position(),
        node.route(),
        details);
  }

  /** The registration of one topology object, which lasts as long as its reconciler runs. */
  final class Seat implements AutoCloseable {
    private final ObjectKey key;
    private final Runnable wake;
    private volatile Set<ObjectKey> followed = Set.of();
    private volatile Reading<FollowedTopology> last;

    /** The followers that this topology's switchover waits for. Guarded by this subscription. */
    private final Set<Seat> awaited = new HashSet<>();

    /** The switchovers that this follower's current reconciliation has seen. */
    private List<Seat> switchovers = List.of();

    private Seat(ObjectKey key, Runnable wake) {
      this.key = key;
      this.wake = wake;
      this.last = Reading.unknown(clock.instant(), key.name() + " has not been observed yet");
    }

    /** Returns the reports by name. Subscribes before reading them, so that no change is missed. */
    Map<String, Reading<FollowedTopology>> follow(List<String> names) {
      Set<ObjectKey> keys =
          names.stream()
              .map(name -> new ObjectKey(key.namespace(), name))
              .collect(Collectors.toUnmodifiableSet());
      followed = keys;
      switchovers =
          keys.isEmpty()
              ? List.of()
              : seats.stream()
                  .filter(seat -> keys.contains(seat.key) && isSwitchover(seat.last))
                  .toList();
      return keys.stream().collect(Collectors.toMap(ObjectKey::name, ReportBoard.this::read));
    }

    /** Releases the switchovers that the reconciliation which just ended has seen. */
    void reconciled() {
      switchovers.forEach(seat -> seat.release(this));
      switchovers = List.of();
    }

    private synchronized void release(Seat follower) {
      awaited.remove(follower);
      notifyAll();
    }

    /**
     * Waits until the followers have reacted to a switchover. Each switchover waits only once.
     *
     * @return how long it waited
     */
    synchronized Duration awaitFollowers(Duration timeout) throws InterruptedException {
      long began = System.nanoTime();
      long left = timeout.toNanos();
      while (!awaited.isEmpty() && left > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
        left = timeout.toNanos() - (System.nanoTime() - began);
      }
      awaited.clear();
      return timeout.minusNanos(left);
    }

    void post(FollowedTopology seen) {
      TopologyReport report = seen.report();
      List<NodeReport> nodes = report.nodes().stream().map(ReportBoard::plain).toList();
      var kept = new TopologyReport(nodes, report.ready(), report.message());
      show(
          Reading.of(
              new FollowedTopology(
                  seen.kind(),
                  seen.endpoints(),
                  kept,
                  seen.epoch(),
                  seen.phase(),
                  seen.unreachable()),
              clock.instant()));
    }

    /** Invalidates the last report, because roles may have changed since. */
    void withdraw(String why) {
      show(Reading.unknown(clock.instant(), "%s can't be observed: %s".formatted(key.name(), why)));
    }

    private synchronized void show(Reading<FollowedTopology> next) {
      Reading<FollowedTopology> before = last;
      if (!isSwitchover(next)) {
        awaited.clear();
      } else if (!isSwitchover(before)) {
        seats.stream().filter(seat -> seat.followed.contains(key)).forEach(awaited::add);
      }
      last = next;
      if (!outline(before).equals(outline(next))) {
        changed(key);
      }
    }

    @Override
    public void close() {
      seats.remove(this);
      seats.stream()
          .filter(seat -> followed.contains(seat.key))
          .forEach(seat -> seat.release(this));
      changed(key);
    }
  }
}
