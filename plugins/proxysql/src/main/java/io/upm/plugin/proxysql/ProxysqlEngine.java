package io.upm.plugin.proxysql;

import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.Instance;

/** What ProxySQL is to UPM, as data. */
public final class ProxysqlEngine {
  public static final String PROXY_MODE = "proxy";
  public static final String SYNC_KIND = "ProxysqlSync";
  public static final Port CLIENT_PORT = new Port("proxysql", 6033, true);
  public static final Port ADMIN_PORT = new Port("admin", 6032, false);

  public static final Account REMOTE_ADMIN =
      new Account(
          "admin",
          "RADM_USER",
          "proxysql",
          true,
          "Logs in to the admin interface. ProxysqlSync uses it.");
  public static final Account LOCAL_ADMIN =
      new Account(
          "local-admin",
          "ADM_USER",
          "admin",
          false,
          "A second administrator. ProxySQL accepts the name admin only from its own Pod.");
  public static final Account MONITOR =
      new Account(
          "monitor",
          "MON_USER",
          "monitor",
          false,
          "The MySQL user that ProxySQL's monitor pings with. Without it the monitor is off.");

  private static final String IMAGE = "proxysql/proxysql:{version}";

  public static final EngineDescriptor DESCRIPTOR =
      EngineDescriptor.of("proxysql", "ProxySQL")
          .series(EngineSeries.of("2.x", "2.4", "3.0", IMAGE))
          .series(EngineSeries.of("3.0", "3.0", "3.1", IMAGE))
          .port(CLIENT_PORT)
          .port(ADMIN_PORT)
          .volume(new Volume("data", Volume.Purpose.DATA, true))
          .volume(new Volume("log", Volume.Purpose.LOG, false))
          .account(REMOTE_ADMIN)
          .account(LOCAL_ADMIN)
          .account(MONITOR)
          .mode(
              new Mode(
                  "standalone", 1, "", "Proxies that you or a ProxysqlSync of yours configure."))
          .mode(
              new Mode(
                  PROXY_MODE,
                  1,
                  SYNC_KIND,
                  "Proxies that follow the database in spec.topology.backend."))
          .minimum(new Limits(256L << 20, 100))
          .build();

  private ProxysqlEngine() {}

  public static int port(Instance instance, Port port) {
    return instance.ports().getOrDefault(port.name(), port.number());
  }
}
