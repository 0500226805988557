package io.upm.plugin.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MysqlConnectionTest {
  @Test
  void anOwnerGetsATestDatabaseIfItsNameFits() {
    String longName = "x".repeat(60);

    assertThat(MysqlConnection.ownership("shop").grants()).containsOnlyKeys("shop", "test_shop");
    assertThat(MysqlConnection.ownership(longName).grants()).containsOnlyKeys(longName);
  }
}
