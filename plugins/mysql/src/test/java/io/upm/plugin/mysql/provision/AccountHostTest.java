package io.upm.plugin.mysql.provision;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountHostTest {
  @ParameterizedTest
  @CsvSource({
    "%, 10.1.2.3, true",
    "%, localhost, true",
    "10.%, 10.1.2.3, true",
    "10.%, 110.1.2.3, false",
    "10.%, localhost, false",
    "10.1.2._, 10.1.2.3, true",
    "10.1.2._, 10.1.2.34, false",
    "10.%.3, 10.1.2.3, true",
    "10.1.2.3, 10.1.2.34, false",
    "localhost, 127.0.0.1, false",
    "10.1.0.0/255.255.0.0, 10.1.2.3, true",
    "10.1.0.0/255.255.0.0, 10.2.2.3, false",
    "10.1.0.0/17, 10.1.127.3, true",
    "10.1.0.0/17, 10.1.128.3, false",
    "10.1.0.0/16, fd00::1, false",
    "10.1.0.0/, 10.1.2.3, false",
    "fd00:%, fd00::1, true"
  })
  void admitsTheClientsThatTheServerDoes(String host, String client, boolean admitted) {
    assertThat(new AccountHost(host).admits(client)).isEqualTo(admitted);
  }
}
