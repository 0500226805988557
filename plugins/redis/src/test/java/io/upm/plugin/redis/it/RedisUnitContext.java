package io.upm.plugin.redis.it;

import io.upm.testkit.engine.BenchContext;

/** The context that an agent passes to an action on a unit. */
class RedisUnitContext extends BenchContext {
  RedisUnitContext(RedisUnit unit) {
    super(unit.instance(), unit.passwords(), unit.box());
  }
}
