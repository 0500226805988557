package io.upm.plugin.mysql.config;

import static io.upm.plugin.mysql.MysqlInstances.anInstance;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.MysqlInstances;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MysqlConfigTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden");

  private final MysqlConfig config = new MysqlConfig();

  static Stream<Arguments> situations() {
    return Stream.of(
        Arguments.of(
            "8.0.26-standalone-512Mi",
            anInstance().version("8.0.26").mode("standalone").memoryMiB(512).cores(1),
            Map.of()),
        Arguments.of(
            "8.0.33-semi-sync-1Gi",
            anInstance().version("8.0.33").memoryMiB(1024).cores(1),
            Map.of()),
        Arguments.of(
            "8.0.33-group-2Gi",
            anInstance().version("8.0.33").mode("group_replication").memoryMiB(2048),
            Map.of()),
        Arguments.of("8.4.5-async-4Gi", anInstance().mode("rpl_async").ordinal(2), Map.of()),
        Arguments.of(
            "9.7.4-semi-sync-512Mi",
            anInstance().version("9.7.4").memoryMiB(512).cores(1),
            Map.of()),
        Arguments.of(
            "9.7.4-semi-sync-64Gi-parameters",
            anInstance().version("9.7.4").memoryMiB(64 << 10).cores(16),
            Map.of(
                "max_connections", "4000",
                "sql_mode", "STRICT_ALL_TABLES,ANSI_QUOTES",
                "rpl_semi_sync_source_timeout", "10000",
                "init_connect", "SET @a = 'x # \"y\" \\'")));
  }

  /** With -Dupm.golden.update=true the files are written instead. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("situations")
  void rendersWhatIsCheckedIn(String name, MysqlInstances instance, Map<String, String> parameters)
      throws IOException {
    var input = new ConfigInput(instance.build(), parameters);
    assertThat(config.check(input)).isEmpty();
    Path golden = GOLDEN.resolve(name + ".cnf");

    String rendered = config.render(input).getFirst().content();

    if (Boolean.getBoolean("upm.golden.update")) {
      Files.writeString(golden, rendered);
    }
    assertThat(rendered).isEqualTo(Files.readString(golden));
  }

  @Test
  void saysHowMuchMemoryIsNeeded() {
    assertThat(problems(anInstance().memoryMiB(256), Map.of()))
        .containsExactly(
            "spec.resources.limits.memory: \"256Mi\" is not allowed: at least 512 MiB");
  }

  @Test
  void refusesABufferPoolThatDoesNotFit() {
    assertThat(problems(anInstance(), Map.of("innodb_buffer_pool_size", "4G")))
        .singleElement()
        .asString()
        .startsWith("spec.parameters.innodb_buffer_pool_size: \"4G\" is not allowed: at most ")
        .endsWith(" MiB with a memory limit of 4096 MiB");
    assertThat(problems(anInstance(), Map.of("innodb_buffer_pool_size", "2G"))).isEmpty();
  }

  @Test
  void refusesConnectionsThatDoNotFit() {
    assertThat(problems(anInstance().memoryMiB(1024), Map.of("max_connections", "5000")))
        .singleElement()
        .asString()
        .startsWith("spec.parameters.max_connections: \"5000\" is not allowed: at most ");
  }

  @Test
  void theMostConnectionsThatItNamesDoFit() {
    String refusal =
        problems(anInstance().memoryMiB(1024), Map.of("max_connections", "5000")).getFirst();
    String most = refusal.replaceFirst(".*at most (\\d+) with.*", "$1");

    assertThat(problems(anInstance().memoryMiB(1024), Map.of("max_connections", most))).isEmpty();
    assertThat(
            problems(
                anInstance().memoryMiB(1024),
                Map.of("max_connections", String.valueOf(Integer.parseInt(most) + 20))))
        .isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"SYSTEM", "system", "+01:30", "-13:59", "+14:00", "Europe/Berlin", "asia/tokyo"})
  void takesTimeZonesByOffsetAndName(String zone) {
    assertThat(problems(anInstance(), Map.of("default_time_zone", zone))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"+14:01", "-14:00", "+1", "Europe/Berln", "x'; SHUTDOWN; --"})
  void refusesTimeZonesThatAreNone(String zone) {
    assertThat(problems(anInstance(), Map.of("default_time_zone", zone)))
        .containsExactly(
            ("spec.parameters.default_time_zone: \"%s\" is not allowed: SYSTEM, an offset from"
                    + " -13:59 to +14:00, or a name such as Europe/Berlin")
                .formatted(zone));
  }

  /** The server applies this default at startup, but not at runtime. */
  @Test
  void givesBackgroundWritesTwiceWhatIsUsualAtMost() {
    assertThat(rendered("8.0.33", Map.of())).contains("\ninnodb_io_capacity_max = 2000\n");
    assertThat(rendered("8.0.33", Map.of("innodb_io_capacity", "5000")))
        .contains("\ninnodb_io_capacity_max = 10000\n");
    assertThat(rendered("9.7.4", Map.of())).contains("\ninnodb_io_capacity_max = 20000\n");
    assertThat(rendered("9.7.4", Map.of("innodb_io_capacity_max", "700")))
        .containsOnlyOnce("innodb_io_capacity_max")
        .contains("\ninnodb_io_capacity_max = 700\n");
  }

  private String rendered(String version, Map<String, String> parameters) {
    var input = new ConfigInput(anInstance().version(version).build(), parameters);
    return config.render(input).getFirst().content();
  }

  @Test
  void refusesATypoOfAListedName() {
    assertThat(problems(anInstance(), Map.of("max_conections", "70")))
        .singleElement()
        .asString()
        .contains("write max_connections");
  }

  @Test
  void refusesASocketPathThatNoSocketCanHave() {
    assertThat(problems(anInstance().root(Path.of("/" + "x".repeat(100))), Map.of()))
        .singleElement()
        .asString()
        .contains("a path of at most 107 bytes");
  }

  private List<String> problems(MysqlInstances instance, Map<String, String> parameters) {
    return config.check(new ConfigInput(instance.build(), parameters)).stream()
        .map(Problem::sentence)
        .toList();
  }
}
