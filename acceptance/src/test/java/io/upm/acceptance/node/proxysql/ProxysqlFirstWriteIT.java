package io.upm.acceptance.node.proxysql;

import io.upm.acceptance.node.support.FirstWrite;
import org.junit.jupiter.api.Tag;

/** The first write to a new database of this engine. */
@Tag("side-by-side")
@Tag("proxysql")
@Tag("mysql")
@NeedsProxysql
class ProxysqlFirstWriteIT extends FirstWrite {
  ProxysqlFirstWriteIT() {
    super("proxysql", sql("[app]>"));
  }
}
