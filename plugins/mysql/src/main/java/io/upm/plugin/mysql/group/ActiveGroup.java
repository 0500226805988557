package io.upm.plugin.mysql.group;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.group.GroupSituation.ReachableMember;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.plugin.mysql.group.GroupState.State;
import io.upm.plugin.mysql.group.GroupState.View;
import io.upm.spi.engine.EngineVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A group that can commit, as reported by the member with the latest view.
 *
 * @param reporter that member
 * @param reachable the reachable members, including that one
 */
record ActiveGroup(ReachableMember reporter, List<ReachableMember> reachable) {
  /**
   * The key in {@link io.upm.spi.topology.Memory#facts()} for the origin of the recorded group's
   * view ids.
   */
  static final String ORIGIN = "group";

  /**
   * Finds the active group. It prefers the recorded origin, then the recorded primary, then the
   * size.
   */
  static Optional<ActiveGroup> of(GroupSituation situation) {
    String recordedOrigin = situation.memory().facts().getOrDefault(ORIGIN, "");
    List<ReachableMember> withMajority = situation.where(server -> canCommit(situation, server));
    return withMajority.stream()
        .filter(server -> withMajority.stream().noneMatch(other -> isOutdated(server, other)))
        .max(
            Comparator.<ReachableMember, Boolean>comparing(
                    server -> view(server).origin().equals(recordedOrigin))
                .thenComparing(server -> hasRecordedPrimary(situation, server))
                .thenComparing(server -> server.state().group().members().size())
                .thenComparing(server -> view(server).number()))
        .map(reporter -> new ActiveGroup(reporter, members(situation, reporter)));
  }

  /**
   * Whether the group has expelled a server that doesn't know it yet. A server that was paused may
   * still consider itself the primary.
   */
  private static boolean isOutdated(ReachableMember server, ReachableMember other) {
    return view(server).origin().equals(view(other).origin())
        && view(server).number() < view(other).number()
        && server.state().group().members().stream()
            .anyMatch(peer -> peer.uuid().equals(other.uuid()));
  }

  private static boolean hasRecordedPrimary(GroupSituation situation, ReachableMember server) {
    return server.state().group().members().stream()
        .filter(Peer::primary)
        .anyMatch(peer -> situation.memory().source().equals(Optional.of(situation.nameOf(peer))));
  }

  /**
   * Returns members of other groups that can also commit. They exist only if someone forced a
   * membership, and a forced group keeps the origin of the old one.
   */
  static List<ReachableMember> otherGroupMembers(GroupSituation situation, ActiveGroup group) {
    return situation.where(server ->
        canCommit(situation, server)
            && group.peer(server.uuid()).isEmpty()
            && !isOutdated(server, group.reporter));
  }

  /**
   * Whether the server is online with a majority of its group. A member notices departures only
   * after some seconds, so members that themselves report being outside don't count.
   */
  private static boolean canCommit(GroupSituation situation, ReachableMember server) {
    List<Peer> peers = server.state().group().members();
    long reachable =
        peers.stream()
            .filter(Peer::isReachable)
            .filter(peer ->
                situation
                    .withUuid(peer.uuid())
                    .filter(one -> one.state().isOutsideGroup())
                    .isEmpty())
            .count();
    return server.state().memberState() == State.ONLINE
        && server.state().group().view().isPresent()
        && 2 * reachable > peers.size();
  }

  private static List<ReachableMember> members(GroupSituation situation, ReachableMember reporter) {
    return situation.where(server ->
        !server.state().isOutsideGroup()
            && reporter.state().group().members().stream()
                .anyMatch(peer -> peer.uuid().equals(server.uuid())));
  }

  static View view(ReachableMember server) {
    return server.state().group().view().orElse(new View("", 0));
  }

  List<Peer> peers() {
    return reporter.state().group().members();
  }

  Optional<Peer> peer(String uuid) {
    return peers().stream().filter(peer -> peer.uuid().equals(uuid)).findFirst();
  }

  Optional<Peer> primary() {
    return peers().stream().filter(Peer::primary).filter(Peer::isReachable).findFirst();
  }

  boolean isOnline(ReachableMember server) {
    return peer(server.uuid()).filter(peer -> peer.state() == State.ONLINE).isPresent()
        && server.state().memberState() == State.ONLINE;
  }

  /** Members that UPM can't reach count too. */
  EngineVersion lowestVersion() {
    return peers().stream()
        .flatMap(peer -> peer.version().stream())
        .min(Comparator.naturalOrder())
        .orElseGet(reporter::version);
  }

  /**
   * Whether MySQL refuses the server as the primary, because another member has a lower version (<a
   * href="https://dev.mysql.com/doc/refman/8.4/en/group-replication-compatibility-upgrade.html">manual</a>).
   */
  boolean isTooNewForPrimary(ReachableMember server) {
    return server.version().compareTo(lowestVersion()) > 0;
  }

  /** Returns the union of the members' transactions. */
  GtidSet received() {
    return ReachableMember.received(reachable);
  }
}
