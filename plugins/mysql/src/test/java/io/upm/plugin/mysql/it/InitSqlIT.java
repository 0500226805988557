package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.testkit.engine.LocalImages;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The parameter {@code init_sql}, on real servers. */
@ParameterizedClass(name = "{0}")
@MethodSource("images")
record InitSqlIT(String image) {
  private static final String SCRIPT =
      """
      CREATE DATABASE shop;
      USE shop;
      CREATE TABLE notes (id SERIAL PRIMARY KEY, note TEXT);
      DELIMITER //
      CREATE PROCEDURE add_note(note TEXT) BEGIN INSERT INTO notes VALUES (NULL, note); END//
      DELIMITER ;
      CALL add_note('grüezi; # 漢');
      CREATE VIEW all_notes AS SELECT GROUP_CONCAT(note) AS note FROM notes;
      CREATE USER app IDENTIFIED BY 'app secret'
      """;
  private static final String NOTES = "SELECT note FROM shop.all_notes";

  static List<String> images() {
    return new LocalImages("mysql").all();
  }

  @Test
  void aFailedScriptLeavesNoDataAndTheCorrectedOneRunsOnce() throws SQLException {
    try (MysqlUnit unit = MysqlUnit.make(plan(MysqlEngine.STANDALONE, 0, SCRIPT + ";\nSELEC 1;"))) {
      assertThatThrownBy(unit::begin)
          .isInstanceOf(PluginException.class)
          .hasMessageContainingAll("spec.parameters.init_sql failed", "at line 11", "SELEC 1");
      assertThat(unit.lifecycle().isInitialized(unit.instance())).isFalse();

      unit.render(Map.of("init_sql", SCRIPT), unit.instance().layout().config());
      unit.lifecycle().initialize(unit.instance());
      unit.lifecycle().initialize(unit.instance());
      unit.start();

      assertThat(unit.value(NOTES)).isEqualTo("grüezi; # 漢");
      assertThat(
              unit.value(
                  "SELECT sql_mode FROM information_schema.routines WHERE routine_name = 'add_note'"))
          .isEqualTo(unit.value("SELECT @@GLOBAL.sql_mode"));
      assertThat(unit.rows("SELECT user FROM mysql.user WHERE authentication_string = ''"))
          .isEmpty();
      unit.session("app", "app secret").close();
    }
  }

  @Test
  void takesAPasswordFromTheSecret() throws SQLException {
    String script = "CREATE USER app IDENTIFIED BY '${secret:app}';";
    String password = "it's \"a\\b\", $1";
    try (MysqlUnit unit =
        MysqlUnit.make(plan(MysqlEngine.STANDALONE, 0, script.replace("BY", "B")))) {
      assertThatThrownBy(unit::begin).hasMessageContaining("init_sql refers to the key app");
      unit.passwords().put("app", password);
      assertThatThrownBy(() -> unit.lifecycle().initialize(unit.instance()))
          .hasMessageContaining("at line 1")
          .hasMessageNotContaining("a\\");

      unit.render(Map.of("init_sql", script), unit.instance().layout().config());
      unit.lifecycle().initialize(unit.instance());
      unit.start();

      unit.session("app", password).close();
    }
  }

  @Test
  void aReplicaIsClonedFromTheUnitThatRanIt() {
    try (MysqlUnit first = MysqlUnit.running(plan(MysqlEngine.SEMI_SYNC, 0, SCRIPT));
        MysqlUnit second = MysqlUnit.running(plan(MysqlEngine.SEMI_SYNC, 1, SCRIPT))) {
      assertThat(second.rows("SHOW DATABASES LIKE 'shop'")).isEmpty();
      List<MysqlUnit> units = List.of(first, second);
      var loop = new MysqlLoop(MysqlLoop.spec(MysqlEngine.SEMI_SYNC, units), "repl secret");
      loop.use(new MysqlAgents(units));

      loop.until(
          decision -> decision instanceof Decision.Call call && call.action().equals("clone"));
      assertThat(first.value("SELECT @@GLOBAL.super_read_only"))
          .as("a pending commit would block the clone")
          .isEqualTo("1");
      loop.settle();

      assertThat(second.value(NOTES)).isEqualTo("grüezi; # 漢");
      first.run("CALL shop.add_note('acknowledged')");
      assertThat(first.rows("SHOW STATUS LIKE 'Rpl_semi_sync_source_yes_tx'").getFirst())
          .containsEntry("value", "1");
    }
  }

  private MysqlUnit.Plan plan(String mode, int ordinal, String script) {
    return MysqlUnit.Plan.of(image, mode, ordinal).withParameters(Map.of("init_sql", script));
  }
}
