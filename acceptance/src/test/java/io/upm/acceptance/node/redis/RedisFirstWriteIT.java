package io.upm.acceptance.node.redis;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FirstWrite;
import io.upm.acceptance.node.support.Tool;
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
    // A user's own Secret has neither UPM's label nor an owner.
    upm.runKubectl(
            "patch",
            "secret",
            SET + "-secret",
            "--type=merge",
            "--patch={\"metadata\": {\"labels\": null, \"ownerReferences\": null}}")
        .expect(0);

    upm.runInProcess("delete", SET, "--delete-volumes", "--yes").expect(0);

    upm.runKubectl("get", "secret", SET + "-secret").expect(0);
  }
}
