package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DisasterRecovery;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Disaster recovery with binary logs, which a schedule archives. */
@Tag("side-by-side")
@Tag("mysql")
@Tag("docs")
class MysqlDisasterRecoveryIT extends DisasterRecovery {
  MysqlDisasterRecoveryIT() {
    super("mysql");
  }

  @Override
  public String forEngine(String manifest) {
    return manifest
        .replaceFirst("type: \\w+", "type: mysql")
        .replace("{store: s3}", "{store: s3, logSchedule: '* * * * *'}");
  }

  @Override
  public List<String> client(String user, String password, String statement) {
    return List.of(
        "env",
        "MYSQL_PWD=" + password,
        "mysql",
        "--no-defaults",
        "-h127.0.0.1",
        "-u" + user,
        "-NBe",
        statement,
        "shop");
  }

  @Override
  public void awaitArchived() {
    Instant now = Instant.now();
    cluster.await(
        "a log backup has the last row",
        () ->
            cluster.list("Backup").stream()
                .anyMatch(backup ->
                    Cluster.at(backup, "status", "values", "recoverableUntil")
                            instanceof String until
                        && Instant.parse(until).isAfter(now)));
  }
}
