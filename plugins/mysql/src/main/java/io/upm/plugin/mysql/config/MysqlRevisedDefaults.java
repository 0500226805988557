package io.upm.plugin.mysql.config;

import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;

/** The parameters that new sets get, and that older ones may adopt. */
public final class MysqlRevisedDefaults {
  public static final List<RevisedDefault> ALL =
      List.of(
          // An agent of 0.4.0 forwards this log with its values.
          new RevisedDefault(
                  "SlowQueryLog",
                  "Slow statements are logged.",
                  Map.of("slow_query_log", "ON", "long_query_time", "1"))
              .optIn(),
          // The restriction protects statement-based replication, and UPM always logs rows.
          new RevisedDefault(
              "StoredPrograms",
              "Owners can create triggers and functions. Standby sets must adopt this first.",
              Map.of("log_bin_trust_function_creators", "ON")));

  private MysqlRevisedDefaults() {}
}
