package io.upm.records.catalog;

/**
 * The stored names from which the host learns what can be restored. Keys are those of a manifest's
 * position and of an action's result. Times are in ISO 8601.
 */
public final class CatalogKeys {
  /** The key of the earliest time that a backup can be restored to. */
  public static final String FROM = "recoverableFrom";

  /** The key of the time up to which archived logs reach. */
  public static final String UNTIL = "recoverableUntil";

  /** The key of a time up to which a backup has every commit. It may be before {@link #FROM}. */
  public static final String COMPLETE_UNTIL = "completeUntil";

  /** The key of the archive generation that continues a backup. */
  public static final String GENERATION = "life";

  /** The key of the number of later log files that were waiting when this one was archived. */
  public static final String BACKLOG = "backlog";

  /** The key of the gaps in a {@link #LOG_HEAD}, and the folder of a generation's gap marks. */
  public static final String GAPS = "gaps";

  /** The key of the start of a gap that no full backup has closed yet. */
  public static final String INCOMPLETE_SINCE = "incompleteSince";

  /** The folder with the end of the logs. It is among the backups, and sorts before them. */
  public static final String LOG_HEAD = "00000000T000000Z-logs";

  /** Follows a set's name in the folder of its archive generations. */
  public static final String ARCHIVE_SUFFIX = "_wal";

  /** The folder that lists a generation's groups of log files. */
  public static final String INDEX = "index";

  private CatalogKeys() {}
}
