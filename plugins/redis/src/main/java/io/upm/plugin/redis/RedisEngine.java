package io.upm.plugin.redis;

import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.Instance;
import java.util.Set;

/** Describes the Redis engine: its ports, modes, accounts and release series. */
public final class RedisEngine {
  /** The port for clients and replicas. */
  public static final Port REDIS = new Port("redis", 6379, true);

  /** The TLS port for clients and replicas, on servers that have a certificate. */
  public static final Port TLS = new Port("redis-tls", 6380, true);

  /** The port at which clients ask a Sentinel for the source. */
  public static final Port SENTINEL = new Port("sentinel", 26_379, false);

  /** The cluster bus port. Only certificates authenticate its peers. */
  public static final Port BUS = new Port("redis-bus", 16_379, false);

  public static final String DATA = "data";

  /** The mode with independent instances. */
  public static final String STANDALONE = "standalone";

  /** The mode with one source and its replicas. */
  public static final String REPLICATION_MODE = "replication";

  public static final String REPLICATION_KIND = "RedisReplication";

  /** Replication with a Sentinel in each server's Pod. */
  public static final String SENTINEL_MODE = "sentinel";

  /** Redis Cluster, which shards the keys. */
  public static final String CLUSTER_MODE = "cluster";

  public static final String CLUSTER_KIND = "RedisCluster";

  private static final int MIN_CLUSTER_UNITS = 3;

  /** Fewer Sentinels have no majority once one fails. */
  private static final int MIN_SENTINEL_UNITS = 3;

  /**
   * An address at which nothing listens. Replicating from it is the only way to make Redis reject
   * both writes and replicas, which would replace their data with its own.
   */
  public static final String NO_SOURCE_HOST = "127.0.0.1";

  public static final int NO_SOURCE_PORT = 1;

  /** The loopback port at which an agent feeds its server during an import. */
  public static final int IMPORT_RELAY_PORT = 16_378;

  public static final Account ADMIN =
      new Account(
          "admin",
          "ADM_USER",
          "admin",
          true,
          "Administrator with all permissions. UPM logs in as this user.");

  public static final Account APPLICATION =
      new Account(
          "application",
          "APP_USER",
          "default",
          false,
          "Applications, which may run all commands except administrative ones."
              + " \"default\" is the user of clients that send only a password. If it has"
              + " no password of its own, it gets the administrator's password and"
              + " permissions.");

  public static final Account REPLICATION =
      new Account(
          "replication",
          "REPL_USER",
          "replication",
          false,
          "The user that replicas log in as, with no other permissions. Without it,"
              + " they log in as the administrator.");

  public static final Account MONITOR =
      new Account(
          "monitor", "MON_USER", "monitor", false, "Reads the server's state, but no data.");

  /** The UnitSet variable that makes servers load the modules in their image. */
  public static final String MODULES = "REDIS_MODULES";

  /** The value of {@link #MODULES} that loads the image's modules. */
  public static final String MODULES_OF_IMAGE = "image";

  /**
   * The value of {@link #MODULES} that confirms that the data needs none of the modules that were
   * loaded before.
   */
  public static final String NO_MODULES = "none";

  /** The minimum resources for a server, its agent and a few thousand keys. */
  public static final Limits MINIMUM = new Limits(256L << 20, 100);

  /** User and group of the official image. */
  private static final int USER_ID = 999;

  private static final String IMAGE = "redis:{version}";
  private static final String VALKEY_IMAGE = "valkey/valkey:{version}";

  public static final EngineDescriptor DESCRIPTOR =
      EngineDescriptor.of("redis", "Redis")
          .series(EngineSeries.of("7.x", "7.0", "8.0", IMAGE))
          .series(EngineSeries.of("8.x", "8.0", "9.0", IMAGE))
          .series(EngineSeries.of("valkey-8", "8.0+valkey", "9.0", VALKEY_IMAGE))
          .series(EngineSeries.of("valkey-9", "9.0+valkey", "10.0", VALKEY_IMAGE))
          .port(REDIS)
          .port(TLS)
          .port(SENTINEL)
          .port(BUS)
          .volume(new Volume(DATA, Volume.Purpose.DATA, true))
          .account(ADMIN)
          .account(APPLICATION)
          .account(REPLICATION)
          .account(MONITOR)
          .mode(new Mode(STANDALONE, 1, "", "Independent instances without replication."))
          .mode(
              new Mode(
                  REPLICATION_MODE,
                  1,
                  REPLICATION_KIND,
                  "One source and its replicas. UPM promotes a replica when the source fails."))
          .mode(
              new Mode(
                  SENTINEL_MODE,
                  MIN_SENTINEL_UNITS,
                  REPLICATION_KIND,
                  "Replication with a Sentinel in each server's Pod. The Sentinels perform"
                      + " failovers, and Sentinel-aware clients ask them for the source."))
          .mode(
              new Mode(
                  CLUSTER_MODE,
                  MIN_CLUSTER_UNITS,
                  CLUSTER_KIND,
                  "Redis Cluster, which shards the keys. With six or more units, each shard"
                      + " has a replica that takes over when its master fails. Requires"
                      + " cluster-aware clients."))
          .userId(USER_ID)
          .minimum(MINIMUM)
          .build();

  private RedisEngine() {}

  /** The server's port: the one that is set for the Unit, or the default. */
  public static int port(Instance instance) {
    return instance.ports().getOrDefault(REDIS.name(), REDIS.number());
  }

  public static int tlsPort(Instance instance) {
    return instance.ports().getOrDefault(TLS.name(), TLS.number());
  }

  /** The Sentinel's port. */
  public static int sentinelPort(Instance instance) {
    return instance.ports().getOrDefault(SENTINEL.name(), SENTINEL.number());
  }

  /** The cluster bus port. */
  public static int busPort(Instance instance) {
    return instance.ports().getOrDefault(BUS.name(), BUS.number());
  }

  /** Whether the server loads the modules in its image. */
  public static boolean loadsModules(Instance instance) {
    return MODULES_OF_IMAGE.equals(instance.settings().get(MODULES));
  }

  /** The administrator may be {@code default}, the user of clients that send no user name. */
  public static boolean sharesUser(Set<String> purposes) {
    return purposes.equals(Set.of(ADMIN.purpose(), APPLICATION.purpose()));
  }

  /** Whether a server that replicates from this address is the target of an import. */
  public static boolean isImportRelay(String host, String port) {
    return host.equals(NO_SOURCE_HOST) && port.equals(String.valueOf(IMPORT_RELAY_PORT));
  }

  public static boolean isCluster(String mode) {
    return mode.equals(CLUSTER_MODE);
  }

  /** Whether UPM manages replication in this mode, so that servers start read-only. */
  public static boolean replicates(String mode) {
    return mode.equals(REPLICATION_MODE) || hasSentinels(mode);
  }

  public static boolean hasSentinels(String mode) {
    return mode.equals(SENTINEL_MODE);
  }
}
