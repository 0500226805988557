package io.upm.plugin.mysql.replication;

import static io.upm.plugin.mysql.replication.MysqlModel.gtids;
import static io.upm.plugin.mysql.replication.MysqlModel.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Memory;

/** The base class for tests of decisions about modelled servers. */
abstract class DecideScene {
  static final int ROUNDS = 40;

  MysqlModel model = new MysqlModel(spec("rpl_semi_sync"));

  /** A running cluster with {@code a} as its source. */
  MysqlModel running(String mode) {
    model = new MysqlModel(spec(mode));
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    model.server("a").has(gtids("a", 1, 9));
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    return model;
  }

  /** Returns the next decision after any updates of the recorded semi-sync quorum. */
  Decision next() {
    Decision decision = model.decide();
    while (decision instanceof Decision.Remember remember && isNote(remember.memory())) {
      model.apply(decision);
      decision = model.decide();
    }
    return decision;
  }

  private boolean isNote(Memory next) {
    return SemiSyncQuorum.cleared(next).facts().equals(SemiSyncQuorum.cleared(model.memory).facts())
        && next.intent().equals(model.memory.intent())
        && next.source().equals(model.memory.source());
  }

  void decides(String kind, String node) {
    assertThat(next())
        .isInstanceOfSatisfying(
            Decision.Perform.class,
            perform -> {
              assertThat(perform.step().kind()).isEqualTo(kind);
              assertThat(perform.step().node()).isEqualTo(node);
            });
  }

  void waitsFor(String predicate) {
    assertThat(next())
        .isInstanceOfSatisfying(
            WaitFor.class, wait -> assertThat(wait.predicate()).contains(predicate));
  }
}
