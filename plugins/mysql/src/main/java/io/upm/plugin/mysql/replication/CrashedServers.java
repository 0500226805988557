package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.mysql.client.UnsafeCrash;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Member;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides about servers whose rows may not match their GTID set after an {@link UnsafeCrash}.
 *
 * <ul>
 *   <li>Such a replica serves no reads, is not promoted and is no donor until {@link MysqlRebuild}
 *       has re-cloned it. It still acknowledges commits, because its relay log is intact.
 *   <li>Such a source stays read-only, and an intact replica is promoted once it provably has every
 *       acknowledged commit.
 *   <li>If no server has intact data, or the user accepts the loss, the crashed server's data
 *       becomes the reference. All other servers are then re-cloned, and keep their old data.
 * </ul>
 */
final class CrashedServers {
  /**
   * The key in {@link Memory#facts()} for the crash of the server whose data became the reference.
   */
  private static final String ACCEPTED = "acceptedCrash";

  /**
   * Servers that may have rows which the reference lost. Each is listed by {@code server_uuid},
   * which a clone changes, or by name until it has answered.
   */
  private static final NamesFact TO_RECLONE = new NamesFact("toReclone");

  private CrashedServers() {}

  /** Returns why a server's data can't be trusted, as a clause about it, or empty if it can. */
  static Optional<String> distrustReason(MysqlSituation situation, ReachableServer server) {
    Optional<String> accepted = situation.memory().fact(ACCEPTED);
    return server
        .state()
        .identity()
        .unsafeCrash()
        .filter(crash -> !accepted.equals(Optional.of(crash.label())))
        .map(UnsafeCrash::description)
        .or(() ->
            mayHaveLostRows(situation, server)
                ? Optional.of("it may have rows that the source lost in a crash")
                : Optional.empty());
  }

  static boolean isTrusted(MysqlSituation situation, ReachableServer server) {
    return distrustReason(situation, server).isEmpty();
  }

  /** Whether it may hold the only copy of rows that the reference lost. */
  static boolean mayHaveLostRows(MysqlSituation situation, ReachableServer server) {
    Set<String> listed = TO_RECLONE.in(situation.memory());
    return listed.contains(server.uuid()) || listed.contains(server.name());
  }

  /**
   * Replaces an untrusted source, or accepts its data if no server has better data.
   *
   * @return empty if neither is possible now, or the source is trusted
   */
  static Optional<Decision> resolveSource(MysqlSituation situation, ReachableServer source) {
    if (isTrusted(situation, source)) {
      return Optional.empty();
    }
    return MysqlFailover.replaceCrashed(situation, source)
        .or(() ->
            isBestCopy(situation, source)
                ? Optional.of(
                    new Remember(
                        accept(situation, situation.memory(), source),
                        "%s stays the source, although it may have lost writes in a crash, because"
                                .formatted(source.name())
                            + " no other server has intact data"))
                : Optional.empty());
  }

  private static boolean isBestCopy(MysqlSituation situation, ReachableServer source) {
    return situation.unknown().isEmpty()
        && situation.others(source).stream()
            .filter(ReachableServer::belongs)
            .allMatch(other ->
                other.isFullyExecutedOn(source)
                    && (other.state().received().isEmpty() || !isTrusted(situation, other)));
  }

  /** Makes a server's data the reference, unless it is trusted already. */
  static Memory accept(MysqlSituation situation, Memory memory, ReachableServer server) {
    if (isTrusted(situation, server)) {
      return memory;
    }
    List<String> others =
        situation.members().stream()
            .map(Member::name)
            .filter(name -> !name.equals(server.name()))
            .map(name -> situation.known(name).map(ReachableServer::uuid).orElse(name))
            .toList();
    return TO_RECLONE.into(
        server
            .state()
            .identity()
            .unsafeCrash()
            .map(crash -> memory.with(ACCEPTED, crash.label()))
            .orElseGet(() -> memory.without(ACCEPTED)),
        others);
  }

  /** Lists servers by {@code server_uuid} once they answer, and drops those that were re-cloned. */
  static Optional<Decision> updateRecloneList(MysqlSituation situation) {
    boolean allReachable = situation.known().size() == situation.members().size();
    var listed = new TreeSet<String>();
    for (String entry : TO_RECLONE.in(situation.memory())) {
      if (!allReachable || situation.any(server -> mayBeListedAs(server, entry))) {
        listed.add(situation.known(entry).map(ReachableServer::uuid).orElse(entry));
      }
    }
    return TO_RECLONE.note(
        situation.memory(),
        listed,
        "every replica was re-cloned after the crash of the source",
        "these servers are still to be re-cloned after the crash of the source: ");
  }

  private static boolean mayBeListedAs(ReachableServer server, String entry) {
    return server.uuid().equals(entry) || server.name().equals(entry);
  }

  /**
   * Whether a successor has every commit that the crashed source acknowledged. Either the
   * semi-synchronous quorum proves it, or it has the source's whole binary log. That log may have
   * lost commits which a replica has, so all replicas must answer in the second case.
   *
   * @param successor has received everything that the other replicas have
   */
  static boolean hasAllCommits(
      MysqlSituation situation, ReachableServer successor, ReachableServer source) {
    boolean provenByQuorum =
        situation.semiSync()
            && SemiSyncQuorum.recordedRequiredAcks(situation.memory()).orElse(0) > 0
            && SemiSyncQuorum.replicasMissingFromQuorum(situation, situation.others(source))
                .isEmpty();
    return provenByQuorum
        || (situation.unknown().isEmpty()
            && FailoverCandidates.hasReceivedAllOf(successor, source));
  }

  /** Says why an untrusted source stays read-only, and what the user can do. */
  static Decision awaitSuccessor(MysqlSituation situation, ReachableServer source) {
    return situation.waitFor(
        "a replica with intact data can take over from %s, which stays read-only: %s"
            .formatted(source.name(), distrustReason(situation, source).orElseThrow()),
        adviceForTakeover(situation, source));
  }

  private static String adviceForTakeover(MysqlSituation situation, ReachableServer source) {
    Optional<ReachableServer> best =
        new FailoverCandidates(situation, situation.others(source)).best("");
    if (best.filter(successor -> hasAllCommits(situation, successor, source)).isPresent()) {
      return ("spec.failover.automatic is false. To fail over without data loss, run: upm"
              + " promote --to %s")
          .formatted(best.get().name());
    }
    ReachableServer fallback =
        best.or(() ->
                situation.first(server -> server.belongs() && !server.isFullyExecutedOn(source)))
            .orElse(source);
    return "%s; or accept that writes may be lost: upm promote --to %s --accept-data-loss"
        .formatted(
            situation.unknown().isEmpty()
                ? "wait until a replica has caught up, and fix the replicas' problems in status"
                : "bring %s back".formatted(String.join(", ", situation.unknown())),
            fallback.name());
  }
}
