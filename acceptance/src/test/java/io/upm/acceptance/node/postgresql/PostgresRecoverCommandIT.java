package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.TableRecoveryScenario;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("postgresql")
class PostgresRecoverCommandIT extends TableRecoveryScenario {
  PostgresRecoverCommandIT() {
    super("postgresql");
  }

  @Override
  protected List<AwkwardTable> awkwardTables() {
    return List.of(
        new AwkwardTable("all \"types\"?", "\"Odd schema\".\"all \"\"types\"\"?\""),
        new AwkwardTable("Odd schema.heir", "\"Odd schema\".heir"),
        new AwkwardTable("late", "\"Odd schema\".late"));
  }
}
