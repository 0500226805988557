package io.upm.plugin.mysql.metric;

import io.upm.plugin.kit.metric.LockWaitAdvice;
import io.upm.plugin.mysql.client.MysqlSession;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/**
 * Finds clients that have waited for a lock for more than a minute, without the performance schema.
 */
final class MysqlLockWaits {
  private static final String LONG_STATEMENTS =
      """
      SELECT state LIKE 'Waiting for % lock' OR state = 'Waiting for table flush' AS waits FROM information_schema.processlist
      WHERE time > 60 AND command IN ('Query', 'Execute') AND user <> 'system user' ORDER BY waits DESC LIMIT 1
      """;

  /** InnoDB shows its times in the system's zone. */
  private static final String ROW_LOCK_WAITS =
      """
      SELECT 1 FROM information_schema.innodb_trx
      WHERE trx_wait_started < CONVERT_TZ(UTC_TIMESTAMP(), '+00:00', 'SYSTEM') - INTERVAL 1 MINUTE LIMIT 1
      """;

  private MysqlLockWaits() {}

  /**
   * Listing the transactions briefly stops InnoDB's locking, so it is done only if a statement is
   * that old.
   */
  static Map<String, String> find(MysqlSession session) throws SQLException {
    Optional<Map<String, String>> statement = session.row(LONG_STATEMENTS);
    boolean found =
        statement.isPresent()
            && ("1".equals(statement.get().get("waits"))
                || session.row(ROW_LOCK_WAITS).isPresent());
    return found ? LockWaitAdvice.FINDING : Map.of();
  }
}
