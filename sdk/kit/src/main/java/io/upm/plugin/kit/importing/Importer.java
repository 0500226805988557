package io.upm.plugin.kit.importing;

import io.upm.spi.capability.ImportStatus;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * Imports from a running server into the local one. An instance serves one action. All state is in
 * the two servers, so each step can be repeated after a crash.
 *
 * <p>The invariant is that clients can never write to both: the target's data stays closed to them
 * until the source is proven to refuse writes, and all of its changes are applied.
 */
public interface Importer {
  /** Finds what prevents the import, and what it would leave behind. Changes nothing. */
  ImportFindings check() throws SQLException;

  /** Starts to copy and to follow. It is called after a check that found no blocker. */
  void start() throws SQLException;

  /** Reports the progress, and resumes replication if a restart has stopped it. */
  ImportStatus status() throws SQLException;

  /** Finds the source's data that the running import doesn't copy, including new data. */
  default List<OmittedData> findOmittedData() throws SQLException {
    return List.of();
  }

  /** Compares each table with the source at the same point of its history. */
  TableComparison compare() throws SQLException;

  /**
   * Makes the source read-only, applies its last changes, and opens the target. If it fails before
   * the target is opened, it makes the source writable again.
   *
   * @return how long neither accepted writes
   */
  Duration cutOver() throws SQLException;

  /** Removes the import's temporary objects after the cutover. The source stays read-only. */
  void finish() throws SQLException;

  /** Returns the SQL that makes the source writable again after the cutover. */
  String unfenceStatement() throws SQLException;

  /** Says what else makes the source writable again, and what to do; empty if nothing does. */
  default String fenceWarning() {
    return "";
  }

  /**
   * Removes the imported data, and the import's objects on both servers.
   *
   * @return whether the target had data of this import
   */
  boolean abort() throws SQLException;

  /**
   * Like {@link #abort}, for a source that is gone.
   *
   * @return the SQL that cleans up the source; empty if nothing is left there
   */
  String abortOnTarget() throws SQLException;

  /** Returns a message for a failed statement. */
  String describe(SQLException failure);
}
