import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.PostgresPlugin;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.WalReplayPath;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.wal.WalAccidentScan;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** Measures the scan of PostgreSQL's WAL. */
final class PostgresAccidentCost extends AccidentCost {
  private static final long SEGMENT_BYTES = 16 << 20;

  private LocalUnit unit;
  private long nextSegment = 1;

  void main(String[] arguments) throws Exception {
    unit = new LocalUnit(new PostgresPlugin(), "15.14", "source", Map.of());
    unit.start();
    try (SqlSession session = connect()) {
      session.run("ALTER SYSTEM SET wal_keep_size = '2GB'");
      session.run("SELECT pg_reload_conf()");
      session.run("CREATE SCHEMA d");
    }
    compare("random()", arguments);
    unit.stop();
  }

  @Override
  SqlSession connect() throws SQLException {
    return PostgresSession.openLocal(unit.instance(), unit.accounts(), Duration.ofHours(1));
  }

  @Override
  LocalUnit.Work rotate(SqlSession session) throws SQLException {
    long first = nextSegment;
    long end = Math.ceilDiv(BasePoint.lsn(session.value("SELECT pg_switch_wal()")), SEGMENT_BYTES);
    nextSegment = end;
    Path data = PostgresLayout.of(unit.instance()).data();
    return () -> {
      var scan =
          new WalAccidentScan(
              data, unit.instance().version().at(0), first * SEGMENT_BYTES, SEGMENT_BYTES);
      int found = 0;
      for (long segment = first; segment < end; segment++) {
        found +=
            scan.read(
                    data.resolve("pg_wal")
                        .resolve(WalReplayPath.segmentName(1, segment, SEGMENT_BYTES)),
                    Long.MAX_VALUE)
                .size();
      }
      if (found == 0 || scan.hasEnded()) {
        throw new IllegalStateException("The scan has missed a part of the WAL.");
      }
    };
  }
}
