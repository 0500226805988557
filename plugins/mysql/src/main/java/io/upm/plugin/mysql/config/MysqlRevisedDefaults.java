package io.upm.plugin.mysql.config;

import io.upm.plugin.kit.config.RequireTlsDefault;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;

/** The parameters that new sets get, and that older ones may adopt. */
public final class MysqlRevisedDefaults {
  public static final List<RevisedDefault> ALL =
      List.of(
          RequireTlsDefault.row(),
          new RevisedDefault(
                  "GroupLogin",
                  "Members must log in to join the group. A group that uses the communication stack XCOM changes to MYSQL at its next upm stop and upm start. For other groups, nothing changes.",
                  Map.of(UpmParameters.GROUP_STACK, "MYSQL"))
              .preventing(
                  "If the group uses the communication stack XCOM, anyone who can reach port 33061 can join it without a login, and change its data. Groups do if they were created with 0.3.0 or earlier, or without the default certificate.")
              .inModes(MysqlEngine.GROUP_REPLICATION),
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
