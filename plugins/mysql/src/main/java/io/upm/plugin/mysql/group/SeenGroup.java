package io.upm.plugin.mysql.group;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.group.GroupSituation.Known;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.plugin.mysql.group.GroupState.State;
import io.upm.plugin.mysql.group.GroupState.View;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A group that can commit, as reported by the member with the latest view.
 *
 * @param witness that member
 * @param known the reachable members, including that one
 */
record SeenGroup(Known witness, List<Known> known) {
  /**
   * The key in {@link io.upm.spi.topology.Memory#facts()} for the origin of the recorded group's
   * view ids.
   */
  static final String ORIGIN = "group";

  /**
   * Finds the active group. It prefers the recorded origin, then the recorded primary, then the
   * size.
   */
  static Optional<SeenGroup> of(GroupSituation situation) {
    String remembered = situation.memory().facts().getOrDefault(ORIGIN, "");
    List<Known> committing = situation.where(server -> commits(situation, server));
    return committing.stream()
        .filter(server -> committing.stream().noneMatch(other -> isOutdated(server, other)))
        .max(
            Comparator.<Known, Boolean>comparing(server -> view(server).origin().equals(remembered))
                .thenComparing(server -> follows(situation, server))
                .thenComparing(server -> server.state().group().members().size())
                .thenComparing(server -> view(server).number()))
        .map(witness -> new SeenGroup(witness, members(situation, witness)));
  }

  /**
   * Whether the group has expelled a server that doesn't know it yet. A server that was paused may
   * still consider itself the primary.
   */
  private static boolean isOutdated(Known server, Known other) {
    return view(server).origin().equals(view(other).origin())
        && view(server).number() < view(other).number()
        && server.state().group().members().stream()
            .anyMatch(peer -> peer.uuid().equals(other.uuid()));
  }

  private static boolean follows(GroupSituation situation, Known server) {
    return server.state().group().members().stream()
        .filter(Peer::primary)
        .anyMatch(peer -> situation.memory().source().equals(Optional.of(situation.nameOf(peer))));
  }

  /**
   * Returns members of other groups that can also commit. They exist only if someone forced a
   * membership, and a forced group keeps the origin of the old one.
   */
  static List<Known> rivals(GroupSituation situation, SeenGroup group) {
    return situation.where(server ->
        commits(situation, server)
            && group.peer(server.uuid()).isEmpty()
            && !isOutdated(server, group.witness));
  }

  /**
   * Whether the server is online with a majority of its group. A member notices departures only
   * after some seconds, so members that themselves report being outside don't count.
   */
  private static boolean commits(GroupSituation situation, Known server) {
    List<Peer> peers = server.state().group().members();
    long reached =
        peers.stream()
            .filter(Peer::isReached)
            .filter(peer ->
                situation.withUuid(peer.uuid()).filter(one -> one.state().isOut()).isEmpty())
            .count();
    return server.state().own() == State.ONLINE
        && server.state().group().view().isPresent()
        && 2 * reached > peers.size();
  }

  private static List<Known> members(GroupSituation situation, Known witness) {
    return situation.where(server ->
        !server.state().isOut()
            && witness.state().group().members().stream()
                .anyMatch(peer -> peer.uuid().equals(server.uuid())));
  }

  static View view(Known server) {
    return server.state().group().view().orElse(new View("", 0));
  }

  List<Peer> peers() {
    return witness.state().group().members();
  }

  Optional<Peer> peer(String uuid) {
    return peers().stream().filter(peer -> peer.uuid().equals(uuid)).findFirst();
  }

  Optional<Peer> primary() {
    return peers().stream().filter(Peer::primary).filter(Peer::isReached).findFirst();
  }

  boolean isOnline(Known server) {
    return peer(server.uuid()).filter(peer -> peer.state() == State.ONLINE).isPresent()
        && server.state().own() == State.ONLINE;
  }

  /** Returns the union of the members' transactions. */
  GtidSet received() {
    return Known.received(known);
  }
}
