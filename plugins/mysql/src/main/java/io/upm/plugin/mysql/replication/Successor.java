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
 * Which replica takes over from a source that is lost. Pure.
 *
 * @param others all servers that answer, but for the source
 */
record Successor(MysqlSituation situation, List<Known> others) {
  Successor {
    others = List.copyOf(others);
  }

  /**
   * One that was prepared already; or the wished one if it is as good as any, or else the first in
   * the order of the spec.
   */
  Optional<Known> best(String wished) {
    // What a former source has of its own doesn't count, be it filled anew by now or not.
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
   * What a user can do about a source that is away.
   *
   * @param otherwise what he can do but to bring it back, with {@code %1$s} for the server that he
   *     would choose
   */
  String way(String otherwise) {
    return best("")
        .or(() ->
            others.stream()
                .max(Comparator.comparingLong(server -> server.state().received().count())))
        .map(chosen -> "bring it back, or " + otherwise.formatted(chosen.name()))
        .orElse("bring them back, as no server answers; nothing needs to be done while they start");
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
   * Remembers the candidate as the source. What the old source committed beyond it was never
   * acknowledged, or its loss was accepted; the same goes for replicas that a user passed over.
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
   * Tells readers of the old source's binary log, by the FailoverRecord, which GTIDs still count.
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

  /** One that applies late would keep clients from writing for as long. */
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
