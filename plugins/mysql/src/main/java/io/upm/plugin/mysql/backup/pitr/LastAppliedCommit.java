package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/** Finds when a standby's newest transaction was committed on its source, also after a restart. */
public record LastAppliedCommit(Instance instance) {
  private static final String FAILED = "the time of the standby's last commit is not available";

  /** Records the end of the backup, whose transactions are in none of the unit's logs. */
  public void recordSeed(GtidSet restored, Instant ended) {
    FileWork.run(
        FAILED,
        () -> {
          Files.createDirectories(seedFile().resolveSibling(""));
          Directories.write(seedFile(), ended + " " + restored);
        });
  }

  /** Returns that time, or a later one if its log is purged. The server must apply nothing. */
  public Instant read(MysqlSession session) throws SQLException {
    GtidSet executed = session.executed();
    if (Files.exists(seedFile())) {
      String[] seed = FileWork.get(FAILED, () -> Files.readString(seedFile())).split(" ", 2);
      if (GtidSet.parse(seed[1]).contains(executed)) {
        return Instant.parse(seed[0]);
      }
    }
    Path folder = MysqlDataLayout.of(instance).binaryLogs();
    List<Path> logs =
        session.rows("SHOW BINARY LOGS").stream()
            .map(row -> folder.resolve(row.getOrDefault("log_name", "")))
            .toList();
    for (Path log : logs.reversed()) {
      var times = new CommitTimeRange(GtidSet.EMPTY);
      FileWork.run(FAILED, () -> LogScan.read(log, times));
      if (times.last().isPresent()) {
        return times.last().get();
      }
    }
    return ServerLogs.creationTime(logs.getFirst()).plusSeconds(1);
  }

  /** It is replaced together with the data. */
  private Path seedFile() {
    return MysqlDataLayout.of(instance).relayLogs().resolve("seeded.gtids");
  }
}
