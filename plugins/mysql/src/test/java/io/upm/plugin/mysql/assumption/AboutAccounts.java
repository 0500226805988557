package io.upm.plugin.mysql.assumption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.client.MysqlFailure;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Assumptions about accounts and passwords. */
interface AboutAccounts extends Asked {
  /** {@code MysqlLivePasswords} rotates passwords this way. Manual, 8.2.15. */
  @Test
  default void anAccountAcceptsTwoPasswordsUntilThePreviousOneIsDiscarded() throws SQLException {
    server().run("CREATE USER assumed IDENTIFIED BY 'one'");
    server().run("ALTER USER assumed IDENTIFIED BY 'two' RETAIN CURRENT PASSWORD");
    server().session("assumed", "one").close();
    server().session("assumed", "two").close();
    assertThat(
            server()
                .value(
                    "SELECT JSON_CONTAINS_PATH(user_attributes, 'one', '$.additional_password')"
                        + " FROM mysql.user WHERE user = 'assumed'"))
        .isEqualTo("1");

    server().run("ALTER USER assumed DISCARD OLD PASSWORD");
    assertThatThrownBy(() -> server().session("assumed", "one"))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(MysqlFailure.isAccessDenied(e)).isTrue());
  }
}
