package io.upm.plugin.mysql.live;

import io.upm.plugin.mysql.client.MysqlSession;
import java.math.BigInteger;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Waits for the only variable that changes asynchronously. Until the buffer pool is resized, the
 * server shows the old size and accepts no other (<a
 * href="https://dev.mysql.com/doc/refman/8.0/en/innodb-buffer-pool-resize.html">17.8.3.1</a>).
 */
final class BufferPool {
  static final String SIZE = "innodb_buffer_pool_size";

  private static final String STATUS = "innodb_buffer_pool_resize_status";

  /** Shrinking waits for pages in use, and growing waits for memory. */
  private static final Duration RESIZE_TIMEOUT = Duration.ofSeconds(90);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private BufferPool() {}

  /**
   * Waits until the resize is complete.
   *
   * @param bytes the requested size
   * @throws SQLTimeoutException on a timeout, with the progress in its message
   */
  static void awaitResize(MysqlSession session, BigInteger bytes) throws SQLException {
    BigInteger expected =
        rounded(
            bytes,
            number(session, "innodb_buffer_pool_chunk_size")
                .multiply(number(session, "innodb_buffer_pool_instances")));
    long start = System.nanoTime();
    while (!number(session, SIZE).equals(expected)) {
      if (System.nanoTime() - start > RESIZE_TIMEOUT.toNanos()) {
        throw new SQLTimeoutException(
            "the buffer pool is not resized after %d s: %s"
                .formatted(RESIZE_TIMEOUT.toSeconds(), status(session)));
      }
      session.pause(POLL_INTERVAL);
    }
  }

  /** Rounds up to whole chunks in all instances. */
  static BigInteger rounded(BigInteger bytes, BigInteger unit) {
    BigInteger more = bytes.add(unit).subtract(BigInteger.ONE);
    return more.subtract(more.mod(unit)).max(unit);
  }

  private static BigInteger number(MysqlSession session, String variable) throws SQLException {
    return new BigInteger(session.global(variable));
  }

  private static String status(MysqlSession session) throws SQLException {
    return describeProgress(session.pairs("SHOW GLOBAL STATUS LIKE '" + STATUS + "'"));
  }

  /** Returns the server's progress message from status variables with lower-case names. */
  static String describeProgress(Map<String, String> status) {
    return Optional.ofNullable(status.get(STATUS))
        .filter(text -> !text.isEmpty())
        .orElse("the server reports no progress");
  }
}
