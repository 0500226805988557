package io.upm.plugin.mysql.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AccountMethodTest {
  @Test
  void adviceThatIsPastedAsItIsSetsNoPassword() {
    var method = new AccountMethod("'report'@'%'", AccountMethod.NATIVE_PASSWORD, 1);

    assertThat(method.describeLockout())
        .contains("ALTER USER 'report'@'%' IDENTIFIED WITH caching_sha2_password BY")
        .doesNotContain("BY '");
  }
}
