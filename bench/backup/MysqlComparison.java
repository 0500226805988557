import io.upm.plugin.kit.Directories;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.MysqlPlugin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the restore of a new MySQL set's default backup with that of its dump. Both are
 * encrypted.
 */
final class MysqlComparison {
  public static void main(String[] arguments) throws Exception {
    LocalUnit source = unit("source");
    source.start();
    System.out.println("Writing the rows.");
    sql(
        "CREATE DATABASE d; CREATE TABLE d.t (id bigint AUTO_INCREMENT PRIMARY KEY, customer int, code char(32), note text, KEY (customer))");
    while (Directories.size(source.instance().layout().data().resolve("data/d"))
        < Long.parseLong(arguments[0]) * 1_000_000) {
      sql(
          "SET sql_log_bin = 0; INSERT INTO d.t (customer, code, note) WITH RECURSIVE s (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < 400) SELECT RAND() * 1e5, MD5(RAND()), CONCAT(SHA2(RAND(), 512), REPEAT('some words that come again ', 12)) FROM s a, s b");
    }
    String rows = sql("SELECT COUNT(*) FROM d.t");
    var backups = new LinkedHashMap<String, String>();
    for (String action :
        List.of(
            new MysqlPlugin().backupProfileOfNewSets("").orElseThrow().action(),
            "logical-backup")) {
      LocalUnit.measure(
          action,
          () ->
              backups.put(
                  action,
                  source
                      .call(
                          action,
                          Map.of("destination", LocalUnit.DESTINATION, "encryption", "AES256"))
                      .get("backup")));
    }
    source.stop();
    var seconds = new ArrayList<Double>();
    for (var backup : backups.entrySet()) {
      LocalUnit copy = unit("copy");
      seconds.add(
          LocalUnit.measure(
              "restore of the " + backup.getKey(),
              () -> copy.call("restore", Map.of("source", backup.getValue()))));
      copy.start();
      if (!sql("SELECT COUNT(*) FROM d.t").equals(rows)) {
        throw new IllegalStateException("The restored table lacks rows.");
      }
      copy.stop();
      copy.delete();
    }
    System.out.printf(
        "The ratio is %.2f, and the goal is at most 0.33.%n",
        seconds.getFirst() / seconds.getLast());
  }

  private static LocalUnit unit(String name) throws IOException {
    return new LocalUnit(new MysqlPlugin(), "8.4.2", name, Map.of());
  }

  private static String sql(String statement) {
    return LocalUnit.exec(
        "mysql",
        "--no-defaults",
        "-h127.0.0.1",
        "-u" + MysqlEngine.ADMIN.defaultUser(),
        "-NBe",
        statement);
  }
}
