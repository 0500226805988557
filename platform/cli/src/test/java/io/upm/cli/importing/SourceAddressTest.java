package io.upm.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.cli.support.CliException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceAddressTest {
  @Test
  void readsAddressesAndUrls() {
    assertThat(SourceAddress.parse(" admin@db.example.com/shop "))
        .isEqualTo(new SourceAddress("", "admin", "db.example.com", "", "shop"));
    assertThat(SourceAddress.parse("postgresql://me@corp@[::1]:5433/a%20b+c"))
        .isEqualTo(new SourceAddress("postgresql", "me@corp", "::1", "5433", "a b+c"));
    assertThat(SourceAddress.parse("jdbc:mysql://root@db:3306"))
        .isEqualTo(new SourceAddress("jdbc:mysql", "root", "db", "3306", ""));
    assertThat(SourceAddress.parse("rediss://cache.shop.svc:6380/0"))
        .isEqualTo(new SourceAddress("rediss", "", "cache.shop.svc", "6380", "0"));
    assertThat(SourceAddress.parse("cache:6379"))
        .isEqualTo(new SourceAddress("", "", "cache", "6379", ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mysql://a:hunter2@db/x",
        "a:hunter2@db",
        "redis://:hunter2@db:6379",
        "a:hun/ter2@hunter2@db",
        "a@db/x?password=hunter2",
        "host=db password=hunter2"
      })
  void refusesAPasswordWithoutRepeatingIt(String address) {
    assertThatThrownBy(() -> SourceAddress.parse(address))
        .hasMessageContaining("--password-stdin")
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "db:port/shop, USER@HOST",
    "backups/dump.rdb, --file",
    "a@db:70000/x, 65535",
    "a@db/x?sslmode=require, --tls",
    "a@db/100%, %25"
  })
  void saysWhatIsAllowed(String address, String hint) {
    assertThatThrownBy(() -> SourceAddress.parse(address))
        .isInstanceOf(CliException.class)
        .hasMessageContaining(hint);
  }
}
