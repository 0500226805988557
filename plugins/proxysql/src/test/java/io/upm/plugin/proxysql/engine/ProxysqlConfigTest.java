package io.upm.plugin.proxysql.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.Password;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxysqlConfigTest {
  @TempDir Path root;

  private final ProxysqlConfig config = new ProxysqlConfig();

  private ConfigInput input(String name, String value) {
    return new ConfigInput(
        new Instance(
            new Instance.Identity("shop", "proxy", "proxy-0", 0, "proxy-0"),
            EngineVersion.parse("3.0.2"),
            "",
            Limits.NONE,
            new Layout(root, root, root, Map.of()),
            Map.of(),
            Map.of(),
            List.of()),
        Map.of(name, value));
  }

  @ParameterizedTest
  @CsvSource({
    "MYSQL_MULTIPLEXING, ' off', mysql-multiplexing = false",
    "mysql-multiplexing, false, mysql-auto_increment_delay_multiplex = 1000000",
    "mysql-max_allowed_packet, 1 MiB, mysql-max_allowed_packet = 1048576",
    "mysql-from_the_future, x, mysql-from_the_future = x"
  })
  void writesValuesAsProxysqlShowsThem(String name, String value, String line) {
    assertThat(config.check(input(name, value))).isEmpty();
    assertThat(config.render(input(name, value)).getFirst().content().lines())
        .contains(line, "mysql-query_retries_on_failure = 0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "admin-admin_credentials",
        "mysql-monitor_password",
        "mysql-interfaces",
        "admin-read_only",
        "mysql-a = b"
      })
  void refusesWhatUpmOwns(String name) {
    assertThat(config.check(input(name, "1"))).singleElement().asString().contains(name);
  }

  @Test
  void warnsThatRetriesCanDoubleAWrite() {
    assertThat(config.warnings(input("mysql-query_retries_on_failure", "1"), 0))
        .singleElement()
        .asString()
        .contains("twice");
  }

  @ParameterizedTest
  @ValueSource(strings = {"*abc", "a;b:c", "a\"b", "pä ss"})
  void startsWithAHashOfAnAwkwardPasswordAndNoDefaultLogin(String password) throws IOException {
    var files = new ProxysqlFiles(input("", "").instance());
    files.create();
    Path file = files.writeStartConfiguration(_ -> Optional.of(Password.of(password)));

    assertThat(Files.readString(file))
        .doesNotContain(password)
        .containsPattern(";proxysql:\\*[0-9A-F]{40};")
        .contains("stats_credentials = \"upm-stats:");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void refusesATlsFileThatIsMissing() {
    assertThatThrownBy(() ->
            new ProxysqlVariables(new LocalAdmin())
                .setAllOrNone(input("", "").instance(), Map.of("mysql-ssl_p2s_ca", "/missing.crt")))
        .hasMessageContaining("a file in the Pod");
  }
}
