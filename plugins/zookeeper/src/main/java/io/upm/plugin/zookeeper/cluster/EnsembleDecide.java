package io.upm.plugin.zookeeper.cluster;

import static io.upm.plugin.zookeeper.cluster.EnsembleSpec.idOf;

import io.upm.plugin.kit.quorum.MemberChange;
import io.upm.plugin.kit.quorum.Roster;
import io.upm.plugin.kit.quorum.Seat;
import io.upm.plugin.kit.quorum.Seat.Presence;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Step;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides the next membership change of an ensemble that has a leader. Has no side effects.
 *
 * <p>A new member joins as an observer, and is promoted once it has the data. A voter that lost its
 * data is removed before it rejoins. Every reconfiguration is conditional on the configuration
 * version that it was decided for.
 */
record EnsembleDecide(EnsembleSituation situation, EnsembleSituation.Leader currentLeader) {
  static final String ADD_OBSERVER = "list-as-observer";
  static final String PROMOTE = "give-vote";
  static final String REMOVE = "strike";

  /**
   * The argument that names a Unit that keeps following the leader after it is removed from the
   * configuration.
   */
  static final String FOLLOWER = "follower";

  private static final String UNBLOCK = "check the units that are not ready";

  Decision next() {
    EnsembleMemory recorded = situation.recorded();
    List<String> unitsNotRemovable =
        situation.spec().all().stream()
            .filter(server -> isAdmitted(server) || membership().contains(idOf(server)))
            .map(ListedServer::name)
            .toList();
    if (membership().version() == recorded.version()
        && !unitsNotRemovable.containsAll(recorded.unitsNotRemovable())) {
      return bumpConfigVersion();
    }
    Map<String, String> facts =
        new EnsembleMemory(
                currentLeader.state().ensemble(),
                membership().version(),
                unitsNotRemovable,
                recorded.ignoredTokens())
            .facts();
    Optional<String> leader = Optional.of(currentLeader.server().name());
    Memory memory = situation.memory();
    if (!memory.source().equals(leader)) {
      return new Decision.Remember(
          memory.withEpoch(memory.epoch() + 1).withSource(leader.get()).withFacts(facts),
          leader.get() + " is the leader");
    }
    if (!memory.facts().equals(facts)) {
      return new Decision.Remember(
          memory.withFacts(facts), "the members are " + String.join(", ", unitsNotRemovable));
    }
    return nextChange().map(this::decision).orElseGet(Decision.Nothing::new);
  }

  /**
   * Raises the configuration version by listing the leader as the voter that it already is. Each
   * step is conditional on one version, so no delayed step can then make a removed Unit a voter.
   */
  private Decision bumpConfigVersion() {
    int id = idOf(currentLeader.server());
    return step(
        PROMOTE,
        "server." + id + "=" + membership().servers().get(id),
        "the configuration version is raised, so that no delayed step can give a vote to a"
            + " unit that is being removed");
  }

  /**
   * A Unit is admitted only once the state of its volume is known. See {@link EnsembleBootstrap}.
   */
  private boolean isAdmitted(ListedServer server) {
    return situation.spec().members().contains(server)
        && (!situation.recorded().isReleased(server.name())
            || situation.serving(server).isPresent());
  }

  /** Returns empty when the membership matches the spec. */
  Optional<MemberChange> nextChange() {
    // Members whose Pods don't run go last, so that they don't block the others from joining.
    List<String> desired =
        situation.spec().members().stream()
            .sorted(
                Comparator.comparing(server -> situation.observation().volume(server).isEmpty()))
            .map(ListedServer::name)
            .toList();
    Stream<Seat> unlisted =
        situation.spec().members().stream()
            .filter(server ->
                !membership().contains(idOf(server)) && presence(server) == Presence.IN_STEP)
            .filter(
                server -> situation.serving(server).filter(ServingMember::isFollower).isPresent())
            .map(server -> new Seat(server.name(), false, Presence.IN_STEP));
    List<Seat> seats = Stream.concat(seats(), unlisted).toList();
    return new Roster(seats, currentLeader.server().name())
        .next(desired, situation.spec().yielding());
  }

  private Decision decision(MemberChange nextChange) {
    return switch (nextChange) {
      case MemberChange.Add(String name) ->
          server(name)
              .filter(server -> situation.observation().volume(server).isPresent())
              .map(server ->
                  step(
                      ADD_OBSERVER,
                      observer(server),
                      name + " joins as an observer to get the data"))
              .orElseGet(() -> joinOrAwait("the agent of " + name + " answers"));
      case MemberChange.Promote(String name) -> promote(server(name).orElseThrow());
      case MemberChange.Remove(String name) ->
          step(
              REMOVE,
              id(name),
              name
                  + (situation.spec().members().stream().anyMatch(one -> one.name().equals(name))
                      ? " has lost its data"
                      : " is being removed"));
      // ZooKeeper can't transfer leadership, so the leader is demoted to an observer. ZooKeeper
      // elects the next one.
      case MemberChange.HandOver(String from, _) ->
          step(ADD_OBSERVER, observer(currentLeader.server()), from + " must give up leadership");
      case MemberChange.Await(String what) -> joinOrAwait(what);
    };
  }

  /**
   * ZooKeeper requires a quorum of the new voters to be connected as followers before a change, and
   * observers don't count. An observer that is needed for that quorum, such as the second of two
   * members, is first removed from the configuration, which makes it a non-voting follower.
   */
  private Decision promote(ListedServer server) {
    List<Seat> voters = seats().filter(Seat::votes).toList();
    long following = voters.stream().filter(seat -> seat.presence() == Presence.IN_STEP).count();
    if (membership().contains(idOf(server)) && following <= (voters.size() + 1) / 2) {
      return step(
          REMOVE,
          Map.of("server", id(server.name()), FOLLOWER, server.name()),
          server.name() + " has the data, and must become a follower before it can vote");
    }
    return step(
        PROMOTE, EnsembleSpec.singleMembership(server).text(""), server.name() + " has the data");
  }

  /**
   * Lets an observer with empty or foreign data join. A voter never joins like this, because the
   * quorum would count on writes that it acknowledged and has lost.
   */
  private Decision joinOrAwait(String awaited) {
    return situation.spec().members().stream()
        .filter(server ->
            situation.lacksEnsembleData(server)
                && membership().contains(idOf(server))
                && !membership().isVoter(idOf(server)))
        .findFirst()
        .map(server ->
            situation.join(
                server, membership(), server.name() + " syncs from the leader as an observer"))
        .orElseGet(() -> Decision.WaitFor.forUser(awaited, UNBLOCK));
  }

  private Stream<Seat> seats() {
    return membership().servers().keySet().stream().map(this::seat);
  }

  private Seat seat(int id) {
    Optional<ListedServer> server =
        situation.spec().all().stream().filter(one -> idOf(one) == id).findFirst();
    return new Seat(
        server.map(ListedServer::name).orElse("server." + id),
        membership().isVoter(id),
        server.map(this::presence).orElse(Presence.AWAY));
  }

  private Presence presence(ListedServer server) {
    if (situation
        .serving(server)
        .filter(state -> state.members().version() == membership().version())
        .isPresent()) {
      return Presence.IN_STEP;
    }
    return situation.lacksEnsembleData(server) ? Presence.EMPTIED : Presence.AWAY;
  }

  private Decision step(String kind, String server, String reason) {
    return step(kind, Map.of("server", server), reason);
  }

  private Decision step(String kind, Map<String, String> arguments, String reason) {
    var all = new HashMap<>(arguments);
    all.put("ensemble", currentLeader.state().ensemble());
    all.put("version", Long.toHexString(membership().version()));
    return new Decision.Perform(new Step(kind, currentLeader.server().name(), all, reason));
  }

  private static String observer(ListedServer server) {
    return Membership.observer(idOf(server), server.host(), server.port()).text("");
  }

  private String id(String name) {
    return server(name)
        .map(server -> String.valueOf(idOf(server)))
        .orElseGet(() -> name.substring("server.".length()));
  }

  private Optional<ListedServer> server(String name) {
    return situation.spec().all().stream().filter(server -> server.name().equals(name)).findFirst();
  }

  private Membership membership() {
    return currentLeader.state().members();
  }
}
