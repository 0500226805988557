package io.upm.acceptance.node.pgbouncer;

import io.upm.acceptance.node.support.FirstWrite;
import org.junit.jupiter.api.Tag;

/** The first write to a new database of this engine. */
@Tag("side-by-side")
@Tag("pgbouncer")
@Tag("postgresql")
class PgbouncerFirstWriteIT extends FirstWrite {
  PgbouncerFirstWriteIT() {
    super("pgbouncer", sql("app=>"));
  }
}
