import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlPlugin;
import io.upm.plugin.mysql.backup.pitr.BinlogAccidentScan;
import io.upm.plugin.mysql.backup.pitr.TableStatistics;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.capability.Accident;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Measures the scan of MySQL's binary logs. */
final class MysqlAccidentCost extends AccidentCost {
  private LocalUnit unit;
  private String nextFile = "";

  void main(String[] arguments) throws Exception {
    unit = new LocalUnit(new MysqlPlugin(), "8.4.2", "source", Map.of());
    unit.start();
    for (String compression : List.of("OFF", "ON")) {
      System.out.println("binlog_transaction_compression = " + compression);
      try (SqlSession session = connect()) {
        session.run("SET GLOBAL binlog_transaction_compression = " + compression);
        session.run("DROP SCHEMA IF EXISTS d");
        session.run("CREATE SCHEMA d");
      }
      compare("rand()", arguments);
    }
    unit.stop();
  }

  @Override
  SqlSession connect() throws SQLException {
    return MysqlSession.open(
        MysqlLogin.administrator(unit.instance(), unit.accounts()), Duration.ofHours(1));
  }

  @Override
  LocalUnit.Work rotate(SqlSession session) throws SQLException {
    session.run("FLUSH BINARY LOGS");
    List<String> names =
        session.pairs("SHOW BINARY LOGS").keySet().stream()
            .filter(name -> name.compareTo(nextFile) >= 0)
            .toList();
    nextFile = names.getLast();
    return () -> {
      var found = new ArrayList<Accident>();
      try (var statistics = new TableStatistics(unit.instance(), unit.accounts())) {
        var scan = new BinlogAccidentScan(statistics::estimateRows);
        for (String name : names.subList(0, names.size() - 1).reversed()) {
          Path file = MysqlDataLayout.of(unit.instance()).binaryLogs().resolve(name);
          scan.read(file, Files.size(file), found::add)
              .ifPresent(damage -> {
                throw new IllegalStateException(damage);
              });
        }
      }
      if (found.isEmpty() || found.stream().anyMatch(one -> one.kind().changesRows())) {
        throw new IllegalStateException("The scan should find only truncations: " + found);
      }
    };
  }
}
