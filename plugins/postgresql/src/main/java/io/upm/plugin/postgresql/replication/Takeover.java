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
 * Decides while no primary serves, or another one is to. Failover, switchover and the restart of a
 * primary all go the same way, as a server that starts is a standby. Pure.
 *
 * <ol>
 *   <li>An intent raises the epoch.
 *   <li>The standbys stop receiving, and refuse steps of earlier epochs.
 *   <li>They are proof if the former primary is among them, or enough of the {@link CommitQuorum}.
 *   <li>The one with the most is remembered, with a timeline that nobody has had. Left to itself a
 *       server takes the next that it doesn't know, which a lost primary may have written on.
 *   <li>It is promoted, and the others follow it.
 * </ol>
 */
record Takeover(PostgresSight sight) {

  static final String FAILOVER = "failover";
  static final String SWITCHOVER = "switchover";
  static final String PROMOTION = "promotion";
  static final String RESTART = "restart";

  /** Note: the life of the server that was chosen. */
  static final String CHOSEN = "chosen";

  static final Duration LIMIT = Duration.ofSeconds(60);

  /** For a primary whose successor would have too few standbys to acknowledge anything. */
  private static final Duration LAST_RESORT = Duration.ofSeconds(10);

  /** Most switchovers have ended by then, and need no note of the primary's shutdown. */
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
    // While the primary serves, only data that the user has put there are a reason.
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
                        "whatever %s has acknowledged beyond %s"
                            .formatted(sight.source(), one.wal()))
                    : Map.of(),
                "the user has %s take over".formatted(one.name())));
  }

  private Decision suspect() {
    String source = sight.source();
    if (isBack(witnesses())) {
      return begin(RESTART, source, Map.of(), source + " has started anew, as a standby");
    }
    Optional<Seen> hearer = sight.first(this::hearsSource);
    if (hearer.isEmpty() && isProven(witnesses(), sight.spec().failover().automatic())) {
      String reason =
          new SlowShutdown(sight).isOverdue()
              ? source + " refuses all clients, and its shutdown does not end"
              : "neither UPM nor a standby hears " + source;
      return begin(FAILOVER, "", Map.of(), reason);
    }
    // A former primary is no witness before it has been closed, and has started as a standby.
    return PostgresDecide.closeOthers(sight, source)
        .or(() -> hearer.flatMap(_ -> new SlowShutdown(sight).noteStart()))
        .or(() -> hearer.map(new PostgresWaits(sight)::primaryStillStreams))
        .or(this::resume)
        .orElseGet(
            () -> new PostgresWaits(sight).noFailover(witnesses(), isProven(witnesses(), true)));
  }

  /** Those that stopped receiving in vain: the primary may be waiting for them. */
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

  /** The primary serves: either it is to stop, or there was no need. */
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
      return abandon(intent, primary.name() + " still takes writes");
    }
    return sight.isManaged(primary)
        ? sight
            .steps()
            .restart(
                primary,
                intent.kind().equals(RESTART),
                "a primary that shuts down hands its last WAL to its standbys")
        : new WaitFor(
            primary.name() + " is a standby",
            intent.deadline(),
            "create standby.signal in its data directory, and restart it");
  }

  private Decision elect(Intent intent) {
    if (isOver(intent)) {
      return abandon(intent, "no server was shown to have everything in time");
    }
    List<Seen> fenced = witnesses().stream().filter(this::isFenced).toList();
    Optional<Seen> target = sight.known(intent.target());
    if (intent.notes().containsKey(Intent.LOSS)) {
      return target
          .map(one -> impose(intent, one))
          .orElseGet(() -> await(intent, intent.target() + " answers"));
    }
    boolean byQuorum = !intent.kind().equals(RESTART) && !isEarly(intent);
    if (!isProven(witnesses(), byQuorum)) {
      return new SlowShutdown(sight)
          .noteStart()
          .filter(_ -> sight.any(this::hearsSource))
          .filter(_ -> sight.at().isAfter(intent.began().plus(USUAL_SWITCHOVER)))
          .orElseGet(() ->
              await(
                  intent, "%s is back, or enough standbys have lost it".formatted(sight.source())));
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
                "the standbys have stopped receiving, and the one with the most is not fenced"));
  }

  /** Only a standby's replay stops its receiver, or finds the end of its WAL after a restart. */
  private Optional<Decision> unblockReplay() {
    return witnesses().stream()
        .filter(one -> one.state().intake().stalled() && !one.state().rests())
        .findFirst()
        .map(sight.steps()::unblock);
  }

  /** Whether the former primary still has time: to send its last WAL, or to come back. */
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
   * The user's choice needs no proof, but whoever can be reached is stopped first. Commits don't
   * wait for the others: each joins again when it streams.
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
                .fence(open, "the former primary is to get no commit acknowledged any more"));
  }

  /** The point without return. */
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
        "%s is to be the primary; it is at %s".formatted(server.name(), server.wal()));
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
    // The user's choice may be a primary already, whose commits wait for others.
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
                    + (chosen.isPresent() ? " takes writes" : " was lost while it took over")));
  }

  /** Whether the server has taken the promote step, so that repeating it can't help. */
  private boolean isReplayingForPromotion(Seen server) {
    return isStopped(server) && !server.isPrimary() && server.state().isReplayingUnhindered();
  }

  /** Whether it was stopped for this choice, and can go on from the chosen one as it is. */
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

  /** At a new epoch, so that a restart that hasn't begun is called off. */
  private Decision abandon(Intent intent, String why) {
    Memory next = sight.memory().withEpoch(sight.memory().epoch() + 1);
    return intent.kind().equals(SWITCHOVER)
        ? new SourceWish(next).abandon(intent, why, sight.at())
        : new Remember(next.withoutIntent(), "the %s ends: %s".formatted(intent.kind(), why));
  }

  /**
   * Standbys that still have whatever they acknowledged, and weren't promoted by hand since. Blank
   * data that are the set's are those of a first primary that was never opened.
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
    return new WaitFor(predicate, intent.deadline(), "nothing needs to be done");
  }
}
