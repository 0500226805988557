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
record EnsembleChanges(EnsembleScene scene, EnsembleScene.Lead lead) {
  static final String OBSERVE = "list-as-observer";
  static final String PROMOTE = "give-vote";
  static final String STRIKE = "strike";

  /**
   * The argument that names a Unit that keeps following the leader after it is removed from the
   * configuration.
   */
  static final String FOLLOWER = "follower";

  private static final String UNBLOCK = "check the units that are not ready";

  Decision next() {
    EnsembleMemory known = scene.known();
    List<String> kept =
        scene.spec().all().stream()
            .filter(server -> isAdded(server) || listed().lists(idOf(server)))
            .map(ListedServer::name)
            .toList();
    if (listed().version() == known.version() && !kept.containsAll(known.kept())) {
      // Each step is conditional on one configuration version. Raising the version ensures that no
      // delayed step can still make the Unit a voter.
      int id = idOf(lead.server());
      return step(
          PROMOTE,
          "server." + id + "=" + listed().servers().get(id),
          "a unit that is not a voter is about to be removed");
    }
    Map<String, String> facts =
        new EnsembleMemory(lead.state().ensemble(), listed().version(), kept, known.passed())
            .facts();
    Optional<String> leader = Optional.of(lead.server().name());
    Memory memory = scene.memory();
    if (!memory.source().equals(leader)) {
      return new Decision.Remember(
          memory.withEpoch(memory.epoch() + 1).withSource(leader.get()).withFacts(facts),
          leader.get() + " is the leader");
    }
    if (!memory.facts().equals(facts)) {
      return new Decision.Remember(
          memory.withFacts(facts), "the members are " + String.join(", ", kept));
    }
    return change().map(this::decision).orElseGet(Decision.Nothing::new);
  }

  /**
   * A Unit counts as added only once the state of its volume is known. See {@link
   * EnsembleBootstrap}.
   */
  private boolean isAdded(ListedServer server) {
    return scene.spec().members().contains(server)
        && (!scene.known().releases(server.name()) || scene.serving(server).isPresent());
  }

  /** Returns empty when the membership matches the spec. */
  Optional<MemberChange> change() {
    // Members whose Pods don't run go last, so that they don't block the others from joining.
    List<String> wished =
        scene.spec().members().stream()
            .sorted(Comparator.comparing(server -> scene.look().volume(server).isEmpty()))
            .map(ListedServer::name)
            .toList();
    Stream<Seat> unlisted =
        scene.spec().members().stream()
            .filter(server -> !listed().lists(idOf(server)) && presence(server) == Presence.IN_STEP)
            .filter(server -> scene.serving(server).filter(ServingMember::follows).isPresent())
            .map(server -> new Seat(server.name(), false, Presence.IN_STEP));
    List<Seat> seats = Stream.concat(seats(), unlisted).toList();
    return new Roster(seats, lead.server().name()).next(wished, scene.spec().yielding());
  }

  private Decision decision(MemberChange change) {
    return switch (change) {
      case MemberChange.Add(String name) ->
          server(name)
              .filter(server -> scene.look().volume(server).isPresent())
              .map(server ->
                  step(OBSERVE, observer(server), name + " joins as an observer to get the data"))
              .orElseGet(() -> joinOr("the agent of " + name + " answers"));
      case MemberChange.Promote(String name) -> promote(server(name).orElseThrow());
      case MemberChange.Remove(String name) ->
          step(
              STRIKE,
              id(name),
              name
                  + (scene.spec().members().stream().anyMatch(one -> one.name().equals(name))
                      ? " has lost its data"
                      : " is being removed"));
      // ZooKeeper can't transfer leadership, so the leader is demoted to an observer. ZooKeeper
      // elects the next one.
      case MemberChange.HandOver(String from, _) ->
          step(OBSERVE, observer(lead.server()), from + " must give up leadership");
      case MemberChange.Await(String what) -> joinOr(what);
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
    if (listed().lists(idOf(server)) && following <= (voters.size() + 1) / 2) {
      return step(
          STRIKE,
          Map.of("server", id(server.name()), FOLLOWER, server.name()),
          server.name() + " has the data, and must become a follower before it can vote");
    }
    return step(PROMOTE, EnsembleSpec.alone(server).text(""), server.name() + " has the data");
  }

  /**
   * Lets an observer with empty or foreign data join. A voter never joins like this, because the
   * quorum would count on writes that it acknowledged and has lost.
   */
  private Decision joinOr(String awaited) {
    return scene.spec().members().stream()
        .filter(server ->
            scene.isStranger(server)
                && listed().lists(idOf(server))
                && !listed().votes(idOf(server)))
        .findFirst()
        .map(server ->
            scene.join(server, listed(), server.name() + " syncs from the leader as an observer"))
        .orElseGet(() -> Decision.WaitFor.forUser(awaited, UNBLOCK));
  }

  private Stream<Seat> seats() {
    return listed().servers().keySet().stream().map(this::seat);
  }

  private Seat seat(int id) {
    Optional<ListedServer> server =
        scene.spec().all().stream().filter(one -> idOf(one) == id).findFirst();
    return new Seat(
        server.map(ListedServer::name).orElse("server." + id),
        listed().votes(id),
        server.map(this::presence).orElse(Presence.AWAY));
  }

  private Presence presence(ListedServer server) {
    if (scene
        .serving(server)
        .filter(state -> state.members().version() == listed().version())
        .isPresent()) {
      return Presence.IN_STEP;
    }
    return scene.isStranger(server) ? Presence.EMPTIED : Presence.AWAY;
  }

  private Decision step(String kind, String server, String reason) {
    return step(kind, Map.of("server", server), reason);
  }

  private Decision step(String kind, Map<String, String> arguments, String reason) {
    var all = new HashMap<>(arguments);
    all.put("ensemble", lead.state().ensemble());
    all.put("version", Long.toHexString(listed().version()));
    return new Decision.Perform(new Step(kind, lead.server().name(), all, reason));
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
    return scene.spec().all().stream().filter(server -> server.name().equals(name)).findFirst();
  }

  private Membership listed() {
    return lead.state().members();
  }
}
