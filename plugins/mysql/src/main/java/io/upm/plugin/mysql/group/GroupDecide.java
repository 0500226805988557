package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.Questions;
import io.upm.plugin.mysql.event.EventFailover;
import io.upm.plugin.mysql.group.GroupSituation.ReachableMember;
import io.upm.plugin.mysql.replication.Blocker;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Intent;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the next step for a replication group, without side effects.
 *
 * <ol>
 *   <li>Nothing is done while two names refer to the same server.
 *   <li>No server keeps {@code group_replication_bootstrap_group} on.
 *   <li>A group that can commit manages itself. UPM records its view, joins the servers that are
 *       outside ({@link GroupJoining}), and changes the primary if the preference has changed.
 *   <li>If no group can commit, {@link GroupBootstrap} decides.
 * </ol>
 *
 * <p>Invariants: a member of a group with a majority is never stopped. A group is bootstrapped only
 * if every possible member was observed outside any group, or if the user requests it. An
 * unreachable server may still be serving clients.
 */
final class GroupDecide {
  private final GroupSituation situation;

  private GroupDecide(GroupSituation situation) {
    this.situation = situation;
  }

  static Decision decide(GroupSituation situation) {
    var decide = new GroupDecide(situation);
    return Questions.<Decision>first(
            decide::awaitForeignIntent,
            () ->
                situation.twins(
                    GroupSteps.SERVER,
                    Blocker.DUPLICATE_UUID.problem(),
                    Blocker.DUPLICATE_UUID.unblock()),
            decide::clearBootstrapFlag)
        .orElseGet(() ->
            ActiveGroup.of(situation)
                .map(decide::withGroup)
                .orElseGet(() -> GroupBootstrap.decide(situation)));
  }

  private Optional<Decision> awaitForeignIntent() {
    return situation
        .memory()
        .intent()
        .map(Intent::kind)
        .filter(kind -> !GroupBootstrap.KINDS.contains(kind))
        .map(situation::awaitForeign);
  }

  /** A runtime that was killed during a bootstrap leaves the flag on. */
  private Optional<Decision> clearBootstrapFlag() {
    return situation
        .first(server -> server.state().group().settings().bootstrapFlag())
        .map(server ->
            new Perform(
                GroupSteps.clearBootstrapFlag(
                    server,
                    "%s would bootstrap a separate group at its next start"
                        .formatted(server.name()))));
  }

  private Decision withGroup(ActiveGroup group) {
    return Questions.<Decision>first(
            () -> LastKnownView.update(situation, group),
            () -> awaitSingleGroup(group),
            () -> stopStaleMembers(group),
            () -> joinServers(group),
            () -> GroupSwitchover.recordNewerMembers(situation, group),
            () -> GroupReport.lagging(situation, Optional.of(group)).note(situation.memory()),
            () -> switchover(group),
            () -> events(group).flatMap(EventFailover::next),
            () -> recloneConverted(group),
            () -> awaitWritablePrimary(group),
            () -> awaitBlockedServer(group),
            situation::awaitUnknown,
            () -> awaitOnline(group),
            () -> awaitEvents(group),
            () -> GroupSwitchover.awaitSameVersion(situation, group))
        .orElseGet(Decision.Nothing::new);
  }

  private Optional<Decision> awaitSingleGroup(ActiveGroup group) {
    return ActiveGroup.otherGroupMembers(situation, group).stream()
        .findFirst()
        .map(other ->
            situation.waitFor(
                ("there is only one group. Currently %s and %s are in different groups that"
                        + " both commit")
                    .formatted(group.reporter().name(), other.name()),
                "decide which group's data to keep, and run STOP GROUP_REPLICATION on each"
                    + " member of the other"));
  }

  /** Stops the remaining members of an old group, which can no longer commit. */
  private Optional<Decision> stopStaleMembers(ActiveGroup group) {
    String origin = ActiveGroup.view(group.reporter()).origin();
    return situation
        .first(server ->
            !server.state().isOutsideGroup()
                && !server.state().group().hasMajority()
                && server.state().group().view().isPresent()
                && !ActiveGroup.view(server).origin().equals(origin))
        .map(server ->
            new Perform(
                GroupSteps.leave(
                    server,
                    "%s remains in an old group without a majority, while another group is running"
                        .formatted(server.name()))));
  }

  private Optional<Decision> joinServers(ActiveGroup group) {
    return serversOutsideGroup(group).stream()
        .flatMap(server -> new GroupJoining(situation, group, server).next().stream())
        .findFirst();
  }

  private List<ReachableMember> serversOutsideGroup(ActiveGroup group) {
    return situation.where(server -> server.state().isOutsideGroup());
  }

  /** The donor is the primary, because a secondary may not have applied what the unit has. */
  private Optional<Decision> recloneConverted(ActiveGroup group) {
    return group
        .primary()
        .flatMap(primary -> situation.withUuid(primary.uuid()))
        .filter(primary -> primary.state().server().isWritable())
        .flatMap(primary ->
            situation.observation().converted().stream()
                .filter(unit -> situation.unknown().contains(unit.name()))
                .findFirst()
                .map(unit -> unit.recloneFrom(primary.name(), primary.state().server())));
  }

  /** Scheduled events run on the primary, once it is writable. */
  private Optional<EventFailover> events(ActiveGroup group) {
    return group
        .primary()
        .flatMap(primary -> situation.withUuid(primary.uuid()))
        .filter(server -> server.state().server().isWritable())
        .flatMap(server ->
            Optional.ofNullable(situation.observation().events().get(server.name()))
                .filter(reported -> reported.server().equals(server.uuid()))
                .map(reported ->
                    new EventFailover(
                        situation.memory(), situation.at(), server.name(), reported)));
  }

  private Optional<Decision> awaitEvents(ActiveGroup group) {
    return events(group)
        .flatMap(EventFailover::problem)
        .map(problem -> situation.waitFor(problem, EventFailover.UNBLOCK));
  }

  private Optional<Decision> switchover(ActiveGroup group) {
    Optional<String> primary = group.primary().map(situation::nameOf);
    return primary.isEmpty()
        ? Optional.of(situation.waitShortly("the group elects a primary"))
        : GroupSwitchover.next(situation, group, primary.get());
  }

  /**
   * UPM only waits: MySQL makes the primary writable once it has applied its backlog, and read-only
   * while the primary changes.
   */
  private Optional<Decision> awaitWritablePrimary(ActiveGroup group) {
    return group
        .primary()
        .flatMap(primary -> situation.withUuid(primary.uuid()))
        .filter(server -> !server.state().server().isWritable())
        .map(server ->
            situation.waitFor(
                "the primary %s is writable".formatted(server.name()),
                "wait if it is still applying its backlog; otherwise it was made read-only"
                    + " manually, so run SET GLOBAL read_only=OFF on it"));
  }

  private Optional<Decision> awaitBlockedServer(ActiveGroup group) {
    return serversOutsideGroup(group).stream()
        .flatMap(server -> new GroupJoining(situation, group, server).blocker().stream())
        .findFirst()
        .map(blocker -> blocker.toWait("every server can join"));
  }

  private Optional<Decision> awaitOnline(ActiveGroup group) {
    return situation
        .first(server -> !group.isOnline(server))
        .map(server ->
            situation.waitFor(
                "%s is online".formatted(server.name()),
                switch (server.state().memberState()) {
                  case RECOVERING -> "no action is needed: it is catching up";
                  case OFFLINE, ERROR ->
                      "see the last events and its log. UPM retries after a delay";
                  case ONLINE, UNREACHABLE ->
                      "check the network between it and the other members; if it then doesn't"
                          + " notice that it was expelled, run STOP GROUP_REPLICATION on it";
                }));
  }
}
