package io.upm.plugin.mysql.it;

import io.upm.testkit.engine.BenchContext;

/** The context that an agent passes to an action on a unit. */
class MysqlUnitContext extends BenchContext {
  MysqlUnitContext(MysqlUnit unit) {
    super(unit.instance(), unit.passwords(), unit.processes());
  }
}
