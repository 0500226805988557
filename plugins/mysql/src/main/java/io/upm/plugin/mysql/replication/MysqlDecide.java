package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.Questions;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlServerState.SemiSync;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Member;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Step;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The one next step of a replication topology. Pure.
 *
 * <ol>
 *   <li>Nothing is done while two names stand for one server.
 *   <li>Without a remembered source: {@link MysqlFirstSource}.
 *   <li>Every server but the source is made read-only, unless it holds data that would be lost to
 *       users by that.
 *   <li>The source is opened: {@link OpenSource}.
 *   <li>Replicas, one after the other: {@link MysqlFollowing}. Isolated ones are stopped.
 *   <li>Semi-synchronous commits are switched on last, when enough replicas acknowledge, and off
 *       first.
 * </ol>
 *
 * Invariants: no step touches a server that did not answer; no step makes one writable while
 * another that answered is; an unknown server is neither alive nor dead, so nothing is promoted in
 * its place unless that makes no difference: {@link MysqlFailover}. That and a {@link
 * MysqlSwitchover} are intents, which go on where one is found.
 */
final class MysqlDecide {
  private final MysqlSituation situation;

  private MysqlDecide(MysqlSituation situation) {
    this.situation = situation;
  }

  static Decision decide(MysqlSituation situation) {
    var decide = new MysqlDecide(situation);
    return situation
        .twins(MysqlSteps.SERVER, Hindrance.TWINS.problem(), Hindrance.TWINS.unblock())
        .or(decide::intent)
        .orElseGet(() ->
            situation
                .memory()
                .source()
                .map(decide::withSource)
                .orElseGet(() -> MysqlFirstSource.decide(situation)));
  }

  private Optional<Decision> intent() {
    return situation
        .memory()
        .intent()
        .map(intent ->
            switch (intent.kind()) {
              case MysqlSwitchover.KIND -> MysqlSwitchover.resume(situation, intent);
              case MysqlFailover.KIND -> MysqlFailover.resume(situation, intent);
              default ->
                  situation.awaitForeign("%s of %s".formatted(intent.kind(), intent.target()));
            });
  }

  private Decision withSource(String name) {
    Optional<Member> member = situation.member(name);
    if (member.isEmpty()) {
      return situation.awaitListed(name);
    }
    return situation
        .known(name)
        .map(this::withKnownSource)
        .orElseGet(() -> withUnknownSource(member.get()));
  }

  /**
   * It may well be serving its clients. Others are kept from taking writes, until it is proven that
   * one of them can take over.
   */
  private Decision withUnknownSource(Member source) {
    return Questions.<Decision>first(
            () ->
                situation.known().stream()
                    .filter(other -> !other.state().isClosed())
                    .filter(other -> !other.name().equals(situation.wished()))
                    .findFirst()
                    .map(other -> new Perform(closing(other, source.name()))),
            this::isolation)
        .orElseGet(() -> MysqlFailover.consider(situation, source));
  }

  private Decision withKnownSource(Known source) {
    return Questions.<Decision>first(
            () -> identity(source),
            () -> MysqlFailover.outlive(situation, source),
            () -> succession(source),
            () -> former(source),
            () -> rivals(source),
            () -> Acknowledgers.review(situation, source),
            () -> CrashedServers.resolveSource(situation, source),
            () -> source.state().isOpen() ? Optional.empty() : Optional.of(open(source)),
            () -> semiSyncOff(source),
            this::isolation,
            () -> Filling.of(situation, Optional.of(source)).note(situation.memory()),
            () -> following(source),
            () -> KilledSources.next(situation, source),
            () -> MysqlFirstSource.noteData(situation, source),
            () -> Flushes.adoption(situation, source),
            () -> otherWish(source).filter(Decision.Remember.class::isInstance),
            () -> MysqlSwitchover.settle(situation, source),
            () -> new Readers(situation, Optional.of(source)).lagging().note(situation.memory()),
            () -> semiSyncOn(source),
            () -> Acknowledgers.dismiss(situation, source),
            () -> SourceEvents.next(situation, source),
            () -> CrashedServers.updateRecloneList(situation),
            () -> MysqlRebuild.next(situation, source),
            () -> stuck(source),
            () -> otherWish(source),
            situation::awaitUnknown,
            () -> trouble(source),
            () -> SourceEvents.trouble(situation, source))
        .orElseGet(Decision.Nothing::new);
  }

  /** An untrusted source stays read-only, and replicas fetch the rest of its binary log. */
  private Decision open(Known source) {
    if (CrashedServers.isTrusted(situation, source)) {
      return OpenSource.decide(situation, source);
    }
    return source.state().isClosed()
        ? following(source).orElseGet(() -> CrashedServers.awaitSuccessor(situation, source))
        : new Perform(
            MysqlSteps.close(
                source, "the data of %s aren't trusted after its crash".formatted(source.name())));
  }

  /** A source with a new identity is another server in its place, most likely an empty one. */
  private Optional<Decision> identity(Known source) {
    String uuid = source.uuid();
    Optional<String> remembered = situation.rememberedUuid();
    if (remembered.filter(uuid::equals).isPresent()) {
      return Optional.empty();
    }
    boolean holdsEverything =
        situation.unknown().isEmpty()
            && situation.others(source).stream().allMatch(other -> other.isWithin(source));
    boolean lostAll =
        source.state().received().isEmpty()
            && situation.memory().facts().containsKey(MysqlSituation.DATA);
    if (remembered.isEmpty() || holdsEverything && !lostAll) {
      return Optional.of(MysqlFirstSource.adopt(situation, source));
    }
    if (!source.state().isClosed()) {
      return Optional.of(
          new Perform(
              MysqlSteps.close(
                  source,
                  "%s is not the server that it was: its data directory is another one"
                      .formatted(source.name()))));
    }
    Decision succession = MysqlFailover.consider(situation, source.member());
    return Optional.of(succession instanceof Decision.Remember ? succession : withoutData(source));
  }

  /** It is never served as it is: what users had is elsewhere, or lost, which they have to say. */
  private Decision withoutData(Known source) {
    Optional<Known> other =
        situation.others(source).stream().filter(one -> !one.isWithin(source)).findFirst();
    if (other.isEmpty() && situation.unknown().isEmpty()) {
      return situation.waitFor(
          "%s has data; its data directory is a new one, and no other server has any"
              .formatted(source.name()),
          "restore a backup into it; or, to begin anew without data: upm promote --to %s"
                  .formatted(source.name())
              + " --accept-data-loss");
    }
    return situation.waitFor(
        "%s has the data of the source that it was; its data directory is another one"
            .formatted(source.name()),
        other
            .map(one -> adviceOnReplacedData(source, one))
            .orElse("bring its data back, or let every server be reached"));
  }

  /** Never advises re-cloning the only copy of the data from an empty source. */
  private static String adviceOnReplacedData(Known source, Known survivor) {
    String promote =
        "bring its data back; or have %1$s take over: upm promote --to %1$s --accept-data-loss"
            .formatted(survivor.name());
    return source.state().received().isEmpty()
        ? promote
        : MysqlFailure.shortened(
            "%s; or rebuild %s, which discards %s"
                .formatted(promote, survivor.name(), survivor.beyond(source)));
  }

  /**
   * Servers that take writes and are not the source. While the source takes none either, the last
   * of those that took some is left as it is: closing it would only add an outage to what the user
   * has to decide.
   */
  private Optional<Decision> rivals(Known source) {
    List<Known> rivals =
        situation.others(source).stream()
            .filter(other -> !other.state().isClosed() && !situation.isStuckFormer(other))
            .toList();
    Optional<Known> needless =
        rivals.stream()
            .filter(rival ->
                !source.state().isClosed() || rival.member().isolated() || rival.isWithin(source))
            .findFirst();
    return needless
        .or(() -> rivals.size() > 1 ? Optional.of(least(rivals)) : Optional.empty())
        .map(rival -> new Perform(closing(rival, source.name())));
  }

  /** One whose data another of them holds too, or else the last in the order of the spec. */
  private static Known least(List<Known> rivals) {
    return rivals.stream()
        .filter(one -> rivals.stream().anyMatch(other -> other != one && one.isWithin(other)))
        .reduce((former, latter) -> latter)
        .orElseGet(rivals::getLast);
  }

  /** Those that were relieved as sources, and don't know yet. */
  private Optional<Decision> former(Known source) {
    List<Known> former =
        situation.others(source).stream()
            .filter(server -> situation.relieved().contains(server.name()))
            .toList();
    Optional<Decision> writable =
        former.stream()
            .filter(server -> !server.state().isClosed())
            .filter(server -> !situation.isStuckFormer(server) || source.state().isOpen())
            .findFirst()
            .map(server ->
                new Perform(
                    situation.isStuckFormer(server)
                        ? MysqlSteps.kill(
                            server,
                            "%s took over from %s, whose last commits nobody acknowledges"
                                .formatted(source.name(), server.name()))
                        : closing(server, source.name())));
    return writable.or(() ->
        former.stream()
            .filter(server -> server.state().isClosed() && server.isWithin(source))
            .findFirst()
            .map(server -> readmitted(server, source)));
  }

  private Decision readmitted(Known server, Known source) {
    return new Decision.Remember(
        MysqlSituation.readmitting(situation.memory(), server.name()),
        "%s has nothing that %s lacks".formatted(server.name(), source.name()));
  }

  private static Step closing(Known other, String source) {
    return MysqlSteps.close(
        other, "%s is writable, and %s is the source".formatted(other.name(), source));
  }

  /**
   * Somebody made another server the source by hand, says so in the spec, and it holds everything:
   * so it is.
   */
  private Optional<Decision> succession(Known source) {
    if (!source.state().isClosed() || !situation.unknown().isEmpty()) {
      return Optional.empty();
    }
    return situation
        .known(situation.wished())
        .filter(wanted -> !wanted.name().equals(source.name()))
        .filter(wanted -> wanted.state().isOpen())
        // Back from where it could not be reached, and not told yet that another one took over.
        .filter(wanted -> !situation.relieved().contains(wanted.name()))
        .filter(
            wanted -> situation.others(wanted).stream().allMatch(other -> other.isWithin(wanted)))
        .map(wanted -> MysqlFirstSource.adopt(situation, wanted));
  }

  private Optional<Decision> isolation() {
    return situation.known().stream()
        .filter(server -> server.member().isolated() && !isSource(server))
        .filter(server -> server.hasChannel(Channel::isActive))
        .findFirst()
        .map(server ->
            new Perform(MysqlSteps.stop(server, "%s is isolated".formatted(server.name()))));
  }

  private Optional<Decision> following(Known source) {
    List<Step> steps =
        replicas(source).stream()
            .sorted(Comparator.comparing(FirstFollowers::isSlowToStop))
            .flatMap(replica -> MysqlFollowing.of(situation, source, replica).step().stream())
            .toList();
    return steps.isEmpty()
        ? Optional.empty()
        : Acknowledgers.admit(situation, source, steps.stream().map(Step::node).toList())
            .or(() -> Optional.of(new Perform(steps.getFirst())));
  }

  private List<Known> replicas(Known source) {
    return situation.others(source).stream().filter(Known::belongs).toList();
  }

  private Optional<Decision> semiSyncOff(Known source) {
    return !situation.semiSync() && source.state().semiSync().sourceEnabled()
        ? Optional.of(
            new Perform(
                MysqlSteps.semiSyncSource(
                    source,
                    false,
                    "commits of %s are not to wait for replicas".formatted(source.name()))))
        : Optional.empty();
  }

  private Optional<Decision> semiSyncOn(Known source) {
    SemiSync state = source.state().semiSync();
    if (!situation.semiSync() || state.sourceEnabled()) {
      return Optional.empty();
    }
    long acknowledging =
        replicas(source).stream()
            .filter(replica -> replica.state().semiSync().replicaActive())
            .filter(replica -> MysqlFollowing.of(situation, source, replica).isSetUp())
            .count();
    if (state.loaded() && acknowledging >= state.needed()) {
      return Optional.of(
          new Perform(
              MysqlSteps.semiSyncSource(
                  source,
                  true,
                  "commits of %s are to wait for replicas".formatted(source.name()))));
    }
    return Optional.of(
        situation.waitFor(
            state.loaded()
                ? "%d replicas acknowledge, so that commits can wait for them"
                    .formatted(state.needed())
                : "%s has the semi-synchronous plugins".formatted(source.name()),
            "until then the mode is %s in effect; see what the replicas lack"
                .formatted(MysqlEngine.ASYNC)));
  }

  private Optional<Decision> stuck(Known source) {
    return replicas(source).stream()
        .map(replica -> MysqlFollowing.of(situation, source, replica))
        .flatMap(following -> following.stuck().or(following::delayed).stream())
        .findFirst()
        .map(stuck -> stuck.await("every replica can follow"));
  }

  private Optional<Decision> otherWish(Known source) {
    return situation.isContentWith(source)
        ? Optional.empty()
        : Optional.of(MysqlSwitchover.begin(situation, source));
  }

  private Optional<Decision> trouble(Known source) {
    return replicas(source).stream()
        .filter(replica -> MysqlFollowing.of(situation, source, replica).trouble().isPresent())
        .findFirst()
        .map(replica ->
            situation.waitFor(
                "%s replicates from %s".formatted(replica.name(), source.name()),
                "it is tried again every minute; see the problem of %s in status"
                    .formatted(replica.name())));
  }

  private boolean isSource(Known server) {
    return situation.memory().source().filter(server.name()::equals).isPresent();
  }
}
