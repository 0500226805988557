package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.group.GroupSituation.ReachableMember;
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
final class GroupBootstrap {
  private static final String BOOTSTRAP = "found-group";
  private static final String RECOVERY = "recover-group";

  static final Set<String> KINDS = Set.of(BOOTSTRAP, RECOVERY);

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final GroupSituation situation;
  private final Memory memory;
  private final Optional<Intent> intent;

  private GroupBootstrap(GroupSituation situation) {
    this.situation = situation;
    this.memory = situation.memory();
    this.intent = memory.intent();
  }

  static Decision decide(GroupSituation situation) {
    var bootstrap = new GroupBootstrap(situation);
    return bootstrap.forcedRecovery().orElseGet(bootstrap::next);
  }

  private Decision next() {
    Optional<String> missing = LastKnownView.describeMissingMembers(situation);
    if (missing.isPresent()) {
      return intent.isPresent()
          ? new Remember(memory.withoutIntent(), "the bootstrap is abandoned: " + missing.get())
          : awaitMissingMembers(missing.get());
    }
    if (intent.filter(current -> !situation.at().isBefore(current.deadline())).isPresent()) {
      return new Remember(memory.withoutIntent(), "the group was not bootstrapped in time");
    }
    return awaitEligibleServers()
        .or(this::resolveMinority)
        .or(this::stopFailedMember)
        .orElseGet(() ->
            chooseBootstrapServer()
                .map(this::bootstrapOn)
                .orElseGet(this::awaitDivergenceResolved));
  }

  private Decision awaitMissingMembers(String missing) {
    boolean nobodyHasData =
        situation.unknown().isEmpty()
            && situation.known().stream().allMatch(server -> server.state().received().isEmpty());
    if (nobodyHasData) {
      return situation.waitFor(
          "a server has the group's data. Every data directory is new",
          "restore a backup into another UnitSet (spec.restoreFrom); or, to start"
              + " again without data: "
              + promotionCommand(situation.spec().preferredPrimary()));
    }
    boolean hasMinority = situation.any(server -> !server.state().isOutsideGroup());
    return situation.waitFor(
        MessageText.truncate(
            (hasMinority
                    ? "every member is back. The group has lost its majority and is read-only: "
                    : "every member is available, so that the group can be bootstrapped: ")
                + missing),
        situation.known().isEmpty()
            ? "bring the members back. If they are starting, no action is needed"
            : "bring the members back; if they are permanently lost and certainly"
                + " stopped, continue with the data of one member: "
                + promotionCommand(mostAdvancedName()));
  }

  private String promotionCommand(String name) {
    return "upm promote NAME --to %s --accept-data-loss, or spec.promotion {to: %s, epoch: %d,"
            .formatted(name, name, memory.epoch())
        + " acceptDataLoss: true}";
  }

  /** Returns the server with the most transactions, as the suggestion for the user. */
  private String mostAdvancedName() {
    return situation.known().stream()
        .max(Comparator.comparingLong(server -> server.state().received().count()))
        .map(ReachableMember::name)
        .orElse("NAME");
  }

  private Optional<Decision> awaitEligibleServers() {
    return situation.known().stream()
        .flatMap(server -> GroupJoining.configurationBlocker(server).stream())
        .findFirst()
        .map(blocker -> blocker.toWait("every server can join"));
  }

  /** Handles members that remain without a majority, when all other servers are reachable. */
  private Optional<Decision> resolveMinority() {
    List<ReachableMember> remaining = situation.where(server -> !server.state().isOutsideGroup());
    if (remaining.isEmpty()) {
      return Optional.empty();
    }
    ReachableMember first = remaining.getFirst();
    if (first.state().group().hasMajority()) {
      return Optional.of(awaitViewChange(first));
    }
    Set<String> reached = reachableUuids(first);
    if (!remaining.stream().map(ReachableMember::uuid).allMatch(reached::contains)) {
      return Optional.of(
          situation.waitFor(
              "the members reach each other. Currently %s has no majority".formatted(first.name()),
              "wait a moment; if this lasts, check the network between the members, at %s"
                  .formatted(first.state().group().settings().address())));
    }
    GtidSet theirs = ReachableMember.received(remaining);
    boolean complete =
        situation.known().stream().allMatch(server -> theirs.contains(server.state().received()));
    return Optional.of(
        new Perform(
            complete
                ? GroupSteps.forceMembers(
                    situation,
                    first,
                    false,
                    "all other members have left the group, and none has more transactions than %s"
                        .formatted(Respondent.names(remaining, " and ")))
                : GroupSteps.leave(
                    first,
                    "%s lacks transactions of a server that has left its group"
                        .formatted(first.name()))));
  }

  private static Set<String> reachableUuids(ReachableMember server) {
    return server.state().group().members().stream()
        .filter(Peer::isReachable)
        .map(Peer::uuid)
        .collect(Collectors.toSet());
  }

  /** The server has just bootstrapped a group, or hasn't noticed yet that the others left. */
  private Decision awaitViewChange(ReachableMember server) {
    return situation.waitShortly(
        "%s is online, or notices that others have left its group".formatted(server.name()));
  }

  private Optional<Decision> stopFailedMember() {
    return situation
        .first(server -> server.state().memberState() == State.ERROR)
        .map(server ->
            new Perform(
                GroupSteps.leave(
                    server,
                    "%s has dropped out of its group with an error".formatted(server.name()))));
  }

  /**
   * Returns a server with every transaction. It prefers the lowest version, because older servers
   * can't join a newer one. Then come the one already chosen, the preferred primary, and the last
   * primary.
   */
  private Optional<ReachableMember> chooseBootstrapServer() {
    List<String> order =
        List.of(
            intent.map(Intent::target).orElse(""),
            situation.spec().preferredPrimary(),
            memory.source().orElse(""));
    return situation
        .where(server -> situation.known().stream().allMatch(server::hasAllTransactionsOf))
        .stream()
        .min(
            Comparator.comparing(ReachableMember::version)
                .thenComparingInt(server -> {
                  int index = order.indexOf(server.name());
                  return index < 0 ? order.size() : index;
                }));
  }

  private Decision bootstrapOn(ReachableMember bootstrapServer) {
    return intent
        .filter(current -> current.target().equals(bootstrapServer.name()))
        .<Decision>map(current ->
            new Perform(
                GroupSteps.bootstrap(
                    situation,
                    bootstrapServer,
                    current.kind().equals(RECOVERY),
                    "%s has every transaction".formatted(bootstrapServer.name()))))
        .orElseGet(() ->
            start(
                BOOTSTRAP,
                bootstrapServer,
                ("%s will bootstrap the group: no server is in a group, and none has more"
                        + " transactions")
                    .formatted(bootstrapServer.name())));
  }

  private Decision start(String kind, ReachableMember bootstrapServer, String reason) {
    Map<String, String> notes =
        kind.equals(RECOVERY) ? Map.of(Intent.LOSS, describeLoss(bootstrapServer)) : Map.of();
    return new Remember(
        memory
            .with(LastKnownView.MEMBER + bootstrapServer.uuid(), bootstrapServer.name())
            .withIntent(situation.intent(kind, bootstrapServer.name(), TIMEOUT, notes)),
        reason);
  }

  private String describeLoss(ReachableMember bootstrapServer) {
    GtidSet known =
        ReachableMember.received(situation.known()).minus(bootstrapServer.state().received());
    return MessageText.truncate(
        "the transactions that only other members had; of those, %s lacks %s; %s"
            .formatted(
                bootstrapServer.name(),
                known.isEmpty() ? "none that UPM knows of" : known,
                LastKnownView.describeMissingMembers(situation)
                    .orElse("every member was reachable")));
  }

  private Decision awaitDivergenceResolved() {
    ReachableMember mostAdvanced = situation.known(mostAdvancedName()).orElseThrow();
    GtidSet lacks =
        ReachableMember.received(situation.known()).minus(mostAdvanced.state().received());
    return situation.waitFor(
        MessageText.truncate(
            "one server has every transaction. Currently %s has the most, but lacks %s"
                .formatted(mostAdvanced.name(), lacks)),
        "decide which data to keep: " + promotionCommand(mostAdvanced.name()));
  }

  /** Starts or continues a recovery that the user requested with {@code acceptDataLoss}. */
  private Optional<Decision> forcedRecovery() {
    if (intent.filter(current -> current.kind().equals(RECOVERY)).isPresent()) {
      return Optional.of(continueRecovery(intent.get()));
    }
    return situation
        .spec()
        .promotion()
        .filter(Promotion::acceptDataLoss)
        .filter(order -> order.epoch() == memory.epoch())
        .map(Promotion::to)
        .flatMap(situation::known)
        .filter(server -> GroupJoining.configurationBlocker(server).isEmpty())
        .map(server ->
            start(
                RECOVERY,
                server,
                "the user requested to continue with the data of %s only"
                    .formatted(server.name())));
  }

  private Decision continueRecovery(Intent current) {
    Optional<ReachableMember> bootstrapServer = situation.known(current.target());
    if (bootstrapServer.isEmpty() || !situation.at().isBefore(current.deadline())) {
      return new Remember(
          memory.withoutIntent(),
          "the bootstrap on %s is abandoned: it %s"
              .formatted(
                  current.target(),
                  bootstrapServer.isEmpty() ? "is unreachable" : "did not finish in time"));
    }
    ReachableMember target = bootstrapServer.get();
    if (!target.state().isOutsideGroup()) {
      return target.state().group().hasMajority()
          ? awaitViewChange(target)
          : new Perform(
              GroupSteps.forceMembers(
                  situation,
                  target,
                  true,
                  "%s continues without the others, as the user requested"
                      .formatted(target.name())));
    }
    return situation
        .first(server -> server.state().memberState() != State.OFFLINE)
        .map(server -> stopOtherMember(server, target))
        .orElseGet(() -> bootstrapOn(target));
  }

  /**
   * A member with a majority is never stopped: it is with members that UPM can't see, and may
   * serve.
   */
  private Decision stopOtherMember(ReachableMember server, ReachableMember bootstrapServer) {
    return !server.state().isOutsideGroup() && server.state().group().hasMajority()
        ? awaitViewChange(server)
        : new Perform(
            GroupSteps.leave(
                server,
                "%s continues alone, as the user requested".formatted(bootstrapServer.name())));
  }
}
