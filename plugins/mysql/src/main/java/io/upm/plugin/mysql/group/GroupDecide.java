package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.Questions;
import io.upm.plugin.mysql.event.EventSuccession;
import io.upm.plugin.mysql.group.GroupSituation.Known;
import io.upm.plugin.mysql.replication.Hindrance;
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
 *   <li>If no group can commit, {@link Founding} decides.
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
            decide::foreignIntent,
            () ->
                situation.twins(
                    GroupSteps.SERVER, Hindrance.TWINS.problem(), Hindrance.TWINS.unblock()),
            decide::armed)
        .orElseGet(() ->
            SeenGroup.of(situation)
                .map(decide::withGroup)
                .orElseGet(() -> Founding.decide(situation)));
  }

  private Optional<Decision> foreignIntent() {
    return situation
        .memory()
        .intent()
        .map(Intent::kind)
        .filter(kind -> !Founding.KINDS.contains(kind))
        .map(situation::awaitForeign);
  }

  /** A runtime that was killed during a bootstrap leaves the flag on. */
  private Optional<Decision> armed() {
    return situation
        .first(server -> server.state().group().settings().founds())
        .map(server ->
            new Perform(
                GroupSteps.disarm(
                    server,
                    "%s would bootstrap a separate group at its next start"
                        .formatted(server.name()))));
  }

  private Decision withGroup(SeenGroup group) {
    return Questions.<Decision>first(
            () -> GroupRecollection.update(situation, group),
            () -> rivals(group),
            () -> strays(group),
            () -> joining(group),
            () -> GroupReport.lagging(situation, Optional.of(group)).note(situation.memory()),
            () -> handover(group),
            () -> events(group).flatMap(EventSuccession::next),
            () -> closed(group),
            () -> stuck(group),
            situation::awaitUnknown,
            () -> notOnline(group),
            () -> idleEvents(group))
        .orElseGet(Decision.Nothing::new);
  }

  private Optional<Decision> rivals(SeenGroup group) {
    return SeenGroup.rivals(situation, group).stream()
        .findFirst()
        .map(rival ->
            situation.waitFor(
                ("there is only one group. Currently %s and %s are in different groups that"
                        + " both commit")
                    .formatted(group.witness().name(), rival.name()),
                "decide which group's data to keep, and run STOP GROUP_REPLICATION on each"
                    + " member of the other"));
  }

  /** Stops the remaining members of an old group, which can no longer commit. */
  private Optional<Decision> strays(SeenGroup group) {
    String origin = SeenGroup.view(group.witness()).origin();
    return situation
        .first(server ->
            !server.state().isOut()
                && !server.state().group().hasMajority()
                && server.state().group().view().isPresent()
                && !SeenGroup.view(server).origin().equals(origin))
        .map(server ->
            new Perform(
                GroupSteps.leave(
                    server,
                    "%s remains in an old group without a majority, while another group is running"
                        .formatted(server.name()))));
  }

  private Optional<Decision> joining(SeenGroup group) {
    return outside(group).stream()
        .flatMap(server -> new GroupJoining(situation, group, server).next().stream())
        .findFirst();
  }

  private List<Known> outside(SeenGroup group) {
    return situation.where(server -> server.state().isOut());
  }

  /** Scheduled events run on the primary, once it is writable. */
  private Optional<EventSuccession> events(SeenGroup group) {
    return group
        .primary()
        .flatMap(primary -> situation.withUuid(primary.uuid()))
        .filter(server -> server.state().server().isOpen())
        .flatMap(server ->
            Optional.ofNullable(situation.seen().events().get(server.name()))
                .filter(seen -> seen.server().equals(server.uuid()))
                .map(seen ->
                    new EventSuccession(situation.memory(), situation.at(), server.name(), seen)));
  }

  private Optional<Decision> idleEvents(SeenGroup group) {
    return events(group)
        .flatMap(EventSuccession::problem)
        .map(problem -> situation.waitFor(problem, EventSuccession.UNBLOCK));
  }

  private Optional<Decision> handover(SeenGroup group) {
    Optional<String> primary = group.primary().map(situation::nameOf);
    return primary.isEmpty()
        ? Optional.of(situation.waitShortly("the group elects a primary"))
        : Handover.next(situation, group, primary.get());
  }

  /**
   * UPM only waits: MySQL makes the primary writable once it has applied its backlog, and read-only
   * while the primary changes.
   */
  private Optional<Decision> closed(SeenGroup group) {
    return group
        .primary()
        .flatMap(primary -> situation.withUuid(primary.uuid()))
        .filter(server -> !server.state().server().isOpen())
        .map(server ->
            situation.waitFor(
                "the primary %s is writable".formatted(server.name()),
                "wait if it is still applying its backlog; otherwise it was made read-only"
                    + " manually, so run SET GLOBAL read_only=OFF on it"));
  }

  private Optional<Decision> stuck(SeenGroup group) {
    return outside(group).stream()
        .flatMap(server -> new GroupJoining(situation, group, server).stuck().stream())
        .findFirst()
        .map(stuck -> stuck.await("every server can join"));
  }

  private Optional<Decision> notOnline(SeenGroup group) {
    return situation
        .first(server -> !group.isOnline(server))
        .map(server ->
            situation.waitFor(
                "%s is online".formatted(server.name()),
                switch (server.state().own()) {
                  case RECOVERING -> "nothing needs to be done: it is catching up";
                  case OFFLINE, ERROR ->
                      "see the last events and its log. UPM retries after a delay";
                  case ONLINE, UNREACHABLE ->
                      "check the network between it and the other members; if it then doesn't"
                          + " notice that it was expelled, run STOP GROUP_REPLICATION on it";
                }));
  }
}
