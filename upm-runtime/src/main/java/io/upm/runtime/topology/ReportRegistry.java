package io.upm.runtime.topology;

import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.FollowedTopology.Phase;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.TopologyReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Holds the last report of each topology, for the topologies that follow it (such as proxies).
 * Status can't be used instead: it has no routes, and may have been written by a runtime that
 * stopped long ago.
 */
final class ReportRegistry {
  private static final Duration RECENT = Duration.ofSeconds(1);

  private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();
  private final InstantSource clock;

  ReportRegistry(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Registers a topology object.
   *
   * @param onChange called when a topology that this one follows has changed
   */
  Subscription register(ObjectKey key, Runnable onChange) {
    var subscription = new Subscription(key, onChange);
    subscriptions.add(subscription);
    return subscription;
  }

  /** Returns the valid reports of a namespace, by topology object. */
  Map<ObjectKey, List<FollowedTopology>> reportsIn(String namespace) {
    return subscriptions.stream()
        .filter(subscription -> subscription.key.namespace().equals(namespace))
        .collect(
            Collectors.groupingBy(
                subscription -> subscription.key,
                Collectors.flatMapping(
                    subscription -> subscription.own.value().stream(), Collectors.toList())));
  }

  /** Whether a topology's followers have reacted to a {@link ClientRoute} that holds clients. */
  boolean holdsClients(ObjectKey key) {
    return subscriptions.stream()
        .anyMatch(subscription -> subscription.key.equals(key) && subscription.holdsClients());
  }

  private Reading<FollowedTopology> read(ObjectKey key) {
    List<Subscription> named =
        subscriptions.stream().filter(subscription -> subscription.key.equals(key)).toList();
    if (named.size() == 1) {
      return named.getFirst().last;
    }
    String reason =
        named.isEmpty() ? "there is no topology %s" : "topologies of several kinds are named %s";
    return Reading.unknown(clock.instant(), reason.formatted(key.name()));
  }

  private List<Subscription> followersOf(ObjectKey key) {
    return subscriptions.stream()
        .filter(subscription -> subscription.followed.contains(key))
        .toList();
  }

  private void notifyFollowers(ObjectKey key) {
    followersOf(key).forEach(subscription -> subscription.onChange.run());
  }

  private static boolean isIn(Phase phase, Reading<FollowedTopology> reading) {
    return reading.value().filter(one -> one.phase() == phase).isPresent();
  }

  /** Whether the primary is being replaced or is missing, so that proxies hold their clients. */
  static boolean isPrimaryChanging(Reading<FollowedTopology> reading) {
    return reading.known() && !isIn(Phase.STEADY, reading);
  }

  /**
   * Whether followers are notified of a change. While the primary changes, each step changes a
   * role. Followers poll for those, because a reconciliation for each would slow down the steps,
   * and might still be running when the new primary is ready.
   */
  private static boolean isSignificant(
      Reading<FollowedTopology> before, Reading<FollowedTopology> next) {
    if (isPrimaryChanging(before) && isPrimaryChanging(next)) {
      return isIn(Phase.SWITCHOVER, next) && !isIn(Phase.SWITCHOVER, before);
    }
    return !significantFields(before).equals(significantFields(next));
  }

  /** Returns the fields whose changes are notified. Lag and positions change all the time. */
  private static Optional<List<?>> significantFields(Reading<FollowedTopology> reading) {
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

  private static FollowedTopology withPrimary(FollowedTopology before, String name) {
    List<NodeReport> nodes =
        before.report().nodes().stream()
            .map(node ->
                !node.name().equals(name)
                    ? node
                    : new NodeReport(
                        name,
                        node.role(),
                        node.ready(),
                        node.problem(),
                        node.lagSeconds(),
                        node.position(),
                        Optional.of(NodeReport.Route.READWRITE),
                        node.details()))
            .toList();
    return new FollowedTopology(
        before.kind(),
        before.endpoints(),
        new TopologyReport(nodes, before.report().ready(), before.report().message()),
        before.epoch(),
        Phase.STEADY,
        before.unreachable());
  }

  /** To a proxy, a move of the writes is a switchover to a node that it doesn't know yet. */
  private static Reading<FollowedTopology> asSwitchover(
      Reading<FollowedTopology> reading, Instant now) {
    return reading
        .value()
        .map(one ->
            Reading.of(
                new FollowedTopology(
                    one.kind(),
                    one.endpoints(),
                    one.report(),
                    one.epoch(),
                    Phase.SWITCHOVER,
                    one.unreachable()),
                now))
        .orElse(reading);
  }

  /** Copies a report without the plugin's objects, which would keep its class loader alive. */
  private static NodeReport withoutPluginObjects(NodeReport node) {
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
  final class Subscription implements AutoCloseable {
    private final ObjectKey key;
    private final Runnable onChange;
    private volatile Set<ObjectKey> followed = Set.of();
    private volatile Optional<ClientRoute> route = Optional.empty();

    /** This topology's last report. */
    private volatile Reading<FollowedTopology> own;

    /** What its followers get, which differs during an online upgrade. */
    private volatile Reading<FollowedTopology> last;

    private volatile Instant changingAt = Instant.MIN;

    /** The followers that have yet to hold their clients for this topology's switchover. */
    private final AwaitedFollowers draining = new AwaitedFollowers();

    /** The followers that have yet to route their held clients to this topology's new primary. */
    private final AwaitedFollowers rerouting = new AwaitedFollowers();

    /** The changes that this follower's current reconciliation has seen. */
    private List<AwaitedFollowers> seenChanges = List.of();

    private Subscription(ObjectKey key, Runnable onChange) {
      this.key = key;
      this.onChange = onChange;
      this.own = Reading.unknown(clock.instant(), key.name() + " has not been observed yet");
      this.last = own;
    }

    void route(Optional<ClientRoute> next) {
      if (!next.equals(route)) {
        updateFollowers(() -> route = next);
      }
    }

    private synchronized boolean holdsClients() {
      return route.filter(ClientRoute::holds).isPresent() && draining.isEmpty();
    }

    private boolean isServedBy(Subscription other) {
      return other != this
          && other.key.namespace().equals(key.namespace())
          && route.filter(one -> one.servedBy().equals(other.key.name())).isPresent();
    }

    /** Returns the other topologies whose clients this one serves. */
    private List<Subscription> served() {
      return subscriptions.stream().filter(other -> other.isServedBy(this)).toList();
    }

    /** Lets those topologies copy this one's Services again. */
    void wakeServed() {
      served().forEach(other -> other.onChange.run());
    }

    /** Returns the reports by name. Subscribes before reading them, so that no change is missed. */
    Map<String, Reading<FollowedTopology>> follow(List<String> names) {
      Set<ObjectKey> keys =
          names.stream()
              .map(name -> new ObjectKey(key.namespace(), name))
              .collect(Collectors.toUnmodifiableSet());
      followed = keys;
      seenChanges =
          keys.isEmpty()
              ? List.of()
              : subscriptions.stream()
                  .filter(subscription -> keys.contains(subscription.key))
                  .flatMap(subscription -> subscription.currentChange().stream())
                  .toList();
      return keys.stream().collect(Collectors.toMap(ObjectKey::name, ReportRegistry.this::read));
    }

    /** Whether the primary of a followed topology is changing, or has just changed. */
    boolean followsRecentChange() {
      Instant since = clock.instant().minus(RECENT);
      return !followed.isEmpty()
          && subscriptions.stream()
              .anyMatch(other -> followed.contains(other.key) && other.changingAt.isAfter(since));
    }

    boolean hasFollowers() {
      return !followersOf(key).isEmpty();
    }

    private Optional<AwaitedFollowers> currentChange() {
      return last.value()
          .flatMap(one ->
              switch (one.phase()) {
                case SWITCHOVER -> Optional.of(draining);
                case STEADY -> Optional.of(rerouting);
                case NO_PRIMARY -> Optional.empty();
              });
    }

    /** Releases the topologies that wait for the reconciliation which has just ended. */
    void reconciled() {
      seenChanges.forEach(change -> change.release(this));
      seenChanges = List.of();
    }

    /**
     * Waits until the followers have reacted to a switchover. Each switchover waits only once.
     *
     * @return how long it waited
     */
    Duration awaitDrainedFollowers(Duration timeout) throws InterruptedException {
      Duration waited = Duration.ZERO;
      for (Subscription other : served()) {
        waited = waited.plus(other.draining.await(timeout));
      }
      // A wait that times out forgets the followers, which an Upgrade would take for a drain.
      return route.filter(ClientRoute::holds).isPresent()
          ? waited
          : waited.plus(draining.await(timeout));
    }

    /** Waits until the followers have reacted to a new primary, once for each. */
    void awaitReroutedFollowers(Duration timeout) throws InterruptedException {
      rerouting.await(timeout);
    }

    void publish(FollowedTopology latest) {
      TopologyReport report = latest.report();
      List<NodeReport> nodes =
          report.nodes().stream().map(ReportRegistry::withoutPluginObjects).toList();
      var copy = new TopologyReport(nodes, report.ready(), report.message());
      setReport(
          Reading.of(
              new FollowedTopology(
                  latest.kind(),
                  latest.endpoints(),
                  copy,
                  latest.epoch(),
                  latest.phase(),
                  latest.unreachable(),
                  latest.successor()),
              clock.instant()));
    }

    /** Ends a change of the primary ahead of the next report, and returns whether there was one. */
    boolean publishWritable(String name) {
      Optional<FollowedTopology> waiting =
          own.value()
              .filter(one ->
                  one.phase() != Phase.STEADY && one.serving(NodeReport.Route.READWRITE).isEmpty());
      waiting.ifPresent(one -> publish(withPrimary(one, name)));
      return waiting.isPresent();
    }

    /** Invalidates the last report, because roles may have changed since. */
    void invalidate(String reason) {
      setReport(
          Reading.unknown(
              clock.instant(), "%s can't be observed: %s".formatted(key.name(), reason)));
    }

    private void setReport(Reading<FollowedTopology> next) {
      updateFollowers(() -> own = next);
      served().forEach(other -> other.updateFollowers(() -> {}));
    }

    private Reading<FollowedTopology> forFollowers() {
      Reading<FollowedTopology> serving =
          route.filter(one -> !one.servedBy().equals(key.name())).isEmpty()
              ? own
              : subscriptions.stream()
                  .filter(this::isServedBy)
                  .map(other -> other.own)
                  .findFirst()
                  .orElseGet(() ->
                      Reading.unknown(
                          clock.instant(),
                          "the set that takes the writes has not been observed yet"));
      return route.filter(ClientRoute::holds).isPresent()
          ? asSwitchover(serving, clock.instant())
          : serving;
    }

    private synchronized void updateFollowers(Runnable change) {
      change.run();
      Reading<FollowedTopology> next = forFollowers();
      Reading<FollowedTopology> before = last;
      if (!isIn(Phase.SWITCHOVER, next)) {
        draining.clear();
      } else if (!isIn(Phase.SWITCHOVER, before)) {
        draining.expect(followersOf(key));
      }
      if (isPrimaryChanging(before) && isIn(Phase.STEADY, next)) {
        rerouting.expect(followersOf(key));
      }
      if (isPrimaryChanging(before) || isPrimaryChanging(next)) {
        changingAt = clock.instant();
      }
      last = next;
      if (isSignificant(before, next)) {
        notifyFollowers(key);
      }
    }

    @Override
    public void close() {
      subscriptions.remove(this);
      subscriptions.stream()
          .filter(subscription -> followed.contains(subscription.key))
          .forEach(subscription -> {
            subscription.draining.release(this);
            subscription.rerouting.release(this);
          });
      notifyFollowers(key);
    }
  }
}
