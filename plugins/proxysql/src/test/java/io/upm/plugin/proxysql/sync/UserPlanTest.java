package io.upm.plugin.proxysql.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.client.StoredPassword;
import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.spi.Password;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserPlanTest {
  private static final String CLEAR = "it's  secret";
  private static final String HASH =
      AdminSql.hex(StoredPassword.nativeHash(CLEAR.getBytes(StandardCharsets.UTF_8)));

  private static List<String> statements(
      String name, Map<String, UserTable.User> rows, String declared) {
    var account =
        new MysqlAccount(
            name,
            "mysql_native_password",
            Password.of(HASH),
            Password.of("0A0B"),
            /* requiresTls= */ false);
    return new UserPlan(
            ServerPlanTest.SPEC,
            List.of(account),
            new UserTable(
                rows, Map.of(), Set.of("admin"), /* saved= */ true, "", /* requiresTls= */ false))
        .statements(Map.of(name, List.of(Password.of(declared)))).stream()
            .filter(sql -> sql.contains("mysql_users"))
            .toList();
  }

  private static UserTable.User row(int hostgroup, String comment) {
    return new UserTable.User(Password.of(""), hostgroup, comment, /* hasOldPassword= */ false);
  }

  @Test
  void usesADeclaredPasswordOnlyIfMysqlHasIt() {
    assertThat(statements("app", Map.of(), CLEAR).getLast())
        .contains(AdminSql.hex(CLEAR), "'additional_password', '0A0B'");
    assertThat(statements("app", Map.of(), "another").getLast())
        .contains(HASH)
        .doesNotContain(AdminSql.hex("another"));
  }

  @Test
  void aNameStaysText() {
    assertThat(statements("x'; DROP", Map.of(), ""))
        .hasSize(2)
        .noneMatch(sql -> sql.contains("DROP"));
  }

  @Test
  void removesOnlyItsOwnUsers() {
    assertThat(
            statements(
                "app",
                Map.of("app", row(0, "mine"), "manual", row(0, ""), "gone", row(0, "upm:0:1")),
                ""))
        .containsExactly("DELETE FROM mysql_users WHERE username = 'gone'");
  }

  @Test
  void doesNotShadowAnAdministrator() {
    assertThat(statements("admin", Map.of(), "")).isEmpty();
  }

  @Test
  void keepsOnlyAHostgroupThatTheUserChose() {
    assertThat(statements("app", Map.of("app", row(7, "upm:0:1")), ""))
        .singleElement()
        .asString()
        .contains("default_hostgroup = 7");
    assertThat(statements("app", Map.of("app", row(7, "upm:7:1")), ""))
        .singleElement()
        .asString()
        .contains("default_hostgroup = 0");
  }

  @ParameterizedTest
  @CsvSource({
    "%, app, %, true",
    "%, app, 10.%, false",
    "%, root, %, false",
    ".*, app, 10.%, true",
    ".*, app, localhost, false"
  })
  void filtersByExactHostAndExcludesByName(
      String pattern, String user, String host, boolean included) {
    assertThat(new ProxysqlSyncSpec.UserFilter(List.of(" root"), pattern).includes(user, host))
        .isEqualTo(included);
  }
}
