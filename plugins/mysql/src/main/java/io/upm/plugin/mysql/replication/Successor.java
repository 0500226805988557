package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Chooses the replica that takes over from a failed source.
 *
 * @param others all reachable servers except the source
 */
record Successor(MysqlSituation situation, List<Known> others) {
  Successor {
    others = List.copyOf(others);
  }

  /**
   * Among the replicas that have everything, returns one that is already prepared, else the
   * preferred one, else the first in the spec.
   */
  Optional<Known> best(String wished) {
    // A demoted server's own transactions don't count, whether or not it was re-cloned since.
    List<Known> counted =
        others.stream().filter(server -> !situation.relieved().contains(server.name())).toList();
    List<Known> complete =
        counted.stream()
            .filter(server -> isFit(server) && CrashedServers.isTrusted(situation, server))
            .filter(server -> counted.stream().allMatch(other -> hasReceivedAllOf(server, other)))
            .toList();
    return complete.stream()
        .filter(server -> server.state().channel().isEmpty())
        .findFirst()
        .or(() -> complete.stream().filter(server -> server.name().equals(wished)).findFirst())
        .or(() -> complete.stream().findFirst());
  }

  /**
   * Returns what the user can do about an unreachable source.
   *
   * @param otherwise the alternative to bringing it back, with {@code %1$s} for the best candidate
   */
  String way(String otherwise) {
    return best("")
        .or(() ->
            others.stream()
                .max(Comparator.comparingLong(server -> server.state().received().count())))
        .map(chosen -> "bring the source back, or " + otherwise.formatted(chosen.name()))
        .orElse(
            "bring the servers back: none is reachable. If they are starting, nothing"
                + " needs to be done");
  }

  /** Further advice if only servers with untrusted data could take over; otherwise empty. */
  String lastResort() {
    return others.stream()
        .filter(server -> isFit(server) && !CrashedServers.isTrusted(situation, server))
        .max(Comparator.comparingLong(server -> server.state().received().count()))
        .map(server ->
            "; or accept that writes may be lost: upm promote --to %s --accept-data-loss"
                .formatted(server.name()))
        .orElse("");
  }

  /**
   * Records the candidate as the source. The old source's additional commits were never
   * acknowledged, or the user accepted their loss. The same holds for replicas that the user passed
   * over.
   */
  Decision takeOver(String oldSource, Known candidate) {
    var relieved = new TreeSet<>(situation.relieved());
    relieved.add(oldSource);
    others.stream()
        .filter(other -> !hasReceivedAllOf(candidate, other))
        .forEach(other -> relieved.add(other.name()));
    relieved.remove(candidate.name());
    Memory memory =
        MysqlSituation.RELIEVED
            .into(Acknowledgers.ofSuccessor(situation, candidate), relieved)
            .withoutIntent();
    Decision.Remember next =
        MysqlFirstSource.succeed(
            situation, CrashedServers.accept(situation, memory, candidate), candidate);
    return oldSource.equals(candidate.name())
        ? next
        : new Decision.Remember(next.memory(), next.reason() + discarded(oldSource, candidate));
  }

  /**
   * Tells consumers of the old source's binary log, through the FailoverRecord, which GTIDs are
   * valid.
   */
  private String discarded(String oldSource, Known candidate) {
    GtidSet all = candidate.executed();
    GtidSet kept = all.minus(all.fromOthersThan(situation.rememberedUuid().orElse("")));
    return kept.isEmpty()
        ? ""
        : MysqlFailure.shortened(
            "; any transaction of %s beyond %s is discarded".formatted(oldSource, kept));
  }

  static boolean hasReceivedAllOf(Known server, Known other) {
    return server.state().received().contains(other.state().received());
  }

  /**
   * A delayed replica with unapplied transactions is excluded, because writes would wait for it.
   */
  boolean isFit(Known server) {
    boolean applies =
        unapplied(server).isEmpty()
            || server.hasChannel(channel -> channel.applier() && !channel.isDelayed());
    return server.belongs()
        && server.state().isClosed()
        && server.state().identity().gtidMode()
        && server.state().identity().binaryLog()
        && server.state().otherChannels() == 0
        && (!situation.semiSync() || server.state().semiSync().loaded())
        && applies;
  }

  static GtidSet unapplied(Known server) {
    return server.state().received().minus(server.executed());
  }
}
