package io.upm.plugin.postgresql;

import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.Instance;

/** The descriptor of PostgreSQL: its versions, ports, accounts and modes. */
public final class PostgresEngine {
  public static final Port PORT = new Port("postgresql", 5432, true);

  public static final String STANDALONE = "standalone";
  public static final String ASYNC = "rpl_async";
  public static final String SYNC = "rpl_sync";
  public static final String REPLICATION_KIND = "PostgresReplication";

  public static final Account ADMIN =
      new Account("admin", "ADM_USER", "postgres", true, "The superuser, which UPM logs in as.");
  public static final Account REPLICATION =
      new Account(
          "replication", "REPL_USER", "replication", true, "The role that standbys log in as.");
  public static final Account MONITOR =
      new Account(
          "monitor",
          "MON_USER",
          "monitor",
          false,
          "A member of pg_monitor, for your own monitoring.");

  private static final String IMAGE = "postgres:{version}";

  /** User and group of the official image. */
  private static final int USER_ID = 999;

  public static final EngineDescriptor DESCRIPTOR =
      EngineDescriptor.of("postgresql", "PostgreSQL")
          .series(EngineSeries.of("15", "15.0", "16.0", IMAGE))
          .series(EngineSeries.of("16", "16.0", "17.0", IMAGE))
          .series(EngineSeries.of("17", "17.0", "18.0", IMAGE))
          .series(EngineSeries.of("18", "18.0", "19.0", IMAGE))
          .port(PORT)
          .volume(new Volume("data", Volume.Purpose.DATA, true))
          // Manifests of unit-operator have a log volume. It is unused: the server logs to its
          // container's log.
          .volume(new Volume("log", Volume.Purpose.LOG, false))
          .account(ADMIN)
          .account(REPLICATION)
          .account(MONITOR)
          .mode(new Mode(STANDALONE, 1, "", "Independent servers without replication."))
          .mode(
              new Mode(
                  ASYNC,
                  1,
                  REPLICATION_KIND,
                  "A primary and its standbys; a commit is acknowledged when the primary has it."))
          .mode(
              new Mode(
                  SYNC,
                  2,
                  REPLICATION_KIND,
                  "A primary and its standbys; a commit is acknowledged when a standby has it too."))
          .userId(USER_ID)
          .minimum(new Limits(512L << 20, 100))
          .build();

  private PostgresEngine() {}

  /** Returns the port that a server listens on: its unit's own, or the default. */
  public static int port(Instance instance) {
    return instance.ports().getOrDefault(PORT.name(), PORT.number());
  }

  /** Returns the major version that the instance must run, such as 17. */
  public static int majorVersion(Instance instance) {
    return instance.version().at(0);
  }

  /** Whether instances of a mode are a primary and its standbys. */
  public static boolean isReplicated(String mode) {
    return mode.equals(ASYNC) || mode.equals(SYNC);
  }
}
