package io.upm.plugin.redis.cluster;

import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisFailure.Kind;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.cluster.RedisClusterSpec.Member;
import io.upm.plugin.redis.replication.RedisLogins;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeCall;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Executes one cluster step, after checking that the state it was decided on still holds. */
final class ClusterAct extends GuardedStep<RedisSession, ClusterMemberState> {
  private static final Duration TIMEOUT = Duration.ofSeconds(12);

  private final Set<String> leaving;
  private final Credential credential;
  private final BlockedSlots blockedSlots;

  /**
   * Prepares the step.
   *
   * @param blockedSlots collects the slots that could not be migrated
   */
  ClusterAct(Step step, RedisClusterSpec spec, Nodes nodes, BlockedSlots blockedSlots) {
    super(nodes, step, ClusterSteps.SERVER, TIMEOUT);
    this.blockedSlots = blockedSlots;
    this.leaving = spec.leaving().stream().map(Member::name).collect(Collectors.toSet());
    this.credential = nodes.credential(RedisLogins.MANAGEMENT);
  }

  void run() {
    switch (step.kind()) {
      case ClusterSteps.MEET -> meet();
      case ClusterSteps.ADD_SLOTS -> addSlots();
      case ClusterSteps.REPLICATE -> alter((session, state) -> replicate(session));
      case ClusterSteps.RESET_REPLICA -> alter(this::resetReplica);
      case ClusterSteps.MIGRATE_SLOTS -> move();
      case ClusterSteps.CLEAR_MIGRATION ->
          alter((session, state) ->
              session.call("CLUSTER", "SETSLOT", step.argument(ClusterSteps.SLOTS), "STABLE"));
      case ClusterSteps.FORGET -> forget();
      case ClusterSteps.KILL_SERVER -> nodes.killEngine(step.node(), step.reason());
      case ClusterSteps.ANNOUNCE ->
          alter((session, state) ->
              session.call(
                  Announcement.parse(step.argument(ClusterSteps.ANNOUNCEMENT))
                      .command()
                      .toArray(String[]::new)));
      default -> throw noSuchStep();
    }
  }

  @Override
  protected RedisSession connect(Node node) throws RedisFailure {
    return RedisLogins.clusterSession(node, credential, TIMEOUT);
  }

  @Override
  protected ClusterMemberState read(RedisSession session) throws RedisFailure {
    return ClusterObserve.state(session);
  }

  @Override
  protected Optional<String> explain(Exception failure) {
    return RedisLogins.explain(failure);
  }

  private void meet() {
    ClusterMemberState other =
        nodes.on(
            step.argument(ClusterSteps.TO),
            ClusterObserve.TIMEOUT,
            node -> ClusterObserve.read(node, credential));
    boolean empty = other.keys() == 0 && other.self().slots().isEmpty();
    if (!other.id().equals(step.argument(ClusterSteps.TO_ID))
        || (flag(ClusterSteps.EMPTY) && !empty)) {
      throw changed(
          "%s has changed since it was observed".formatted(step.argument(ClusterSteps.TO)));
    }
    verifyAddress(other);
    alter((session, state) ->
        session.call(
            "CLUSTER",
            "MEET",
            step.argument(ClusterSteps.HOST),
            step.argument(ClusterSteps.PORT),
            step.argument(ClusterSteps.BUS)));
  }

  /**
   * Checks all servers again before assigning slots, because one of them may own the slots by now.
   */
  private void addSlots() {
    Slots slots = Slots.parse(step.argument(ClusterSteps.SLOTS));
    Map<String, Reading<ClusterMemberState>> all =
        onRemainingServers(node -> ClusterObserve.read(node, credential));
    all.forEach((name, reading) -> {
      ClusterMemberState state =
          reading.value().orElseThrow(() -> changed("%s does not answer".formatted(name)));
      boolean taken = !state.self().slots().and(slots).isEmpty();
      if (taken || state.others().stream().anyMatch(peer -> !peer.slots().and(slots).isEmpty())) {
        throw changed("%s knows an owner of some of the slots".formatted(name));
      }
    });
    var command = new ArrayList<>(List.of("CLUSTER", "ADDSLOTSRANGE"));
    for (int[] range : slots.ranges()) {
      command.add(String.valueOf(range[0]));
      command.add(String.valueOf(range[1]));
    }
    Optional<Node> other = anySlotOwner(all);
    alter((session, state) -> {
      if (other.isPresent() && !state.hasSlots()) {
        try (RedisSession from = connect(other.get())) {
          FunctionLibraries.copy(from, session);
        }
      }
      session.call(command.toArray(String[]::new));
    });
  }

  /** Another server that already owns slots. */
  private Optional<Node> anySlotOwner(Map<String, Reading<ClusterMemberState>> all) {
    return all.entrySet().stream()
        .filter(one -> !one.getKey().equals(step.node()))
        .filter(one -> one.getValue().value().filter(ClusterMemberState::hasSlots).isPresent())
        .findFirst()
        .flatMap(one -> nodes.find(one.getKey()));
  }

  /** Redis itself rejects this if the server has keys or slots. */
  private void replicate(RedisSession session) throws RedisFailure {
    if (session.pairs("CONFIG", "GET", "masterauth").getOrDefault("masterauth", "").isEmpty()) {
      session.call("CONFIG", "SET", "masteruser", session.user());
      session.call("CONFIG", "SET", "masterauth", session.password().reveal());
    }
    // The spec determines which master each replica has.
    session.call("CONFIG", "SET", "cluster-allow-replica-migration", "no");
    session.call("CLUSTER", "REPLICATE", step.argument(ClusterSteps.TO_ID));
  }

  private void resetReplica(RedisSession session, ClusterMemberState state) throws RedisFailure {
    if (state.isMaster()) {
      throw changed("it is not a replica");
    }
    session.call("CLUSTER", "RESET", "SOFT");
  }

  private void move() {
    Node to =
        nodes
            .find(step.argument(ClusterSteps.TO))
            .orElseThrow(() -> changed("the target is not in the spec"));
    alter(
        SlotMigration.TIMEOUT,
        (session, state) -> {
          try (RedisSession target = connect(to)) {
            ClusterMemberState other = ClusterObserve.state(target);
            if (!other.id().equals(step.argument(ClusterSteps.TO_ID))) {
              throw changed("%s has another node ID".formatted(to.name()));
            }
            verifyAddress(other);
            if (!other.hasSlots()) {
              FunctionLibraries.copy(session, target);
            }
            blockedSlots.add(
                state.id(), new SlotMigration(session, target, step).run(nodes::now), nodes.now());
          }
        });
  }

  /**
   * Checks that the target is still at its address, which may have been reassigned. Redis trusts
   * whichever server is at that address, and migrates keys to it.
   */
  private void verifyAddress(ClusterMemberState other) {
    String host = step.argument(ClusterSteps.HOST);
    if (!host.equals(other.localAddress()) && !answersAtAddress(other)) {
      throw changed("%s is not at %s".formatted(step.argument(ClusterSteps.TO), host));
    }
  }

  private boolean answersAtAddress(ClusterMemberState other) {
    String host = step.argument(ClusterSteps.HOST);
    var endpoint =
        new Endpoint(
            step.argument(ClusterSteps.TO),
            host,
            Integer.parseInt(step.argument(ClusterSteps.PORT)));
    Node node =
        nodes.find(endpoint.name()).orElseThrow(() -> changed("the target is not in the spec"));
    try (RedisSession session =
        RedisLogins.sessionAt(node, endpoint, credential, ClusterObserve.REPLY_TIMEOUT)) {
      return session.call("CLUSTER", "MYID").equals(other.id());
    } catch (RedisFailure e) {
      // The servers may use a private network that UPM can't reach.
      return (e.kind() == Kind.ABSENT || e.kind() == Kind.SILENT)
          && other.self().at().host().equals(host);
    }
  }

  /**
   * Sends CLUSTER FORGET to all servers at once. Each ignores gossip about the forgotten node for
   * only a minute.
   */
  private void forget() {
    String id = step.argument(ClusterSteps.TO_ID);
    onRemainingServers(node -> forget(node, id))
        .forEach((name, reading) -> {
          if (!reading.known()) {
            throw PluginException.retryable(
                "%s could not forget %s: %s".formatted(name, id, reading.why()), null);
          }
        });
  }

  /** Runs the call on all servers, and ignores the results of those that are being removed. */
  private <T> Map<String, Reading<T>> onRemainingServers(NodeCall<T> call) {
    var readings = new LinkedHashMap<>(nodes.readAll(ClusterObserve.TIMEOUT, call));
    readings.keySet().removeAll(leaving);
    return readings;
  }

  private boolean forget(Node node, String id) throws RedisFailure {
    try (RedisSession session =
        RedisLogins.clusterSession(node, credential, ClusterObserve.REPLY_TIMEOUT)) {
      ClusterMemberState state = ClusterObserve.state(session);
      boolean knows = state.peer(id).isPresent();
      if (knows) {
        session.call("CLUSTER", "FORGET", id);
      }
      return knows;
    }
  }
}
