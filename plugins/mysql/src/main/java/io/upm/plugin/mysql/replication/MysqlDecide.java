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
 * Chooses the next step for a replication topology, without side effects.
 *
 * <ol>
 *   <li>Nothing is done while two names refer to the same server.
 *   <li>A {@link MysqlFailover} or {@link MysqlSwitchover} in progress continues.
 *   <li>Without a recorded source, {@link MysqlFirstSource} chooses one.
 *   <li>If the source is unreachable, other writers are fenced and a failover is considered.
 *   <li>Otherwise the rules run in four groups: protect the source, repair the replicas, make
 *       planned changes, and report what UPM is waiting for. The first rule that returns a decision
 *       wins.
 * </ol>
 *
 * <p>Invariants: no step touches an unreachable server. No step makes a server writable while
 * another reachable one is writable. An unreachable server may be alive, so it is replaced only if
 * {@link MysqlFailover} proves that this is safe either way.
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
   * The source may still be serving clients. Other servers are kept read-only until it is proven
   * that one of them can take over.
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
    return protectSource(source)
        .or(() -> repairReplicas(source))
        .or(() -> makePlannedChanges(source))
        .or(() -> reportWaits(source))
        .orElseGet(Decision.Nothing::new);
  }

  /**
   * Establishes exactly one writable source with trusted data. This comes first because every later
   * rule relies on it, and because clients can't write until it holds.
   */
  private Optional<Decision> protectSource(Known source) {
    return Questions.first(
        () -> identity(source),
        () -> MysqlFailover.outlive(situation, source),
        () -> succession(source),
        () -> former(source),
        () -> rivals(source),
        () -> Acknowledgers.review(situation, source),
        () -> CrashedServers.resolveSource(situation, source),
        () -> source.state().isOpen() ? Optional.empty() : Optional.of(open(source)),
        () -> semiSyncOff(source));
  }

  /**
   * Gets the replicas replicating from the source. This comes second because semi-sync commits wait
   * for replicas, and the next failover needs them.
   */
  private Optional<Decision> repairReplicas(Known source) {
    return Questions.first(
        this::isolation,
        () -> Filling.of(situation, Optional.of(source)).note(situation.memory()),
        () -> following(source),
        () -> KilledSources.next(situation, source),
        () -> MysqlFirstSource.noteData(situation, source),
        () -> Flushes.adoption(situation, source));
  }

  /**
   * Starts a requested switchover, and then does the routine upkeep. These changes need working
   * replicas, so they come third. A re-clone is last, because it stays the decision while it runs.
   */
  private Optional<Decision> makePlannedChanges(Known source) {
    return Questions.first(
        // A switchover that can't start yet must not block the rules below; reportWaits shows it.
        () -> otherWish(source).filter(Decision.Remember.class::isInstance),
        () -> MysqlSwitchover.settle(situation, source),
        () -> new Readers(situation, Optional.of(source)).lagging().note(situation.memory()),
        () -> semiSyncOn(source),
        () -> Acknowledgers.dismiss(situation, source),
        () -> SourceEvents.next(situation, source),
        () -> CrashedServers.updateRecloneList(situation),
        () -> MysqlRebuild.next(situation, source));
  }

  /**
   * Reports what UPM is waiting for. This comes last because a wait hides all rules after it, and
   * must not keep UPM from doing what it can.
   */
  private Optional<Decision> reportWaits(Known source) {
    return Questions.first(
        () -> stuck(source),
        () -> otherWish(source),
        situation::awaitUnknown,
        () -> trouble(source),
        () -> SourceEvents.trouble(situation, source));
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
                source, "the data of %s isn't trusted after its crash".formatted(source.name())));
  }

  /** Handles a changed {@code server_uuid}, which means a new and probably empty data directory. */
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
                  source, "the data directory of %s was replaced".formatted(source.name()))));
    }
    Decision succession = MysqlFailover.consider(situation, source.member());
    return Optional.of(succession instanceof Decision.Remember ? succession : withoutData(source));
  }

  /** A source that lost its data never serves clients until the user has decided what to do. */
  private Decision withoutData(Known source) {
    Optional<Known> other =
        situation.others(source).stream().filter(one -> !one.isWithin(source)).findFirst();
    if (other.isEmpty() && situation.unknown().isEmpty()) {
      return situation.waitFor(
          "%s has data. Its data directory is new, and no other server has any"
              .formatted(source.name()),
          "restore a backup into it; or, to start again without data: upm promote --to %s"
                  .formatted(source.name())
              + " --accept-data-loss");
    }
    return situation.waitFor(
        "%s has the data that it had as the source. Its data directory was replaced"
            .formatted(source.name()),
        other
            .map(one -> adviceOnReplacedData(source, one))
            .orElse("restore its data, or make every server reachable"));
  }

  /** Never advises re-cloning the only copy of the data from an empty source. */
  private static String adviceOnReplacedData(Known source, Known survivor) {
    String promote =
        ("restore its data; or promote %1$s instead: upm promote --to %1$s" + " --accept-data-loss")
            .formatted(survivor.name());
    return source.state().received().isEmpty()
        ? promote
        : MysqlFailure.shortened(
            "%s; or rebuild %s, which discards %s"
                .formatted(promote, survivor.name(), survivor.beyond(source)));
  }

  /**
   * Makes writable servers other than the source read-only. While the source is read-only too, the
   * last writer with transactions of its own stays writable: fencing it would only add an outage to
   * the conflict that the user has to resolve.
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

  /** Returns a writer whose data another writer also has, or else the last one in the spec. */
  private static Known least(List<Known> rivals) {
    return rivals.stream()
        .filter(one -> rivals.stream().anyMatch(other -> other != one && one.isWithin(other)))
        .reduce((former, latter) -> latter)
        .orElseGet(rivals::getLast);
  }

  /**
   * Fences old sources that a failover replaced, and clears the mark once they have no errant data.
   */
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
                            "%s took over from %s, whose pending commits no replica will acknowledge"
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
        "%s has no transactions that %s lacks".formatted(server.name(), source.name()));
  }

  private static Step closing(Known other, String source) {
    return MysqlSteps.close(
        other, "%s is writable, but %s is the source".formatted(other.name(), source));
  }

  /**
   * Adopts a server that was promoted manually, if the spec names it and it has every transaction.
   */
  private Optional<Decision> succession(Known source) {
    if (!source.state().isClosed() || !situation.unknown().isEmpty()) {
      return Optional.empty();
    }
    return situation
        .known(situation.wished())
        .filter(wanted -> !wanted.name().equals(source.name()))
        .filter(wanted -> wanted.state().isOpen())
        // A demoted source that returns from a partition is still writable, but was not promoted.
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
                    "commits on %s must not wait for replicas in this mode"
                        .formatted(source.name()))))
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
                  "commits on %s can now wait for replicas".formatted(source.name()))));
    }
    return Optional.of(
        situation.waitFor(
            state.loaded()
                ? "%d replicas send acknowledgements, so that semi-sync can be enabled"
                    .formatted(state.needed())
                : "%s has the semi-synchronous plugins".formatted(source.name()),
            "check the replicas' problems in status. Until then the effective mode is %s"
                .formatted(MysqlEngine.ASYNC)));
  }

  private Optional<Decision> stuck(Known source) {
    return replicas(source).stream()
        .map(replica -> MysqlFollowing.of(situation, source, replica))
        .flatMap(following -> following.stuck().or(following::delayed).stream())
        .findFirst()
        .map(stuck -> stuck.await("every replica can replicate"));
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
                "see the problem of %s in status. UPM retries every minute"
                    .formatted(replica.name())));
  }

  private boolean isSource(Known server) {
    return situation.memory().source().filter(server.name()::equals).isPresent();
  }
}
