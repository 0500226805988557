package io.upm.acceptance.node.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.AwkwardScripts;
import io.upm.acceptance.node.support.BatchWriters;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.LongReport;
import io.upm.acceptance.node.support.MysqlLedger;
import io.upm.acceptance.node.support.SqlScenarios;
import io.upm.testkit.scenario.Applicability;
import io.upm.testkit.scenario.ScenarioSet;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Runs the scenario suite on MySQL with semi-synchronous replication. */
@Tag("side-by-side")
@Tag("scenarios")
@Tag("mysql")
class MysqlScenariosIT extends SqlScenarios {
  @Override
  public String displayName() {
    return "MySQL";
  }

  @Override
  public String manifest() throws IOException {
    return example("mysql-semi-sync.yaml").replace("memory: 2Gi", "memory: 1Gi");
  }

  @Override
  public Ledger ledger(ScenarioSet set, String address) {
    return new MysqlLedger(client(set, address, "provision"));
  }

  @Override
  public Connection connect(ScenarioSet set, String unit, String database) throws SQLException {
    Connection connection = client(set, set.address(unit), "provision").connect();
    try {
      connection.setCatalog(database);
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  @Override
  public String systemDatabase() {
    return "mysql";
  }

  @Override
  public Applicability<AwkwardData> awkwardData() {
    return Applicability.of(new AwkwardScripts("mysql"));
  }

  @Override
  public Applicability<Replication> replication() {
    return Applicability.of(new Replication("MysqlReplication", 2, Leadership.CHOSEN_BY_UPM));
  }

  @Override
  public Applicability<Administrator> administrator() {
    return Applicability.of(
        new Administrator(
            "root",
            (set, unit) -> {
              String account =
                  value(
                      set,
                      unit,
                      "SELECT CONCAT(user, '@', QUOTE(host)) FROM user WHERE user = 'root'");
              sql("ALTER USER %s IDENTIFIED BY '%s'"
                      .formatted(account, Administrator.CHANGED_PASSWORD))
                  .run(set, unit);
            },
            (set, unit) -> client(set, set.address(unit), "root").connect().close()));
  }

  @Override
  public Applicability<Upgrade> upgrade() {
    return Applicability.of(new Upgrade("8.4.2", "9.7.4", "8.4.99", "mysql_native_password", "ON"));
  }

  @Override
  public Applicability<Map<String, String>> breakingParameters() {
    return Applicability.of(Map.of("max_connections", "1", "default_time_zone", "Europe/Berlinn"));
  }

  /** The client requires TLS. */
  @Override
  public Applicability<UnitOperation> tlsHandshake() {
    return Applicability.of(sql("SELECT 1"));
  }

  @Override
  public Applicability<List<Weakening>> durabilityWeakenings() {
    return Applicability.of(
        List.of(
            Weakening.byParameter("rpl_semi_sync_source_timeout", "1000"),
            new Weakening(
                "innodb_flush_log_at_trx_commit",
                sql("SET GLOBAL innodb_flush_log_at_trx_commit = 0"),
                sql("SET GLOBAL innodb_flush_log_at_trx_commit = 1"))));
  }

  @Override
  public Applicability<Load> heavyLoad() {
    return Applicability.of(set -> {
      sql("CREATE TABLE IF NOT EXISTS acceptance.bulk (id SERIAL PRIMARY KEY, body LONGBLOB)")
          .run(set, set.primary());
      return openTransactions(
          set,
          "INSERT INTO acceptance.bulk (body) SELECT REPEAT('x', 1000000) FROM information_schema.collations LIMIT 30",
          "SELECT COUNT(*) FROM acceptance.numbered");
    });
  }

  @Override
  public Applicability<UnitOperation> logArchiving() {
    return Applicability.of((set, _) ->
        operate(set, "backup", set.name(), "--action", "binlog-backup").requireSuccess());
  }

  @Override
  public Applicability<Bystanders> bystanders() {
    return Applicability.of(
        new Bystanders(
            Map.of(),
            List.of(
                set -> new BinlogCdcReader(application(set), set::replicas, set::address).start(),
                set -> new LongReport(application(set)),
                set -> new BatchWriters(application(set)))));
  }

  private static MysqlApplication application(ScenarioSet set) {
    return new MysqlApplication(
        set::readWriteAddress, "provision", () -> set.password("provision"));
  }

  @Override
  public Applicability<FileDamage> fileDamage() {
    return Applicability.of(new FileDamage("ibdata1", "ibdata1"));
  }

  @Override
  public Applicability<ParameterSamples> parameterSamples() {
    return Applicability.of(
        new ParameterSamples(
            Map.of(
                "wait-timeout",
                "7200",
                "innodb_read_io_threads",
                "3",
                "group_concat_max_len",
                "4096"),
            (set, unit) ->
                assertThat(
                        value(
                            set,
                            unit,
                            "SELECT CONCAT_WS(' ', @@global.wait_timeout, @@innodb_read_io_threads, @@group_concat_max_len)"))
                    .isEqualTo("7200 3 4096"),
            List.of("server_id", "gtid_mode", "datadir")));
  }

  @Override
  public void assertSafeDefaults(ScenarioSet set, String unit) throws SQLException {
    for (String rule :
        List.of(
            "@@binlog_expire_logs_seconds BETWEEN 1 AND 30 * 86400",
            "@@relay_log_purge",
            "NOT @@general_log",
            "NOT @@local_infile",
            "@@innodb_buffer_pool_size < 0.75 * POW(2, 30)",
            "NOT EXISTS (SELECT 1 FROM user WHERE authentication_string = '' AND account_locked = 'N')")) {
      assertThat(value(set, unit, "SELECT " + rule)).as(rule).isEqualTo("1");
    }
    assertThatThrownBy(DatabaseClient.at(set.address(unit)).as("root", "")::connect)
        .hasMessageContaining("Access denied");
  }

  private static DatabaseClient client(ScenarioSet set, String address, String user) {
    return DatabaseClient.at(address).as(user, set.password(user));
  }
}
