package io.upm.plugin.mysql.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.MysqlInstances;
import io.upm.plugin.mysql.MysqlPlugin;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.instance.Instance;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** UPM's own parameters, and the options that the catalog doesn't list. */
class UpmParametersTest {
  private final MysqlPlugin plugin = new MysqlPlugin();
  private final Instance instance = MysqlInstances.anInstance().build();

  @ParameterizedTest
  @CsvSource({
    "server_id, 7, UPM sets it",
    "Skip-Grant-Tables, 1, UPM sets it",
    "loose_port, 1, UPM sets it",
    "innodb_undo_directory, /tmp, UPM sets it",
    "replicate_do_db, shop, unsafe",
    "loose_lc_time_names, de_DE, write lc_time_names",
    "group_replication_communication_stack, TCP, XCOM",
    "tls_version, TLSv1, TLSv1.3",
    "superuser_networks, 10.0.0.256, IPv4 networks",
    "superuser_networks, fc00::/7, IPv4 networks",
    "superuser_networks, '', IPv4 networks"
  })
  void refusesWithAdvice(String name, String value, String advice) {
    assertThat(problems(Map.of(name, value))).singleElement().asString().contains(name, advice);
  }

  @Test
  void readsNetworksAsPeopleTypeThem() {
    assertThat(UpmParameters.parseNetworks(" 10.1.2.3/16,192.168.0.7  10.1.0.0/16 ").orElseThrow())
        .map(AllowedNetwork::host)
        .containsExactly("10.1.0.0/16", "192.168.0.7");
    assertThat(UpmParameters.parseNetworks("None")).hasValue(List.of());
  }

  @Test
  void aScriptHasItsOwnFileAndNoLineInTheOptionFile() {
    Map<String, String> values = Map.of("init_sql", "CREATE DATABASE a;\nCREATE DATABASE b;");

    assertThat(problems(values)).isEmpty();
    List<ConfigFile> files = plugin.config().render(new ConfigInput(instance, values));
    assertThat(files.getFirst())
        .isEqualTo(plugin.config().render(new ConfigInput(instance, Map.of())).getFirst());
    assertThat(files).map(ConfigFile::content).contains("CREATE DATABASE a;\nCREATE DATABASE b;\n");
  }

  private List<Problem> problems(Map<String, String> values) {
    List<Problem> ofNames =
        plugin
            .parameters(instance.version())
            .check(values, name -> plugin.insteadOfParameter(name, instance.version()));
    return ofNames.isEmpty() ? plugin.config().check(new ConfigInput(instance, values)) : ofNames;
  }
}
