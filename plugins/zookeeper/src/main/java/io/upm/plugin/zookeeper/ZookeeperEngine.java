package io.upm.plugin.zookeeper;

import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.Instance;

/** Describes the ZooKeeper engine: its ports, modes, accounts and release series. */
public final class ZookeeperEngine {
  public static final String ENSEMBLE = "ensemble";
  public static final String KIND = "ZookeeperEnsemble";

  public static final Port CLIENT = new Port("zookeeper", 2181, true);
  public static final Port CLIENT_TLS = new Port("zookeeper-tls", 2281, true);
  public static final Port QUORUM = new Port("transport", 2888, false);
  public static final Port ELECTION = new Port("leadership", 3888, false);

  public static final Account ADMIN =
      new Account(
          "admin",
          "ADM_USER",
          "admin",
          true,
          "Superuser that reconfigures the ensemble. ACLs don't apply to it.");
  public static final Account MEMBER =
      new Account(
          "member",
          "REPL_USER",
          "replication",
          true,
          "Members authenticate to each other with its password.");
  public static final Account APPLICATION =
      new Account("client", "CLIENT_USER", "client", false, "For applications that log in.");

  private static final String IMAGE = "zookeeper:{version}";

  /** User and group of the official image. */
  private static final int USER_ID = 1000;

  public static final EngineDescriptor DESCRIPTOR =
      EngineDescriptor.of("zookeeper", "ZooKeeper")
          // Older versions accept any server as a member, whatever its password (CVE-2023-44981).
          .series(EngineSeries.of("3.8", "3.8.3", "3.9", IMAGE))
          .series(EngineSeries.of("3.9", "3.9.1", "3.10", IMAGE))
          .port(CLIENT)
          .port(CLIENT_TLS)
          .port(QUORUM)
          .port(ELECTION)
          .volume(new Volume("data", Volume.Purpose.DATA, true))
          .account(ADMIN)
          .account(MEMBER)
          .account(APPLICATION)
          .mode(new Mode("standalone", 1, "", "One server, which can become an ensemble later."))
          .mode(
              new Mode(
                  ENSEMBLE,
                  1,
                  KIND,
                  "Members of one ensemble. 3 tolerate the failure of one member, and 5 of two."))
          .userId(USER_ID)
          .minimum(new Limits(512L << 20, 100))
          .build();

  private ZookeeperEngine() {}

  public static int port(Instance instance, Port port) {
    return instance.ports().getOrDefault(port.name(), port.number());
  }

  /** Returns the server's {@code myid}. */
  public static int id(Instance instance) {
    return instance.identity().ordinal() + 1;
  }
}
