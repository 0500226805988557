package io.upm.acceptance.node.redis;

import io.upm.acceptance.node.support.FirstWrite;
import org.junit.jupiter.api.Tag;

/** The first write to a new database of this engine. */
@Tag("side-by-side")
@Tag("redis")
class RedisFirstWriteIT extends FirstWrite {
  RedisFirstWriteIT() {
    super(
        "redis",
        new Statements(
            "SET note " + VALUE,
            "EVAL \"return {ok=redis.call('GET', KEYS[1])}\" 1 note",
            "LPUSH note a\nPING",
            "> "));
  }
}
