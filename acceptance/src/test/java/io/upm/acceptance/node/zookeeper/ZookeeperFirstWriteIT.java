package io.upm.acceptance.node.zookeeper;

import io.upm.acceptance.node.support.FirstWrite;
import org.junit.jupiter.api.Tag;

/** The first write to a new database of this engine. */
@Tag("side-by-side")
@Tag("zookeeper")
class ZookeeperFirstWriteIT extends FirstWrite {
  ZookeeperFirstWriteIT() {
    super(
        "zookeeper",
        new Statements("create /note " + VALUE, "get /note", "get /missing", "JLine support"));
  }
}
