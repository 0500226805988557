package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.config.MysqlRevisedDefaults;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the content and the rotation of a real server's log files. */
@ParameterizedClass(name = "{0}")
@MethodSource("units")
final class MysqlLogsIT {
  private final MysqlUnit unit;
  private final Path slow;
  private final Path general;

  MysqlLogsIT(MysqlUnit unit) {
    this.unit = unit;
    List<Path> logs = unit.lifecycle().logs(unit.instance());
    this.slow = logs.get(0);
    this.general = logs.get(1);
  }

  static Stream<MysqlUnit> units() {
    var parameters = new HashMap<String, String>();
    MysqlRevisedDefaults.ALL.forEach(one -> parameters.putAll(one.parameters()));
    parameters.putAll(Map.of("long_query_time", "0", "general_log", "ON"));
    return new LocalImages("mysql")
        .newestUnlessLong().stream()
            .map(image ->
                MysqlUnit.running(
                    MysqlUnit.Plan.of(image, "standalone", 0).withParameters(parameters)));
  }

  @Test
  void slowStatementStandsThereWithItsText() throws IOException {
    unit.run("SELECT 'a text to find', SLEEP(0.01)");

    assertThat(slow).content().contains("SELECT 'a text to find', SLEEP(0.01)", "# Query_time: ");
  }

  /** The server removes the passwords from account management statements before it logs them. */
  @Test
  void passwordsOfAccountsDoNotStandThere() throws IOException {
    unit.run("CREATE USER marked IDENTIFIED BY 'marked-one'");
    unit.run("ALTER USER marked IDENTIFIED BY 'marked-two'");
    unit.run("SET PASSWORD FOR marked = 'marked-three'");
    unit.run("CHANGE REPLICATION SOURCE TO SOURCE_PASSWORD = 'marked-four'");
    unit.run("RESET REPLICA ALL");
    for (String failing :
        List.of(
            "CLONE INSTANCE FROM marked@localhost:3306 IDENTIFIED BY 'marked-five'",
            "START REPLICA USER = 'marked' PASSWORD = 'marked-six'",
            "START GROUP_REPLICATION USER = 'marked', PASSWORD = 'marked-seven'")) {
      assertThatThrownBy(() -> unit.run(failing)).hasStackTraceContaining("SQL");
    }
    assertThat(slow).content().contains("CLONE INSTANCE").doesNotContain("SET @statement");
    unit.run("DROP USER marked");

    for (Path log : List.of(slow, general)) {
      assertThat(Files.readString(log)).contains("DROP USER marked").doesNotContain("marked-");
    }
  }

  @Test
  void serverReopensRotatedFiles() throws IOException {
    unit.run("SELECT 'before'");
    assertThat(unit.lifecycle().rotatesLogs()).isTrue();
    Path formerSlow = Files.move(slow, slow.resolveSibling("slow.log.1"));
    Path formerGeneral = Files.move(general, general.resolveSibling("general.log.1"));
    unit.run("SELECT 'between'");

    unit.lifecycle().reopenLogs(unit.instance());

    unit.run("SELECT 'after'");
    assertThat(formerSlow).content().contains("'before'", "'between'").doesNotContain("'after'");
    assertThat(slow).content().contains("'after'").doesNotContain("'between'");
    assertThat(formerGeneral).content().contains("'between'").doesNotContain("'after'");
    assertThat(general).content().contains("'after'").doesNotContain("'between'");
  }

  @Test
  void revisedDefaultsLetAnOwnerCreateAFunction() throws SQLException {
    unit.run("CREATE DATABASE app");
    unit.run("CREATE USER app IDENTIFIED BY 'of the owner'");
    unit.run("GRANT ALL ON app.* TO app");
    try (MysqlSession session = unit.session("app", "of the owner")) {
      session.run("CREATE FUNCTION app.answer() RETURNS INT RETURN 42");
      assertThat(session.value("SELECT app.answer()")).isEqualTo("42");
    }
  }
}
