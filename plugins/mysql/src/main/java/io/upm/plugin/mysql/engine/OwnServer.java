package io.upm.plugin.mysql.engine;

import java.util.List;

/**
 * What each server that UPM starts for itself relies on. It reads the unit's option file, for what
 * the data directory depends on; but that is written for applications, and any of its parameters
 * may keep statements of UPM's or of a backup from being run. An option on the command line counts
 * more than the file.
 */
public final class OwnServer {
  private static final List<String> OPTIONS =
      List.of(
          "--disable-log-bin",
          "--super-read-only=OFF",
          "--read-only=OFF",
          "--general-log=OFF",
          "--slow-query-log=OFF",
          // What sessions begin with.
          "--autocommit=ON",
          "--sql-mode=",
          "--init-connect=",
          // A name is in tables that may not be there yet, and then it would not start.
          "--default-time-zone=SYSTEM",
          "--max-execution-time=0",
          "--max-join-size=18446744073709551615",
          // A table that was made before these were set is none the worse.
          "--sql-require-primary-key=OFF",
          "--innodb-strict-mode=OFF",
          // Accounts are created with PREPARE.
          "--max-prepared-stmt-count=16382",
          // The passwords of the Secret are given again, and are to be taken.
          "--password-history=0",
          "--password-reuse-interval=0");

  private OwnServer() {}

  /** Options after all others. */
  public static List<String> options() {
    return OPTIONS;
  }
}
