package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.group.GroupSituation.Known;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.plugin.mysql.group.GroupState.State;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Promotion;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Bootstraps a group when none can commit: at the first start, and after most members have failed.
 *
 * <ol>
 *   <li>Every server must be reachable, and each member of the last group must still have its data.
 *       An unreachable server may be serving clients, or have transactions that the others lack.
 *   <li>The remaining members of a group continue without those that left, if none of those has
 *       more transactions.
 *   <li>The server that has every transaction is recorded in an intent, at a new epoch, and only
 *       then bootstraps the group. It stays the choice until it is observed in a group or all
 *       servers were observed again, so a runtime that is killed at any point never bootstraps a
 *       second group.
 * </ol>
 *
 * <p>The user can override the first rule with {@code spec.promotion}, once per epoch.
 */
final class Founding {
  private static final String FOUNDING = "found-group";
  private static final String RECOVERY = "recover-group";

  static final Set<String> KINDS = Set.of(FOUNDING, RECOVERY);

  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final GroupSituation situation;
  private final Memory memory;
  private final Optional<Intent> intent;

  private Founding(GroupSituation situation) {
    this.situation = situation;
    this.memory = situation.memory();
    this.intent = memory.intent();
  }

  static Decision decide(GroupSituation situation) {
    var founding = new Founding(situation);
    return founding.recovery().orElseGet(founding::next);
  }

  private Decision next() {
    Optional<String> missing = GroupRecollection.missing(situation);
    if (missing.isPresent()) {
      return intent.isPresent()
          ? new Remember(memory.withoutIntent(), "the bootstrap is abandoned: " + missing.get())
          : incomplete(missing.get());
    }
    if (intent.filter(begun -> !situation.at().isBefore(begun.deadline())).isPresent()) {
      return new Remember(memory.withoutIntent(), "the group was not bootstrapped in time");
    }
    return unfit()
        .or(this::leftover)
        .or(this::failed)
        .orElseGet(() -> founder().map(this::found).orElseGet(this::diverged));
  }

  private Decision incomplete(String missing) {
    boolean nobodyHasData =
        situation.unknown().isEmpty()
            && situation.known().stream().allMatch(server -> server.state().received().isEmpty());
    if (nobodyHasData) {
      return situation.waitFor(
          "a server has the group's data. Every data directory is new",
          "restore a backup into another UnitSet (spec.restoreFrom); or, to start"
              + " again without data: "
              + order(situation.spec().preferred()));
    }
    boolean alone = situation.any(server -> !server.state().isOut());
    return situation.waitFor(
        MysqlFailure.shortened(
            (alone
                    ? "every member is back. The group has lost its majority and is read-only: "
                    : "every member is available, so that the group can be bootstrapped: ")
                + missing),
        situation.known().isEmpty()
            ? "bring the members back. If they are starting, nothing needs to be done"
            : "bring the members back; if they are permanently lost and certainly"
                + " stopped, continue with the data of one member: "
                + order(fullest()));
  }

  private String order(String name) {
    return "upm promote NAME --to %s --accept-data-loss, or spec.promotion {to: %s, epoch: %d,"
            .formatted(name, name, memory.epoch())
        + " acceptDataLoss: true}";
  }

  /** Returns the server with the most transactions, as the suggestion for the user. */
  private String fullest() {
    return situation.known().stream()
        .max(Comparator.comparingLong(server -> server.state().received().count()))
        .map(Known::name)
        .orElse("NAME");
  }

  private Optional<Decision> unfit() {
    return situation.known().stream()
        .flatMap(server -> GroupJoining.unfit(server).stream())
        .findFirst()
        .map(stuck -> stuck.await("every server can join"));
  }

  /** Handles members that remain without a majority, when all other servers are reachable. */
  private Optional<Decision> leftover() {
    List<Known> left = situation.where(server -> !server.state().isOut());
    if (left.isEmpty()) {
      return Optional.empty();
    }
    Known first = left.getFirst();
    if (first.state().group().hasMajority()) {
      return Optional.of(soon(first));
    }
    Set<String> reached = reached(first);
    if (!left.stream().map(Known::uuid).allMatch(reached::contains)) {
      return Optional.of(
          situation.waitFor(
              "the members reach each other. Currently %s has no majority".formatted(first.name()),
              "wait a moment; if this lasts, check the network between the members, at %s"
                  .formatted(first.state().group().settings().address())));
    }
    GtidSet theirs = Known.received(left);
    boolean complete =
        situation.known().stream().allMatch(server -> theirs.contains(server.state().received()));
    return Optional.of(
        new Perform(
            complete
                ? GroupSteps.shrink(
                    situation,
                    first,
                    false,
                    "all other members have left the group, and none has more transactions than %s"
                        .formatted(Respondent.names(left, " and ")))
                : GroupSteps.leave(
                    first,
                    "%s lacks transactions of a server that has left its group"
                        .formatted(first.name()))));
  }

  private static Set<String> reached(Known server) {
    return server.state().group().members().stream()
        .filter(Peer::isReached)
        .map(Peer::uuid)
        .collect(Collectors.toSet());
  }

  /** The server has just bootstrapped a group, or hasn't noticed yet that the others left. */
  private Decision soon(Known server) {
    return situation.waitShortly(
        "%s is online, or notices that others have left its group".formatted(server.name()));
  }

  private Optional<Decision> failed() {
    return situation
        .first(server -> server.state().own() == State.ERROR)
        .map(server ->
            new Perform(
                GroupSteps.leave(
                    server,
                    "%s has dropped out of its group with an error".formatted(server.name()))));
  }

  /**
   * Returns a server with every transaction. It prefers the one already chosen, then the preferred
   * primary, then the last primary.
   */
  private Optional<Known> founder() {
    List<String> order =
        List.of(
            intent.map(Intent::target).orElse(""),
            situation.spec().preferred(),
            memory.source().orElse(""));
    return situation.where(server -> situation.known().stream().allMatch(server::covers)).stream()
        .min(
            Comparator.comparingInt(server -> {
              int place = order.indexOf(server.name());
              return place < 0 ? order.size() : place;
            }));
  }

  private Decision found(Known founder) {
    return intent
        .filter(begun -> begun.target().equals(founder.name()))
        .<Decision>map(begun ->
            new Perform(
                GroupSteps.found(
                    founder,
                    begun.kind().equals(RECOVERY),
                    "%s has every transaction".formatted(founder.name()))))
        .orElseGet(() ->
            begin(
                FOUNDING,
                founder,
                ("%s will bootstrap the group: no server is in a group, and none has more"
                        + " transactions")
                    .formatted(founder.name())));
  }

  private Decision begin(String kind, Known founder, String reason) {
    Map<String, String> notes =
        kind.equals(RECOVERY) ? Map.of(Intent.LOSS, loss(founder)) : Map.of();
    return new Remember(
        memory
            .with(GroupRecollection.MEMBER + founder.uuid(), founder.name())
            .withIntent(situation.intent(kind, founder.name(), LIMIT, notes)),
        reason);
  }

  private String loss(Known founder) {
    GtidSet known = Known.received(situation.known()).minus(founder.state().received());
    return MysqlFailure.shortened(
        "the transactions that only other members had; of those, %s lacks %s; %s"
            .formatted(
                founder.name(),
                known.isEmpty() ? "none that UPM knows of" : known,
                GroupRecollection.missing(situation).orElse("every member was reachable")));
  }

  private Decision diverged() {
    Known fullest = situation.known(fullest()).orElseThrow();
    GtidSet lacks = Known.received(situation.known()).minus(fullest.state().received());
    return situation.waitFor(
        MysqlFailure.shortened(
            "one server has every transaction. Currently %s has the most, but lacks %s"
                .formatted(fullest.name(), lacks)),
        "decide which data to keep: " + order(fullest.name()));
  }

  /** Starts or continues a recovery that the user requested with {@code acceptDataLoss}. */
  private Optional<Decision> recovery() {
    if (intent.filter(begun -> begun.kind().equals(RECOVERY)).isPresent()) {
      return Optional.of(recover(intent.get()));
    }
    return situation
        .spec()
        .promotion()
        .filter(Promotion::acceptDataLoss)
        .filter(order -> order.epoch() == memory.epoch())
        .map(Promotion::to)
        .flatMap(situation::known)
        .filter(server -> GroupJoining.unfit(server).isEmpty())
        .map(server ->
            begin(
                RECOVERY,
                server,
                "the user requested to continue with the data of %s only"
                    .formatted(server.name())));
  }

  private Decision recover(Intent begun) {
    Optional<Known> founder = situation.known(begun.target());
    if (founder.isEmpty() || !situation.at().isBefore(begun.deadline())) {
      return new Remember(
          memory.withoutIntent(),
          "the bootstrap on %s is abandoned: it %s"
              .formatted(
                  begun.target(), founder.isEmpty() ? "is unreachable" : "did not finish in time"));
    }
    Known target = founder.get();
    if (!target.state().isOut()) {
      return target.state().group().hasMajority()
          ? soon(target)
          : new Perform(
              GroupSteps.shrink(
                  situation,
                  target,
                  true,
                  "%s continues without the others, as the user requested"
                      .formatted(target.name())));
    }
    return situation
        .first(server -> server.state().own() != State.OFFLINE)
        .map(server -> makeWay(server, target))
        .orElseGet(() -> found(target));
  }

  /**
   * A member with a majority is never stopped: it is with members that UPM can't see, and may
   * serve.
   */
  private Decision makeWay(Known server, Known founder) {
    return !server.state().isOut() && server.state().group().hasMajority()
        ? soon(server)
        : new Perform(
            GroupSteps.leave(
                server, "%s continues alone, as the user requested".formatted(founder.name())));
  }
}
