package io.upm.plugin.postgresql.archive;

import io.upm.spi.PluginException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The end of the WAL that a cleanly stopped primary can archive. Has no side effects.
 *
 * <p>After its last client has gone, an archiving server switches to a new WAL file, and writes its
 * shutdown checkpoint there (ShutdownXLOG in xlog.c). That file is never archived. The record
 * before the checkpoint is the switch, so a recovery that reaches it has replayed every commit.
 *
 * @param lastRecord the position of the switch record
 * @param lastFile the WAL file before the one with the checkpoint
 */
record ShutdownPoint(long lastRecord, String lastFile) {
  static final String CHECKPOINT = "Latest checkpoint location";
  static final String TIMELINE = "Latest checkpoint's TimeLineID";

  /** SizeOfXLogLongPHD on 64-bit platforms. */
  private static final int FILE_HEADER_BYTES = 40;

  private static final Pattern RECORD =
      Pattern.compile("prev (\\p{XDigit}+/\\p{XDigit}+), desc: CHECKPOINT_SHUTDOWN");

  /** After a crash, the last commits are in a file that was never completed. */
  static void requireCleanShutdown(Map<String, String> control) {
    String state = control.getOrDefault("Database cluster state", "unknown");
    if (!state.equals("shut down")) {
      throw PluginException.user(
          ("this server did not shut down cleanly as a primary (its state is \"%s\"), so the archive"
                  + " may lack its last commits")
              .formatted(state));
    }
  }

  /**
   * Finds the point.
   *
   * @param control the output of pg_controldata
   * @param checkpointRecord the line of pg_waldump for the latest checkpoint
   */
  static ShutdownPoint of(Map<String, String> control, String checkpointRecord) {
    requireCleanShutdown(control);
    long checkpoint = BasePoint.lsn(control.getOrDefault(CHECKPOINT, ""));
    long segmentBytes = Long.parseLong(control.get("Bytes per WAL segment"));
    Matcher record = RECORD.matcher(checkpointRecord);
    if (checkpoint % segmentBytes != FILE_HEADER_BYTES || !record.find()) {
      throw PluginException.user(
          "this server did not complete its last WAL file at shutdown, so the archive may lack its"
              + " last commits");
    }
    return new ShutdownPoint(
        BasePoint.lsn(record.group(1)),
        WalReplayPath.segmentName(
            Long.parseLong(control.get(TIMELINE)), checkpoint / segmentBytes - 1, segmentBytes));
  }
}
