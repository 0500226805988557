package io.upm.plugin.mysql.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SourceGrantsTest {
  private final SourceGrants grants =
      new SourceGrants(
          List.of(
              "GRANT SELECT, REPLICATION SLAVE ON *.* TO `a`@`%`",
              "GRANT BACKUP_ADMIN,SHOW_ROUTINE ON *.* TO `a`@`%` WITH GRANT OPTION",
              "GRANT ALL PRIVILEGES ON `my\\_%`.* TO `a`@`%`",
              "GRANT ALTER ROUTINE ON `shop`.* TO `a`@`%`",
              "GRANT ALTER ON `shop`.`orders` TO `a`@`%`",
              "REVOKE SELECT ON `secret`.* FROM `a`@`%`"));

  @Test
  void findsGlobalPrivileges() {
    assertThat(List.of("REPLICATION SLAVE", "SHOW_ROUTINE")).allMatch(grants::hasGlobal);
    assertThat(grants.hasGlobal("REPLICATION CLIENT")).isFalse();
  }

  @Test
  void countsOnlyGrantsOnAWholeDatabase() {
    assertThat(grants.has("SELECT", "shop")).isTrue();
    assertThat(grants.has("ALTER", "my_shop")).isTrue();
    assertThat(grants.has("ALTER", "myxshop")).isFalse();
    assertThat(grants.has("ALTER", "shop")).isFalse();
    assertThat(grants.has("SELECT", "secret")).isFalse();
  }
}
