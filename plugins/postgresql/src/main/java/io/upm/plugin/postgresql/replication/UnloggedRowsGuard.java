package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.postgresql.engine.UnloggedRowsWatch;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.TopologyCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps planned work from emptying unlogged tables. Only the primary has their rows, and keeps them
 * only if it shuts down cleanly and {@linkplain PrimaryResumption resumes}. Has no side effects.
 *
 * <p>Unless the user has given these rows up, a switchover waits, the runtime restarts the primary
 * in place, and a failover waits for a primary that has shut down cleanly. After a crash or in a
 * partition, a failover doesn't wait.
 */
record UnloggedRowsGuard(PostgresSituation situation) {

  /** Enough for a Pod to start on another node. */
  static final Duration RESTART_TIMEOUT = Duration.ofMinutes(5);

  /** Key of the fact with the time when a failover first waited for the primary's restart. */
  private static final String STOPPED_SINCE = "stoppedSince";

  /**
   * What one observation says about unlogged rows.
   *
   * @param facts the {@link UnloggedRowsWatch} facts of each server that its agent reports as a
   *     ready primary
   * @param shutDownAt the end of the most advanced WAL that ends with a shutdown checkpoint
   */
  record Observed(Map<String, Map<String, String>> facts, Optional<WalPosition> shutDownAt) {
    static final Observed NOTHING = new Observed(Map.of(), Optional.empty());
  }

  /** Records the facts of a writable primary, because they are needed when its agent is gone. */
  Optional<Decision> recordFacts(ReachableServer primary) {
    Memory next = withFactsOf(primary.name()).without(STOPPED_SINCE);
    return next.equals(situation.memory())
        ? Optional.empty()
        : Optional.of(
            new Remember(
                next,
                "the unlogged tables of %s have %s"
                    .formatted(primary.name(), hasRows(next) ? "rows" : "no rows")));
  }

  /** Returns why the primary must stay the primary, and what the user can do. */
  Optional<String> switchoverObstacle() {
    String primary = situation.primaryName();
    return remedy(primary)
        .map(remedy ->
            "Unlogged tables of %s have rows, which a switchover would lose. %s"
                .formatted(primary, remedy));
  }

  Optional<Decision> delaySwitchover() {
    return remedy(situation.primaryName())
        .map(remedy ->
            situation.waitFor(
                "the unlogged tables of %s have no rows, because a switchover would lose them. Clients are served meanwhile"
                    .formatted(situation.primaryName()),
                "A switchover to the current primary withdraws the request. " + remedy));
  }

  /** Call it when a failover could begin. Returns empty if it should. */
  Optional<Decision> delayFailover() {
    String primary = situation.primaryName();
    if (remedy(primary).isEmpty() || !isCleanShutdown()) {
      return Optional.empty();
    }
    Optional<Instant> since = situation.memory().fact(STOPPED_SINCE).map(Instant::parse);
    if (since.isEmpty()) {
      return Optional.of(
          new Remember(
              situation.memory().with(STOPPED_SINCE, situation.at().toString()),
              primary + " was stopped, and a failover would lose the rows of its unlogged tables"));
    }
    return Optional.of(since.get().plus(RESTART_TIMEOUT))
        .filter(situation.at()::isBefore)
        .map(deadline ->
            new WaitFor(
                "%s has restarted, because a failover would lose the rows of its unlogged tables"
                    .formatted(primary),
                deadline,
                "no action is needed while it restarts. The failover begins at the deadline."
                    + " To give up these rows and get a primary now, use upm promote"));
  }

  /** Returns what the promotion of a standby loses, also if that is the restarted old primary. */
  Optional<String> describeLoss() {
    return Optional.of("the rows of unlogged tables").filter(_ -> hasRows(situation.memory()));
  }

  /** Returns the memory for a new primary, whose unlogged tables are empty. */
  static Memory withoutRows(Memory memory) {
    return memory.without(UnloggedRowsWatch.PRESENT, UnloggedRowsWatch.REMEDY, STOPPED_SINCE);
  }

  Optional<TopologyCondition> warning() {
    return situation
        .first(server -> server.isPrimary() && server.belongs())
        .filter(_ -> situation.members().stream().filter(Participant::belongs).count() > 1)
        .flatMap(primary ->
            remedy(primary.name())
                .map(remedy ->
                    ("Unlogged tables of %s have rows, which no standby has. So its switchover and its"
                            + " eviction are refused, and writes pause while it restarts. A failover loses these rows. %s")
                        .formatted(primary.name(), remedy)))
        .map(message ->
            new TopologyCondition(TopologyCondition.WARNING, true, "UnloggedRows", message));
  }

  /** A standby that was disconnected may have stopped at the checkpoint of an earlier shutdown. */
  private boolean isCleanShutdown() {
    return new SlowShutdown(situation).isOverdue()
        || situation
            .observation()
            .unlogged()
            .shutDownAt()
            .filter(end ->
                !situation.any(server ->
                    situation.isSameCluster(server)
                        && WalPosition.ORDER.compare(server.wal(), end) > 0))
            .isPresent();
  }

  private Optional<String> remedy(String primary) {
    return withFactsOf(primary).fact(UnloggedRowsWatch.REMEDY);
  }

  /** The recorded facts stay while the agent reports nothing about a primary. */
  private Memory withFactsOf(String primary) {
    Map<String, String> facts = situation.observation().unlogged().facts().get(primary);
    return facts == null
        ? situation.memory()
        : situation
            .memory()
            .without(UnloggedRowsWatch.PRESENT, UnloggedRowsWatch.REMEDY)
            .with(facts);
  }

  private static boolean hasRows(Memory memory) {
    return memory.fact(UnloggedRowsWatch.PRESENT).isPresent();
  }
}
