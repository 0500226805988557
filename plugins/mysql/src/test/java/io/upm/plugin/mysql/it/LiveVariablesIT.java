package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.upm.plugin.mysql.MysqlPlugin;
import io.upm.plugin.mysql.account.LoginWatch;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.LiveParameters;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies rendered configurations to a real, running server. */
@ParameterizedClass(name = "{0}")
@MethodSource("units")
final class LiveVariablesIT {
  private final MysqlUnit unit;
  private final LiveParameters live;

  @TempDir private Path folder;
  private Path former;

  LiveVariablesIT(MysqlUnit unit) {
    this.unit = unit;
    this.live = unit.lifecycle().live().orElseThrow();
  }

  static Stream<MysqlUnit> units() {
    return new LocalImages("mysql")
        .all().stream()
            .map(image ->
                MysqlUnit.running(MysqlUnit.Plan.of(image, "rpl_semi_sync", 0).withMemory(2048)));
  }

  @BeforeEach
  void takeBack() throws IOException {
    former = rendered(Map.of());
    unit.run("RESET PERSIST");
    unit.stop();
    unit.start();
  }

  @Test
  void theServerHasWhatItWouldHaveAfterARestart() throws IOException {
    Path next =
        rendered(
            Map.of(
                "wait_timeout", "321",
                "sql_mode", "ANSI_QUOTES,STRICT_TRANS_TABLES",
                "long_query_time", "0.25",
                "max_allowed_packet", "32M",
                "transaction_isolation", "READ-COMMITTED",
                "optimizer_switch", "index_merge=off",
                "innodb_io_capacity", "5000",
                "innodb_io_capacity_max", "9000",
                "back_log", "77"));
    List<ParameterChange> changes = live.changes(unit.instance(), former, next);

    live.apply(unit.instance(), dynamic(changes));

    assertThat(changes.stream().filter(one -> one.impact() != Impact.DYNAMIC))
        .extracting(ParameterChange::name)
        .containsExactly("back_log");
    Map<String, String> changed = values(dynamic(changes));
    assertThat(changed).containsEntry("innodb_io_capacity", "5000").hasSize(8);
    assertThat(live.drift(unit.instance(), next)).isEmpty();

    put(next);
    unit.stop();
    unit.start();
    assertThat(values(dynamic(changes))).isEqualTo(changed);
    put(former);
  }

  @Test
  void whatIsLeftOutAgainIsTheDefault() throws IOException {
    Path next = rendered(Map.of("long_query_time", "0.5", "wait_timeout", "99"));
    List<ParameterChange> there = dynamic(live.changes(unit.instance(), former, next));
    List<ParameterChange> back = dynamic(live.changes(unit.instance(), next, former));
    Map<String, String> before = values(there);

    live.apply(unit.instance(), there);
    assertThat(values(there)).isNotEqualTo(before);
    live.apply(unit.instance(), back);
    live.apply(unit.instance(), back);

    assertThat(values(there)).isEqualTo(before);
    assertThat(live.drift(unit.instance(), former)).isEmpty();
  }

  @Test
  void ifTheServerRefusesOneAllHaveTheirPreviousValues() throws IOException {
    Path next = rendered(Map.of("max_connections", "123", "optimizer_switch", "no_such=on"));
    List<ParameterChange> changes = dynamic(live.changes(unit.instance(), former, next));
    Map<String, String> before = values(changes);

    assertThatThrownBy(() -> live.apply(unit.instance(), changes))
        .isInstanceOfSatisfying(
            PluginException.class,
            refused ->
                assertThat(refused.kind())
                    .as(refused.getMessage())
                    .isEqualTo(PluginException.Kind.USER))
        .hasMessageContaining("optimizer_switch could not be set to")
        .hasMessageEndingWith("all variables have their previous values");

    assertThat(values(changes)).isEqualTo(before);
    assertThat(live.drift(unit.instance(), former)).isEmpty();
  }

  @Test
  void parametersThatBreakLoginsAreRefusedOrCanBeReverted() throws IOException {
    // The probe opens the agent's persistent connections.
    unit.run("SET GLOBAL read_only = OFF");
    unit.probe();
    for (String limit : List.of("max_connections", "max_user_connections")) {
      List<ParameterChange> changes =
          dynamic(live.changes(unit.instance(), former, rendered(Map.of(limit, "1"))));
      assertThatThrownBy(() -> live.apply(unit.instance(), changes))
          .hasMessageStartingWith(limit + " could not be set to \"1\": UPM and replication need");
    }

    Path broken = rendered(Map.of("init_connect", "no such statement"));
    live.apply(unit.instance(), dynamic(live.changes(unit.instance(), former, broken)));
    unit.lifecycle().close();
    assertThat(unit.probe().reason()).isEmpty();
    live.apply(unit.instance(), dynamic(live.changes(unit.instance(), broken, former)));
    assertThat(unit.value("SELECT @@GLOBAL.init_connect")).isEmpty();
  }

  @Test
  void anAdministratorPasswordThatWasChangedByHandIsReported() throws SQLException {
    Instant[] now = {Instant.EPOCH};
    var watch =
        new LoginWatch(
            user -> Optional.ofNullable(unit.passwords().get(user)).map(Password::of),
            () -> now[0] = now[0].plusSeconds(60));
    try (MysqlSession session = unit.admin()) {
      session.run("SET GLOBAL read_only = OFF");
      session.run("ALTER USER root@'%' IDENTIFIED BY 'changed by hand'");
      try {
        assertThat(watch.advice(unit.instance())).as("it may be a rotation").isEmpty();
        assertThat(watch.advice(unit.instance()).orElseThrow())
            .startsWith("the server refuses the Secret's password for \"root\"");
      } finally {
        session.run("ALTER USER root@'%' IDENTIFIED BY ?", unit.passwords().get("root"));
      }
    }
    assertThat(watch.advice(unit.instance())).isEmpty();
  }

  /**
   * The collation changes with the character set. innodb_io_capacity_max changes with
   * innodb_io_capacity, as it does at startup.
   */
  @Test
  void whatTheServerChangesAlongIsNoDriftAndStaysAfterARestart() throws IOException {
    Path next =
        rendered(
            Map.of(
                "character_set_server", "latin1",
                "default_storage_engine", "MyISAM",
                "innodb_io_capacity", "25000",
                "default_time_zone", "Europe/Berlin"));
    List<ParameterChange> changes = dynamic(live.changes(unit.instance(), former, next));
    String all =
        "SELECT CONCAT_WS(' ', @@GLOBAL.collation_server, @@GLOBAL.default_storage_engine,"
            + " @@GLOBAL.innodb_io_capacity, @@GLOBAL.innodb_io_capacity_max, @@GLOBAL.time_zone)";
    String wanted = "latin1_swedish_ci MyISAM 25000 50000 Europe/Berlin";
    String before = unit.value(all);

    live.apply(unit.instance(), changes);

    assertThat(unit.value(all)).isEqualTo(wanted);
    assertThat(live.drift(unit.instance(), next)).isEmpty();
    put(next);
    unit.stop();
    unit.start();
    assertThat(unit.value(all)).isEqualTo(wanted);
    assertThat(live.drift(unit.instance(), next)).isEmpty();

    live.apply(unit.instance(), dynamic(live.changes(unit.instance(), next, former)));
    put(former);

    assertThat(unit.value(all)).isEqualTo(before);
    assertThat(live.drift(unit.instance(), former)).isEmpty();
  }

  /**
   * Resetting the collation to the server's default would also change the configured character set.
   */
  @Test
  void aCollationThatIsLeftOutAgainIsThatOfTheCharacterSet() throws IOException {
    Path german =
        rendered(Map.of("character_set_server", "latin1", "collation_server", "latin1_german1_ci"));
    Path plain = rendered(Map.of("character_set_server", "latin1"));
    live.apply(unit.instance(), dynamic(live.changes(unit.instance(), former, german)));
    put(german);

    live.apply(unit.instance(), dynamic(live.changes(unit.instance(), german, plain)));

    assertThat(unit.value("SELECT @@GLOBAL.collation_server")).isEqualTo("latin1_swedish_ci");
    assertThat(live.drift(unit.instance(), plain)).isEmpty();
    put(former);
  }

  /**
   * A replica refuses one of these changes while its applier runs. The other is possible only at
   * startup.
   */
  @Test
  void whatOnlyAStartGivesIsLeftToIt() throws IOException {
    Path next =
        rendered(Map.of("event_scheduler", "DISABLED", "replica_preserve_commit_order", "OFF"));

    assertThat(live.changes(unit.instance(), former, next))
        .extracting(ParameterChange::name, ParameterChange::impact)
        .containsExactly(
            tuple("event_scheduler", Impact.RESTART),
            tuple("replica_preserve_commit_order", Impact.RESTART));

    put(next);
    unit.stop();
    unit.start();
    Path off = rendered(Map.of("event_scheduler", "OFF"));
    live.apply(unit.instance(), dynamic(live.changes(unit.instance(), former, off)));
    assertThat(unit.value("SELECT @@GLOBAL.event_scheduler")).isEqualTo("DISABLED");
    put(former);
  }

  /** The server rounds the buffer pool size to a multiple of the chunk size. */
  @Test
  void whatTheServerRoundsIsNoDrift() throws IOException {
    Path next = rendered(Map.of("innodb_buffer_pool_size", "300001K"));
    List<ParameterChange> changes = dynamic(live.changes(unit.instance(), former, next));

    live.apply(unit.instance(), changes);

    assertThat(values(changes).get("innodb_buffer_pool_size"))
        .isNotEqualTo(String.valueOf(300_001L << 10));
    assertThat(live.drift(unit.instance(), next)).isEmpty();
  }

  @Test
  void whatSomebodySetIsDrift() {
    assertThat(live.drift(unit.instance(), former)).as("nobody did anything").isEmpty();

    unit.run("SET GLOBAL wait_timeout = 55");
    unit.run("SET PERSIST long_query_time = 3");

    assertThat(live.drift(unit.instance(), former))
        .satisfiesExactly(
            kept ->
                assertThat(kept)
                    .startsWith("long_query_time is set to \"3")
                    .endsWith("RESET PERSIST long_query_time"),
            set ->
                assertThat(set)
                    .startsWith("wait_timeout is \"55\" until the next start, set by root@")
                    .endsWith("instead of \"28800\""));

    unit.run("RESET PERSIST long_query_time");
    unit.run("SET GLOBAL long_query_time = DEFAULT");
    unit.run("SET GLOBAL wait_timeout = 28800");
    assertThat(live.drift(unit.instance(), former)).isEmpty();
  }

  private Map<String, String> values(List<ParameterChange> of) {
    return of.stream()
        .collect(
            Collectors.toMap(
                ParameterChange::name, one -> unit.value("SELECT @@GLOBAL." + one.name())));
  }

  private static List<ParameterChange> dynamic(List<ParameterChange> all) {
    return all.stream().filter(one -> one.impact() == Impact.DYNAMIC).toList();
  }

  private Path rendered(Map<String, String> parameters) throws IOException {
    Path directory = Files.createTempDirectory(folder, "config");
    for (ConfigFile file :
        new MysqlPlugin().config().render(new ConfigInput(unit.instance(), parameters))) {
      Files.writeString(directory.resolve(file.path()), file.content());
    }
    return directory;
  }

  private void put(Path configuration) throws IOException {
    Files.writeString(
        unit.instance().layout().config().resolve("my.cnf"),
        Files.readString(configuration.resolve("my.cnf")));
  }
}
