package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.RehearsalScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("mysql")
@Tag("mysql-8.0")
class MysqlUpgradeRehearsalIT extends RehearsalScenario {
  MysqlUpgradeRehearsalIT() {
    super(
        new Case(
            "mysql",
            "8.0.33",
            "8.4.2",
            "CREATE USER legacy IDENTIFIED WITH mysql_native_password BY 'an-Old-passw0rd'",
            "legacy",
            "DROP USER legacy"));
  }
}
