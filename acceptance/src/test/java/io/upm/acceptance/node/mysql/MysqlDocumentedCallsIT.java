package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.DocumentedCalls;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("quick")
@Tag("mysql")
class MysqlDocumentedCallsIT extends DocumentedCalls {
  MysqlDocumentedCallsIT() {
    super("mysql");
  }
}
