package io.upm.acceptance.node.redis;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FirstWrite;
import io.upm.acceptance.node.support.Tool;
import io.upm.api.Names;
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

  @Override
  public void afterFirstWrite(Cluster cluster, Tool upm) {
    // Without this label, the Secret counts as the user's own.
    upm.runKubectl("label", "secret", SET + "-secret", Names.LABEL_GENERATED + "-").expect(0);

    upm.runInProcess("delete", SET, "--delete-volumes", "--yes").expect(0);

    upm.runKubectl("get", "secret", SET + "-secret").expect(0);
  }
}
