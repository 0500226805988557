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
 * Who is the source of a topology that never had one as far as anybody remembers. It may be fresh
 * servers, or a cluster that has long been running and was only now described.
 *
 * <p>Nobody becomes writable before every server has been seen: one that was not could be the one
 * with the data, or with the writers.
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
      return situation.awaitFirstSight(
          "start it, or take it out of the spec, or set isolated on it");
    }
    return new MysqlFirstSource(situation, preferred.get()).decideKnowingAll(open);
  }

  /** From here on it is the source; who replicates from it is to be found out. */
  static Decision adopt(MysqlSituation situation, Known source) {
    return succeed(situation, Acknowledgers.unknown(situation.memory()), source);
  }

  /** From here on it is the source, at an epoch of its own. */
  static Remember succeed(MysqlSituation situation, Memory before, Known source) {
    // It may have been relieved before, and nobody may receive from one that is.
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
        "%s was observed as the source".formatted(source.name()));
  }

  /** The first that a source which began empty has. */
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
      // Remembered before it takes writes: were another one wished for in between, it could neither
      // be closed, with commits that wait for replicas, nor get any.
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
            rival, "is not the source and holds nothing that %s lacks".formatted(preferred.name()));
      }
    }
    return situation.waitFor(
        "only one server is writable; now %s could be written to, and they hold different data"
            .formatted(Respondent.names(open, ", ")),
        "set super_read_only=ON on all but the one whose data counts, and name that one in"
            + " spec.source");
  }

  /** Whether a running cluster uses it as its source, whatever the spec prefers. */
  private boolean isLive(Known rival) {
    boolean followed = preferred.hasChannel(channel -> rival.member().isSourceOf(channel));
    return followed || !rival.isWithin(preferred);
  }

  private static Decision close(Known rival, String why) {
    return new Decision.Perform(
        MysqlSteps.close(rival, "%s is writable, but %s".formatted(rival.name(), why)));
  }
}
