package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.DocumentedCalls;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("quick")
@Tag("postgresql")
class PostgresDocumentedCallsIT extends DocumentedCalls {
  PostgresDocumentedCallsIT() {
    super("postgresql");
  }
}
