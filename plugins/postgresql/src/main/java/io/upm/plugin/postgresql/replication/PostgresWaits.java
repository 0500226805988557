package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.WriteQuorum;
import io.upm.plugin.postgresql.replication.PostgresSight.Seen;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.WaitFor;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Describes what the topology waits for while a server can't be read, and what the user can do.
 * Pure.
 *
 * <p>A server that responds with an error is running. The hint is then about that error, and never
 * offers a promotion that loses data.
 */
record PostgresWaits(PostgresSight sight) {

  /**
   * Agents report only once a second that a standby has lost its primary, and servers without an
   * agent never do.
   */
  private static final Duration AGAIN = Duration.ofMillis(300);

  /** No primary is chosen before each server has been read once. */
  Decision firstContact() {
    return refusalOfAny(sight.unknown(), _ -> true)
        .orElseGet(() -> sight.awaitFirstSight("make it reachable, or set isolated to true on it"));
  }

  /** UPM can't read the primary, but this standby still streams from it. */
  Decision primaryStillStreams(Seen standby) {
    String primary = sight.source();
    Optional<LoginRefusal> refusal = sight.refusal(primary);
    if (refusal.isPresent()) {
      WaitFor wait = refused(primary, refusal.get());
      return refusal.get().isStartingOrStopping()
          ? new WaitFor(wait.predicate(), sight.at().plus(AGAIN), wait.unblock())
          : wait;
    }
    return new WaitFor(
        "UPM can reach %s. There is no failover, because %s is still streaming from it"
            .formatted(primary, standby.name()),
        sight.at().plus(AGAIN),
        "%s is running. Check that the runtime can reach it on port %d"
            .formatted(primary, sight.member(primary).orElseThrow().port()));
  }

  /**
   * The primary is unreachable, and no standby is promoted automatically.
   *
   * @param inSyncStandbys the standbys that still have every commit that they acknowledged
   * @param hasAllCommits whether it is proven that one of them has every acknowledged commit
   */
  Decision noFailover(List<Seen> witnesses, boolean proven) {
    String primary = sight.source();
    String why = proven ? "spec.failover.automatic is false" : whyUnproven(witnesses);
    Optional<Seen> lossless =
        witnesses.stream()
            .filter(one -> proven && one.belongs())
            .max(Comparator.comparing(Seen::wal, WalTrail.ORDER));
    return refusalOfAny(List.of(primary), one -> lossless.isEmpty() || !one.isStartingOrStopping())
        .or(() ->
            refusalOfAny(sight.unknown(), one -> lossless.isEmpty() && !one.isStartingOrStopping()))
        .orElseGet(() ->
            sight.waitFor(
                "%s is back with its data. Failover is blocked because %s".formatted(primary, why),
                lossless
                    .map(one ->
                        "Bring %s back, or promote %s without data loss: upm promote --to %<s"
                            .formatted(primary, one.name()))
                    .orElseGet(this::lossyPromotion)));
  }

  /** The chosen standby is still in recovery after the promotion's deadline. */
  WaitFor overduePromotion() {
    String chosen = sight.source();
    boolean managed = sight.known(chosen).filter(sight::isManaged).isPresent();
    return WaitFor.forUser(
        "%s has replayed its WAL. Its promotion has taken more than %d s"
            .formatted(chosen, Takeover.LIMIT.toSeconds()),
        "Wait while pg_last_wal_replay_lsn() advances on %s. Otherwise check its log and its disk,"
                .formatted(chosen)
            + (managed ? " and delete Pod " + chosen : " and restart it")
            + ". UPM then chooses the primary again");
  }

  private String whyUnproven(List<Seen> witnesses) {
    WriteQuorum quorum = CommitQuorum.in(sight.memory()).of(sight.source());
    Set<String> unheard = quorum.unheard(witnesses.stream().map(Seen::name).toList());
    return quorum.needed() == 0
        ? "it may have commits that no standby has"
        : "only %s may have its last commits".formatted(String.join(", ", unheard));
  }

  /** The hint names only a server with the set's data or a restored backup, never an empty one. */
  private String lossyPromotion() {
    String primary = sight.source();
    return sight
        .where(one ->
            one.belongs()
                && (sight.isKin(one)
                    || !one.state().restore().isEmpty()
                    || (one.name().equals(primary) && !one.isBlank())))
        .stream()
        .max(Comparator.comparing(sight::isKin).thenComparing(Seen::wal, WalTrail.ORDER))
        .map(Seen::name)
        .map(name ->
            (name.equals(primary)
                    ? "If the current data of %s is the right data, run: ".formatted(primary)
                    : ("Bring %s back. Only if its data is permanently lost, give up the commits"
                            + " that %s lacks: ")
                        .formatted(primary, name))
                + "upm promote --to %s --accept-data-loss".formatted(name))
        .orElse(
            "Bring back a server that has the data, or restore a backup. No reachable"
                + " server has the data");
  }

  /** The primary is writable, but a standby can't be read. */
  Optional<Decision> unreachableStandby(Seen primary) {
    List<String> missing = CommitQuorum.in(sight.memory()).blockedBy(primary);
    if (missing.isEmpty() || sight.unknown().isEmpty()) {
      return refusalOfAny(sight.unknown(), _ -> true).or(sight::awaitUnknown);
    }
    String fence =
        missing.stream().map(name -> "upm fence " + name).collect(Collectors.joining("; "));
    return Optional.of(
        sight.waitFor(
            "%s is reachable. Commits on %s are waiting for a synchronous standby"
                .formatted(String.join(" or ", sight.unknown()), primary.name()),
            "Bring a standby back. To let commits continue with fewer synchronous"
                + " standbys until you unfence, run: "
                + fence));
  }

  private Optional<Decision> refusalOfAny(List<String> servers, Predicate<LoginRefusal> counts) {
    return servers.stream()
        .flatMap(name ->
            sight.refusal(name).filter(counts).<Decision>map(one -> refused(name, one)).stream())
        .findFirst();
  }

  private WaitFor refused(String server, LoginRefusal refusal) {
    return WaitFor.forUser(
        "UPM can log in to %s, which responds: %s".formatted(server, refusal.message()),
        refusal.advice(server, sight));
  }
}
