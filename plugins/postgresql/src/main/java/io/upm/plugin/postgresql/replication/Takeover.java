package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.kit.topology.WriteQuorum;
import io.upm.plugin.postgresql.replication.PostgresSight.Seen;
import io.upm.plugin.postgresql.replication.PostgresState.Flow;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides while there is no writable primary, or while the primary is being replaced. Failover,
 * switchover and the restart of a primary follow the same steps, because every server starts as a
 * standby. Pure.
 *
 * <ol>
 *   <li>An intent is recorded, which raises the epoch.
 *   <li>The standbys are fenced: they stop receiving WAL, and refuse steps of earlier epochs.
 *   <li>The fenced standbys are proven to have all acknowledged commits if they include the old
 *       primary, or enough members of the {@link CommitQuorum}.
 *   <li>The most advanced one is recorded as the primary, with a timeline that no server has used.
 *       On its own, a server would take the next timeline that it doesn't know, and a lost primary
 *       may have written on that one.
 *   <li>It is promoted, and the other standbys follow it.
 * </ol>
 *
 * <p>The invariant is that no acknowledged commit is lost, unless the user has accepted data loss.
 */
record Takeover(PostgresSight sight) {

  static final String FAILOVER = "failover";
  static final String SWITCHOVER = "switchover";
  static final String PROMOTION = "promotion";
  static final String RESTART = "restart";

  /** Key of the intent's note with the run id of the chosen server. */
  static final String CHOSEN = "chosen";

  static final Duration LIMIT = Duration.ofSeconds(60);

  /**
   * How long to wait for the old primary if its successor would have too few standbys to
   * acknowledge commits.
   */
  private static final Duration LAST_RESORT = Duration.ofSeconds(10);

  /**
   * Most switchovers finish within this time, so the primary's shutdown doesn't have to be
   * recorded.
   */
  private static final Duration USUAL_SWITCHOVER = Duration.ofSeconds(3);

  Decision decide() {
    Optional<Intent> intent = sight.memory().intent();
    Optional<Decision> demanded = sight.demand().flatMap(this::obey);
    if (demanded.isPresent() || intent.isEmpty()) {
      return demanded.orElseGet(this::suspect);
    }
    if (!Set.of(FAILOVER, SWITCHOVER, PROMOTION, RESTART).contains(intent.get().kind())) {
      return sight.awaitForeign("the " + intent.get().kind());
    }
    if (intent.get().notes().containsKey(CHOSEN)) {
      return open(intent.get());
    }
    return sight
        .serving()
        .map(primary -> relieve(intent.get(), primary))
        .orElseGet(() -> elect(intent.get()));
  }

  private Optional<Decision> obey(PostgresReplicationSpec.Promotion asked) {
    boolean lossy = asked.acceptDataLoss();
    // While the primary is writable, only a server with data that the user has put there can be
    // promoted.
    return sight
        .known(asked.to())
        .filter(Seen::belongs)
        .filter(one ->
            sight.serving().isEmpty()
                || (lossy && one.isStranger() && !one.name().equals(sight.source())))
        .filter(one -> lossy || isProven(witnesses(), true))
        .map(one ->
            begin(
                PROMOTION,
                one.name(),
                lossy
                    ? Map.of(
                        Intent.LOSS,
                        "any commits that %s acknowledged after %s"
                            .formatted(sight.source(), one.wal()))
                    : Map.of(),
                "the user requested the promotion of %s".formatted(one.name())));
  }

  private Decision suspect() {
    String source = sight.source();
    if (isBack(witnesses())) {
      return begin(RESTART, source, Map.of(), source + " has restarted as a standby");
    }
    Optional<Seen> hearer = sight.first(this::hearsSource);
    if (hearer.isEmpty() && isProven(witnesses(), sight.spec().failover().automatic())) {
      String reason =
          new SlowShutdown(sight).isOverdue()
              ? source + " refuses all clients, and its shutdown does not finish"
              : "primary " + source + " is unreachable from UPM and from all standbys";
      return begin(FAILOVER, "", Map.of(), reason);
    }
    // An old primary counts as an in-sync standby only after it was fenced and has restarted as a
    // standby.
    return PostgresDecide.closeOthers(sight, source)
        .or(() -> hearer.flatMap(_ -> new SlowShutdown(sight).noteStart()))
        .or(() -> hearer.map(new PostgresWaits(sight)::primaryStillStreams))
        .or(this::resume)
        .orElseGet(
            () -> new PostgresWaits(sight).noFailover(witnesses(), isProven(witnesses(), true)));
  }

  /**
   * Reconnects a standby that was fenced for an aborted failover, because the primary's commits may
   * be waiting for it.
   */
  private Optional<Decision> resume() {
    return sight
        .first(one ->
            witnesses().contains(one)
                && !sight.follows(one)
                && one.wal().timeline() == sight.timeline())
        .map(one -> sight.steps().follow(one, sight.source()));
  }

  private Decision begin(String kind, String target, Map<String, String> notes, String reason) {
    Duration limit =
        LIMIT.plusSeconds(kind.equals(FAILOVER) ? sight.spec().failover().patienceSeconds() : 0);
    return new Remember(
        sight.memory().withIntent(sight.intent(kind, target, limit, notes)), reason);
  }

  /**
   * The primary is still writable: restarts it as a standby, or aborts the operation if it is no
   * longer needed.
   */
  private Decision relieve(Intent intent, Seen primary) {
    boolean wanted =
        switch (intent.kind()) {
          case SWITCHOVER -> intent.target().equals(sight.wished());
          case RESTART -> !primary.state().capacity().raised().isEmpty();
          default ->
              intent.notes().containsKey(Intent.LOSS)
                  && sight.known(intent.target()).filter(Seen::isStranger).isPresent();
        };
    if (!wanted || isOver(intent)) {
      return abandon(intent, primary.name() + " is still writable");
    }
    return sight.isManaged(primary)
        ? sight
            .steps()
            .restart(
                primary,
                intent.kind().equals(RESTART),
                "the primary must shut down cleanly to send its last WAL to the standbys")
        : new WaitFor(
            primary.name() + " is a standby",
            intent.deadline(),
            "create standby.signal in its data directory, and restart it");
  }

  private Decision elect(Intent intent) {
    if (isOver(intent)) {
      return abandon(intent, "no server was proven in time to have all acknowledged commits");
    }
    List<Seen> fenced = witnesses().stream().filter(this::isFenced).toList();
    Optional<Seen> target = sight.known(intent.target());
    if (intent.notes().containsKey(Intent.LOSS)) {
      return target
          .map(one -> impose(intent, one))
          .orElseGet(() -> await(intent, intent.target() + " is reachable"));
    }
    boolean byQuorum = !intent.kind().equals(RESTART) && !isEarly(intent);
    if (!isProven(witnesses(), byQuorum)) {
      return new SlowShutdown(sight)
          .noteStart()
          .filter(_ -> sight.any(this::hearsSource))
          .filter(_ -> sight.at().isAfter(intent.began().plus(USUAL_SWITCHOVER)))
          .orElseGet(() ->
              await(
                  intent,
                  "%s is back, or enough standbys have lost their connection to it"
                      .formatted(sight.source())));
    }
    boolean complete =
        target.filter(one -> witnesses().contains(one) && !fenced.contains(one)).isEmpty();
    Optional<Seen> best = fenced.stream().max(preference(intent));
    if (complete && isProven(fenced, byQuorum) && best.filter(Seen::belongs).isPresent()) {
      return choose(best.get(), intent, sight.withDataOf(best.get()));
    }
    return fence()
        .or(this::unblockReplay)
        .orElseGet(() ->
            await(
                intent,
                "the standbys have stopped receiving WAL, and the most advanced one is not fenced"));
  }

  /**
   * A standby stops its WAL receiver, or finds the end of its WAL after a restart, only while its
   * replay makes progress.
   */
  private Optional<Decision> unblockReplay() {
    return witnesses().stream()
        .filter(one -> one.state().intake().stalled() && !one.state().rests())
        .findFirst()
        .map(sight.steps()::unblock);
  }

  /** Whether the old primary still has time to send its last WAL or to come back. */
  private boolean isEarly(Intent intent) {
    if (!intent.kind().equals(FAILOVER)) {
      return intent.kind().equals(SWITCHOVER)
          && sight.known(intent.target()).filter(this::hearsSource).isPresent();
    }
    Duration patience = Duration.ofSeconds(sight.spec().failover().patienceSeconds());
    boolean few = witnesses().size() <= CommitQuorum.in(sight.memory()).needed();
    return sight
        .at()
        .isBefore(
            intent
                .began()
                .plus(few && patience.compareTo(LAST_RESORT) < 0 ? LAST_RESORT : patience));
  }

  private Comparator<Seen> preference(Intent intent) {
    return Comparator.comparing(Seen::wal, WalTrail.ORDER)
        .thenComparing(Seen::belongs)
        .thenComparing(one -> one.name().equals(intent.target()))
        .thenComparing(one -> one.name().equals(sight.source()))
        .thenComparing(one -> one.name().equals(sight.wished()))
        .thenComparingLong(one -> one.wal().replayed());
  }

  /**
   * Promotes the user's choice without proof, but first fences all reachable servers. Commits don't
   * wait for the other standbys: each rejoins the quorum when it is streaming.
   */
  private Decision impose(Intent intent, Seen target) {
    Set<String> group =
        sight.where(one -> one.equals(target) || isFollower(one, target)).stream()
            .map(Seen::name)
            .collect(Collectors.toSet());
    Memory memory = new CommitQuorum(group, 0).into(sight.withDataOf(target));
    return PostgresDecide.closeOthers(sight, target.name())
        .or(this::fence)
        .orElseGet(() -> choose(target, intent, memory));
  }

  private Optional<Decision> fence() {
    List<Seen> open = sight.where(one -> sight.isKin(one) && !one.isPrimary() && !isStopped(one));
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of(
            sight
                .steps()
                .fence(open, "the standbys must stop acknowledging commits of the old primary"));
  }

  /** Records the server as the primary, with its new timeline. This is the point of no return. */
  Decision choose(Seen server, Intent intent, Memory memory) {
    int timeline = Integer.parseInt(memory.fact(PostgresSight.TIMELINE).orElseThrow());
    for (Seen one : sight.where(one -> one.state().system().equals(server.state().system()))) {
      timeline = Math.max(timeline, one.wal().newest());
    }
    if (sight.isKin(server) && !server.isPrimary()) {
      timeline = Math.max(timeline, sight.highestTimeline());
    }
    var notes = new HashMap<>(intent.notes());
    notes.put(CHOSEN, server.state().life());
    if (intent.target().equals(server.name())) {
      notes.put(Intent.SUCCESSOR, server.name());
    }
    sight.known().forEach(one -> notes.put("position." + one.name(), one.wal().toString()));
    Memory next = memory;
    if (intent.kind().equals(SWITCHOVER) && !intent.target().equals(server.name())) {
      next =
          ((Remember)
                  new SourceWish(memory)
                      .abandon(intent, server.name() + " had more WAL", sight.at()))
              .memory();
    } else if (!server.name().equals(sight.source())) {
      next = new SourceWish(memory).settled(sight.wished());
    }
    return new Remember(
        next.withSource(server.name())
            .with(
                PostgresSight.TIMELINE,
                Integer.toString(server.isPrimary() ? timeline : timeline + 1))
            .withIntent(
                new Intent(
                    intent.kind(),
                    server.name(),
                    memory.epoch() + 1,
                    intent.began(),
                    sight.at().plus(LIMIT),
                    notes)),
        "%s is chosen as the primary; it is at %s".formatted(server.name(), server.wal()));
  }

  private Decision open(Intent intent) {
    Optional<Seen> chosen =
        sight
            .known(sight.source())
            .filter(one -> one.state().life().equals(intent.notes().get(CHOSEN)));
    if (isOver(intent) && chosen.filter(this::isReplayingForPromotion).isPresent()) {
      return new PostgresWaits(sight).overduePromotion();
    }
    CommitQuorum promised = CommitQuorum.in(sight.memory());
    String awaited =
        (promised.needed() > 0
                ? promised
                : CommitQuorum.wanted(sight, promised.group(), sight.source()))
            .setting(sight.source());
    // The user's choice may already be a primary, whose commits wait for other standbys.
    boolean imposed = intent.notes().containsKey(Intent.LOSS);
    return chosen
        .filter(one ->
            !one.isPrimary() || (imposed && !one.state().commits().awaited().equals(awaited)))
        .map(server ->
            sight
                .steps()
                .promote(
                    server, sight.timeline(), awaited, sight.where(one -> isFollower(one, server))))
        .orElseGet(() ->
            new Remember(
                sight.memory().withoutIntent(),
                sight.source()
                    + (chosen.isPresent() ? " is the primary" : " was lost during its promotion")));
  }

  /**
   * Whether the server has received the promote step and is still replaying, so that repeating the
   * step can't help.
   */
  private boolean isReplayingForPromotion(Seen server) {
    return isStopped(server) && !server.isPrimary() && server.state().isReplayingUnhindered();
  }

  /**
   * Whether a standby was fenced for this election, and can follow the chosen server without a
   * rewind.
   */
  private boolean isFollower(Seen one, Seen chosen) {
    return !one.equals(chosen)
        && one.belongs()
        && one.state().system().equals(chosen.state().system())
        && one.state().restore().equals(chosen.state().restore())
        && !one.isStranger()
        && one.state().rests()
        && isStopped(one, sight.memory().epoch() - 1)
        && WalTrail.ORDER.compare(one.wal(), chosen.wal()) <= 0
        && one.wal().leadsTo(chosen.wal(), one.wal().end());
  }

  /** Aborts at a new epoch, which cancels a restart that hasn't started yet. */
  private Decision abandon(Intent intent, String why) {
    Memory next = sight.memory().withEpoch(sight.memory().epoch() + 1);
    return intent.kind().equals(SWITCHOVER)
        ? new SourceWish(next).abandon(intent, why, sight.at())
        : new Remember(next.withoutIntent(), "the %s is aborted: %s".formatted(intent.kind(), why));
  }

  /**
   * Returns the standbys that still have every commit that they acknowledged, and weren't promoted
   * manually since. Empty data with the set's system identifier belongs to a first primary that was
   * never promoted.
   */
  private List<Seen> witnesses() {
    return sight.where(one ->
        sight.isKin(one)
            && !one.isPrimary()
            && (one.isWhole() || one.wasBlank())
            && one.wal().timeline() <= sight.timeline());
  }

  private boolean isProven(List<Seen> servers, boolean byQuorum) {
    WriteQuorum quorum = CommitQuorum.in(sight.memory()).of(sight.source());
    return isBack(servers)
        || (byQuorum
            && !servers.isEmpty()
            && quorum.isProvenBy(servers.stream().map(Seen::name).toList()));
  }

  private boolean isBack(List<Seen> servers) {
    return servers.stream().anyMatch(one -> one.name().equals(sight.source()));
  }

  private boolean hearsSource(Seen server) {
    return sight.follows(server)
        && server.state().is(Flow.HEARS)
        && !new SlowShutdown(sight).isOverdue();
  }

  private boolean isFenced(Seen server) {
    return isStopped(server) && server.state().rests();
  }

  private boolean isStopped(Seen server) {
    return isStopped(server, sight.memory().epoch());
  }

  private static boolean isStopped(Seen server, long epoch) {
    return server.state().epoch() >= epoch && server.state().intake().upstream().isEmpty();
  }

  private boolean isOver(Intent intent) {
    return !sight.at().isBefore(intent.deadline());
  }

  private static Decision await(Intent intent, String predicate) {
    return new WaitFor(predicate, intent.deadline(), "no action is needed");
  }
}
