package io.upm.plugin.postgresql.archive;

import io.upm.plugin.postgresql.client.PostgresSession;
import java.sql.SQLException;
import java.util.Optional;

/**
 * One observation of the WAL summarizer.
 *
 * @param checkpointTimeline the timeline of the server's last checkpoint
 * @param timeline the timeline that the summarizer is reading
 * @param position the LSN up to which it has read
 * @param waitsAfterError whether it is in the pause that follows each error
 */
record SummarizerState(
    long checkpointTimeline, long timeline, String position, boolean waitsAfterError) {
  private static final String QUERY =
      """
      SELECT timeline_id, summarized_tli, pending_lsn, wait_event
      FROM pg_control_checkpoint(), pg_get_wal_summarizer_state(), pg_stat_activity
      WHERE backend_type = 'walsummarizer'
      """;

  /** Returns empty if no summarizer is running. */
  static Optional<SummarizerState> read(PostgresSession session) throws SQLException {
    return session.rows(QUERY).stream()
        .findFirst()
        .map(row ->
            new SummarizerState(
                Long.parseLong(row.getOrDefault("timeline_id", "0")),
                Long.parseLong(row.getOrDefault("summarized_tli", "0")),
                row.getOrDefault("pending_lsn", ""),
                "WalSummarizerError".equals(row.get("wait_event"))));
  }

  boolean isOnOldTimeline() {
    return timeline < checkpointTimeline;
  }

  /**
   * Whether the summarizer fails, or makes no progress on a timeline that has ended. PostgreSQL
   * 17.10 loops without an error if the WAL ends before the timeline's switch point.
   */
  boolean isFailing(Optional<SummarizerState> previous) {
    return waitsAfterError
        || (isOnOldTimeline()
            && previous
                .filter(before -> before.timeline == timeline && before.position.equals(position))
                .isPresent());
  }
}
