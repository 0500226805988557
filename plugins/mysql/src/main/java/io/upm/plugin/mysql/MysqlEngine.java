package io.upm.plugin.mysql;

import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.Instance;

/** Describes MySQL to UPM: its versions, ports, volumes, accounts and modes. */
public final class MysqlEngine {
  /** The port for the classic protocol. */
  public static final Port MYSQL = new Port("mysql", 3306, true);

  /** The port for the X protocol. */
  public static final Port MYSQLX = new Port("mysqlx", 33060, true);

  /** The port for communication between the members of a replication group. */
  public static final Port GROUP = new Port("group", 33061, false);

  public static final String DATA = "data";
  public static final String LOG = "log";

  /** Independent instances without replication. */
  public static final String STANDALONE = "standalone";

  /** Asynchronous replication: the source doesn't wait for replicas. */
  public static final String ASYNC = "rpl_async";

  /** Semi-synchronous replication: a commit succeeds once a replica has received it. */
  public static final String SEMI_SYNC = "rpl_semi_sync";

  /** Group Replication: the members elect their primary. */
  public static final String GROUP_REPLICATION = "group_replication";

  public static final String REPLICATION_KIND = "MysqlReplication";

  public static final String GROUP_KIND = "MysqlGroupReplication";

  public static final Account ADMIN =
      new Account(
          "admin",
          "ADM_USER",
          "root",
          true,
          "Administrator with all privileges. The server's root account is renamed to"
              + " this name.");

  public static final Account REPLICATION =
      new Account(
          "replication",
          "REPL_USER",
          "replication",
          true,
          "Account that replicas log in with and that UPM manages replication with."
              + " Its password can have at most 32 bytes and no emoji, which is a limit of"
              + " replication channels.");

  public static final Account MONITOR =
      new Account(
          "monitor",
          "MON_USER",
          "monitor",
          false,
          "Reads the server's state, for probes and metrics.");

  public static final Account PROVISION =
      new Account(
          "provision",
          "PROV_USER",
          "provision",
          false,
          "Creates schemas and users for applications; has every privilege.");

  /** The minimum for a server, its agent and a few connections, measured with 9.7. */
  public static final Limits MINIMUM = new Limits(512L << 20, 100);

  /** The user and group id of the official image. */
  private static final int USER_ID = 999;

  private static final String IMAGE = "mysql:{version}";

  public static final EngineDescriptor DESCRIPTOR =
      EngineDescriptor.of("mysql", "MySQL")
          // 8.0.26 introduced the source and replica terms for the semi-synchronous plugins.
          .series(EngineSeries.of("8.0", "8.0.26", "8.1", IMAGE))
          .series(EngineSeries.of("8.4", "8.4", "8.5", IMAGE))
          .series(EngineSeries.of("9.x", "9.0", "10.0", IMAGE))
          .port(MYSQL)
          .port(MYSQLX)
          .port(GROUP)
          .volume(new Volume(DATA, Volume.Purpose.DATA, true))
          .volume(new Volume(LOG, Volume.Purpose.LOG, false))
          .account(ADMIN)
          .account(REPLICATION)
          .account(MONITOR)
          .account(PROVISION)
          .mode(new Mode(STANDALONE, 1, "", "Independent instances without replication."))
          .mode(
              new Mode(
                  ASYNC,
                  1,
                  REPLICATION_KIND,
                  "One source with asynchronous replicas. A write is acknowledged once the"
                      + " source has it."))
          .mode(
              new Mode(
                  SEMI_SYNC,
                  2,
                  REPLICATION_KIND,
                  "One source with semi-synchronous replicas. A write is acknowledged once a"
                      + " replica has received it too."))
          .mode(
              new Mode(
                  GROUP_REPLICATION,
                  3,
                  GROUP_KIND,
                  "A group that elects its primary. A write is acknowledged once a majority"
                      + " of the members has received it."))
          .userId(USER_ID)
          .minimum(MINIMUM)
          .build();

  private MysqlEngine() {}

  /** Returns the unit's number for a port, or the default. */
  public static int port(Instance instance, Port port) {
    return instance.ports().getOrDefault(port.name(), port.number());
  }

  /** Whether the mode has a source and replicas. */
  public static boolean replicates(String mode) {
    return mode.equals(ASYNC) || mode.equals(SEMI_SYNC);
  }

  /** Whether the instances of a mode share their data, and therefore start read-only. */
  public static boolean sharesData(String mode) {
    return replicates(mode) || mode.equals(GROUP_REPLICATION);
  }
}
