package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.TableRecoveryScenario;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("mysql")
class MysqlRecoverCommandIT extends TableRecoveryScenario {
  MysqlRecoverCommandIT() {
    super("mysql");
  }

  @Override
  protected List<AwkwardTable> awkwardTables() {
    return List.of(
        new AwkwardTable("odd `name`. 表?", "`odd ``name``. 表?`"),
        new AwkwardTable("awkward.history", "history"),
        new AwkwardTable("keyless", "keyless"));
  }
}
