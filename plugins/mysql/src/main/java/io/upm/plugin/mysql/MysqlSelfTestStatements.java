package io.upm.plugin.mysql;

import io.upm.spi.engine.SelfTestProfile;

/** The statements of {@code upm selftest}. Each row is a transaction. */
final class MysqlSelfTestStatements {
  private MysqlSelfTestStatements() {}

  static SelfTestProfile profile() {
    return SelfTestProfile.of(
            "CREATE DATABASE selftest; CREATE TABLE selftest.entries (id VARCHAR(32) PRIMARY KEY);",
            SelfTestProfile.Write.of("{rows}", "INSERT INTO selftest.entries VALUES ('{row}');"),
            "SELECT id FROM selftest.entries;")
        .withClock("SELECT UNIX_TIMESTAMP(NOW(6));");
  }
}
