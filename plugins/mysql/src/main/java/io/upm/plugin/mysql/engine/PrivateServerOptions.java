package io.upm.plugin.mysql.engine;

import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.config.DefaultTimeZone;
import io.upm.plugin.mysql.config.OptionValue;
import io.upm.plugin.mysql.live.OptionFile;
import io.upm.spi.instance.Instance;
import java.util.List;
import java.util.Optional;

/**
 * The options for every private server that UPM starts. Such a server reads the unit's option file,
 * because the data directory depends on it. But that file is tuned for applications, and its
 * parameters could break UPM's statements or a restore. Command-line options override it.
 */
public final class PrivateServerOptions {
  static final String NO_BINARY_LOG = "--disable-log-bin";

  private static final List<String> OPTIONS =
      List.of(
          NO_BINARY_LOG,
          "--super-read-only=OFF",
          "--read-only=OFF",
          "--general-log=OFF",
          "--slow-query-log=OFF",
          // These are the defaults of each session.
          "--autocommit=ON",
          "--sql-mode=",
          "--init-connect=",
          // A named zone would prevent the start if the time zone tables aren't loaded yet.
          "--default-time-zone=SYSTEM",
          "--max-execution-time=0",
          "--max-join-size=18446744073709551615",
          // Tables that were created before these were enabled must still load.
          "--sql-require-primary-key=OFF",
          "--innodb-strict-mode=OFF",
          // Accounts are created with PREPARE.
          "--max-prepared-stmt-count=16382",
          // The Secret's passwords are set again, and must be accepted.
          "--password-history=0",
          "--password-reuse-interval=0");

  private PrivateServerOptions() {}

  /** Returns the options, which must come after all others. */
  public static List<String> options() {
    return OPTIONS;
  }

  /**
   * Returns the statement that restores the overridden settings on which a user's script relies,
   * and that its stored programs keep.
   */
  public static String useConfiguredDefaults(Instance instance) {
    OptionFile options = OptionFile.in(instance.layout().config());
    return "SET GLOBAL sql_mode = %s, GLOBAL time_zone = %s;\n"
        .formatted(
            literal(options.find("sql_mode")).orElse("DEFAULT"),
            literal(options.find(DefaultTimeZone.PARAMETER)).orElse("'SYSTEM'"));
  }

  private static Optional<String> literal(Optional<String> option) {
    return option.map(OptionValue::read).map(Sql::literal);
  }
}
