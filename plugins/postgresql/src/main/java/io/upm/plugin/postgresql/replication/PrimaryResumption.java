package io.upm.plugin.postgresql.replication;

import io.upm.plugin.postgresql.engine.HeldPrimaryStart;
import io.upm.plugin.postgresql.engine.StoppedPrimary;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the role of a {@linkplain HeldPrimaryStart held server}. The recorded primary resumes on
 * its timeline, which keeps its unlogged tables. Any other starts as a standby. Has no side
 * effects.
 *
 * <p>The invariant is that a permit to resume exists only during an intent, and expires before it.
 * No other server is elected during that intent, unless the user requests that.
 */
record PrimaryResumption(PostgresSituation situation) {

  /** Key of the intent's note, and of the fact, with the position of the last resumption. */
  private static final String RESUMED_AT = "resumedAt";

  /** Key of the note of a failover that began because the primary did not resume. */
  private static final String NOT_RESUMED = "notResumed";

  /** Key of the note of a resumption with data that pg_upgrade has just created. */
  private static final String UPGRADED = "upgraded";

  /** Covers the server's start, and the difference between the clocks. */
  private static final Duration PERMIT_MARGIN = Duration.ofSeconds(20);

  static boolean isResumption(Intent intent) {
    return intent.notes().containsKey(RESUMED_AT)
        && !intent.notes().containsKey(PostgresPromotion.CHOSEN_RUN_ID);
  }

  /** Records the intent. It replaces a failover or a restart that has not chosen a server yet. */
  Optional<Decision> begin() {
    boolean isUndecided =
        situation.memory().intent().stream()
            .allMatch(intent ->
                (intent.kind().equals(PostgresFailover.FAILOVER)
                        || (intent.kind().equals(PostgresFailover.RESTART)
                            && !isResumption(intent)))
                    && !intent.notes().containsKey(PostgresPromotion.CHOSEN_RUN_ID)
                    && !intent.notes().containsKey(NOT_RESUMED));
    return resumable().filter(_ -> isUndecided).map(this::recordIntent);
  }

  private Decision recordIntent(StoppedPrimary stopped) {
    String primary = situation.primaryName();
    var notes = new HashMap<>(Map.of(RESUMED_AT, stopped.toString(), Intent.SUCCESSOR, primary));
    if (isUpgraded(stopped)) {
      notes.put(UPGRADED, "true");
    }
    return new Remember(
        situation
            .memory()
            .withIntent(
                situation.intent(
                    PostgresFailover.RESTART, primary, PostgresFailover.TIMEOUT, notes)),
        primary + " has shut down cleanly, and no other server has taken over");
  }

  /**
   * Returns the next step of the intent.
   *
   * @param canFailOver whether a failover could begin now
   */
  Decision proceed(Intent intent, boolean canFailOver) {
    String primary = situation.primaryName();
    Memory memory = situation.memory();
    String position = intent.notes().getOrDefault(RESUMED_AT, "");
    Optional<ReachableServer> awaitingOldStandbys =
        situation
            .writablePrimary()
            .filter(_ -> intent.notes().containsKey(UPGRADED))
            .filter(server -> !server.state().commits().synchronousStandbyNames().isEmpty());
    if (awaitingOldStandbys.isPresent()) {
      // As after a promotion of upgraded data, commits don't wait for the first re-clone.
      return situation.steps().setSynchronousStandbys(awaitingOldStandbys.get(), "");
    }
    if (situation.known(primary).isPresent()) {
      return new Remember(
          memory.withoutIntent().with(RESUMED_AT, position), primary + " has started");
    }
    Optional<StoppedPrimary> stopped = resumable();
    if (situation.at().isBefore(intent.deadline())) {
      if (stopped.isEmpty()) {
        return new WaitFor(primary + " has started", intent.deadline(), "no action is needed");
      }
      return stopped.get().toString().equals(position)
          ? situation
              .steps()
              .startAsPrimary(primary, stopped.get(), intent.deadline().minus(PERMIT_MARGIN))
          : recordIntent(stopped.get());
    }
    String reason = primary + " did not start in time";
    return canFailOver
        ? new PostgresFailover(situation)
            .startOperation(PostgresFailover.FAILOVER, "", Map.of(NOT_RESUMED, primary), reason)
        : new Remember(memory.withEpoch(memory.epoch() + 1).withoutIntent(), reason);
  }

  /** Releases a held server that can't resume. Call it only if nothing else is to be done. */
  Optional<Decision> startAsStandby() {
    boolean isResuming =
        situation.memory().intent().filter(PrimaryResumption::isResumption).isPresent();
    return situation.observation().stoppedPrimaries().entrySet().stream()
        .filter(held -> !(isResuming && held.getKey().equals(situation.primaryName())))
        .min(Map.Entry.comparingByKey())
        .map(held -> situation.steps().startAsStandby(held.getKey(), held.getValue()));
  }

  /**
   * A volume that was restored from a snapshot may be at a position from which the primary has
   * resumed before. It needs a new timeline, because the standbys and the archive have later WAL.
   */
  private Optional<StoppedPrimary> resumable() {
    Memory memory = situation.memory();
    Optional<StoppedPrimary> last = memory.fact(RESUMED_AT).flatMap(StoppedPrimary::parse);
    return Optional.ofNullable(
            situation.observation().stoppedPrimaries().get(situation.primaryName()))
        .filter(stopped -> isOnCurrentTimeline(stopped) || isUpgraded(stopped))
        .filter(stopped -> last.filter(stopped::isAtOrBefore).isEmpty())
        .filter(_ -> !situation.any(ReachableServer::isPrimary));
  }

  private boolean isOnCurrentTimeline(StoppedPrimary stopped) {
    return isRecordedAs(PostgresSituation.SYSTEM_ID, stopped)
        && stopped.timeline() == situation.timeline();
  }

  /** pg_upgrade creates a cluster with a new system identifier, on the first timeline. */
  private boolean isUpgraded(StoppedPrimary stopped) {
    return stopped.timeline() == 1
        && !isRecordedAs(PostgresSituation.SYSTEM_ID, stopped)
        && !isRecordedAs(PostgresSituation.PREVIOUS_SYSTEM_ID, stopped);
  }

  private boolean isRecordedAs(String fact, StoppedPrimary stopped) {
    return situation.memory().fact(fact).filter(stopped.systemId()::equals).isPresent();
  }
}
