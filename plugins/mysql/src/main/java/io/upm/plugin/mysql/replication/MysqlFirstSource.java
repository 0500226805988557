package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Step;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the source of a topology that has no recorded one. The servers may be new, or a running
 * cluster that UPM is adopting.
 *
 * <p>No server is made writable before every server has been reached, because an unreachable one
 * could have the data or the writers.
 */
final class MysqlFirstSource {
  private final MysqlSituation situation;
  private final Known preferred;

  private MysqlFirstSource(MysqlSituation situation, Known preferred) {
    this.situation = situation;
    this.preferred = preferred;
  }

  static Decision decide(MysqlSituation situation) {
    String wanted = situation.wished();
    Optional<Known> preferred = situation.known(wanted);
    List<Known> open = situation.where(one -> !one.state().isClosed());
    boolean onlyPreferred =
        preferred.filter(one -> one.state().isOpen()).isPresent() && open.size() == 1;
    if (onlyPreferred) {
      return adopt(situation, preferred.orElseThrow());
    }
    if (!situation.unknown().isEmpty() || preferred.isEmpty()) {
      return situation.awaitFirstSight("start it, remove it from the spec, or set isolated on it");
    }
    return new MysqlFirstSource(situation, preferred.get()).decideKnowingAll(open);
  }

  /** Records a server as the source, with its semi-sync replicas still unknown. */
  static Decision adopt(MysqlSituation situation, Known source) {
    return succeed(situation, Acknowledgers.unknown(situation.memory()), source);
  }

  /** Records a server as the source, at a new epoch. */
  static Remember succeed(MysqlSituation situation, Memory before, Known source) {
    // It may have been demoted earlier, and no replica may replicate from a demoted server.
    Memory memory =
        new SourceWish(MysqlSituation.readmitting(before, source.name()))
            .noting(situation.wished())
            .with(MysqlSituation.SOURCE_UUID, source.uuid())
            .withSource(source.name())
            .withEpoch(before.epoch() + 1);
    return new Remember(
        source.executed().isEmpty()
            ? memory.without(MysqlSituation.DATA)
            : memory.with(MysqlSituation.DATA, "true"),
        "%s is now the source".formatted(source.name()));
  }

  /** Records that a source which started empty now has data. */
  static Optional<Decision> noteData(MysqlSituation situation, Known source) {
    Memory memory = situation.memory();
    return source.executed().isEmpty() || memory.fact(MysqlSituation.DATA).isPresent()
        ? Optional.empty()
        : Optional.of(
            new Remember(
                memory.with(MysqlSituation.DATA, "true"), "%s has data".formatted(source.name())));
  }

  private Decision decideKnowingAll(List<Known> open) {
    List<Known> rivals = open.stream().filter(one -> !one.name().equals(preferred.name())).toList();
    for (Known rival : rivals) {
      if (rival.member().isolated()) {
        return close(rival, "is isolated");
      }
    }
    if (rivals.isEmpty()) {
      Decision next = OpenSource.decide(situation, preferred);
      // Record the source before it becomes writable. If the preference changed in between, it
      // could neither become read-only, because its commits wait for replicas, nor get any
      // replicas.
      return next instanceof Decision.Perform(Step step) && step.kind().equals(MysqlSteps.OPEN)
          ? adopt(situation, preferred)
          : next;
    }
    if (rivals.size() == 1 && preferred.state().isClosed() && isLive(rivals.getFirst())) {
      return adopt(situation, rivals.getFirst());
    }
    for (Known rival : rivals) {
      if (rival.isWithin(preferred)) {
        return close(
            rival,
            "is not the source and has no transactions that %s lacks".formatted(preferred.name()));
      }
    }
    return situation.waitFor(
        "only one server is writable. Currently %s are writable, and their data differs"
            .formatted(Respondent.names(open, ", ")),
        "set super_read_only=ON on all but the server whose data you want to keep,"
            + " and name that server in spec.source");
  }

  /** Whether a running cluster uses this server as its source, whatever the spec prefers. */
  private boolean isLive(Known rival) {
    boolean followed = preferred.hasChannel(channel -> rival.member().isSourceOf(channel));
    return followed || !rival.isWithin(preferred);
  }

  private static Decision close(Known rival, String why) {
    return new Decision.Perform(
        MysqlSteps.close(rival, "%s is writable, but %s".formatted(rival.name(), why)));
  }
}
