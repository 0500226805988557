package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/** The replicated engines and modes, with the details that tests need about each. */
public enum Replicated {
  MYSQL(
      "MysqlReplication",
      "mysql",
      "mysqld",
      "is still connected to it",
      "may have commits that no other replica has") {
    @Override
    public String manifest(String name, int units) {
      return Manifests.secret(name + "-secret") + "---\n" + Manifests.replicated(name, units);
    }

    @Override
    Ledger ledger(String host) {
      return new MysqlLedger(DatabaseClient.at(host));
    }

    @Override
    int port() {
      return DatabaseClient.PORT;
    }
  },

  POSTGRESQL(
      "PostgresReplication",
      "postgresql",
      "postgres",
      "is still streaming from it",
      "may have its last commits") {
    @Override
    public String manifest(String name, int units) {
      return example("postgresql", "orders", name, units);
    }

    @Override
    Ledger ledger(String host) {
      return new PostgresLedger(host, ADMIN_PASSWORD);
    }

    @Override
    int port() {
      return PostgresLedger.PORT;
    }

    @Override
    String sourceField() {
      return "primary";
    }

    @Override
    String replicasField() {
      return "standby";
    }
  },
  REDIS(
      "RedisReplication",
      "redis",
      "redis-server",
      "is still connected to it",
      "that no other replica has") {
    @Override
    public String manifest(String name, int units) {
      return example("redis-replication", "sessions", name, units);
    }
  },

  /** Replicated Redis whose failovers Sentinel decides. */
  REDIS_SENTINEL("RedisReplication", "redis", "redis-server", "", "") {
    @Override
    public String manifest(String name, int units) {
      return example("redis-sentinel", "sessions", name, units);
    }
  },

  /** Redis Cluster. The source is that of the shard that holds the clients' key. */
  REDIS_CLUSTER("RedisCluster", "redis", "redis-server", "", "") {
    @Override
    public String manifest(String name, int units) {
      return example("redis-cluster", "cart", name, units);
    }

    @Override
    Ledger ledger(String host) {
      return new ShardLedger(host, PASSWORD);
    }

    @Override
    int units() {
      return 6;
    }

    @Override
    String source(GenericKubernetesResource topology) {
      return ShardLedger.source(topology);
    }

    @Override
    public List<String> copies(GenericKubernetesResource topology) {
      return ShardLedger.copies(topology);
    }
  },

  /** The source is the leader. All members accept writes, and forward them to it. */
  ZOOKEEPER("ZookeeperEnsemble", "zookeeper", "java", "", "") {
    @Override
    public String manifest(String name, int units) {
      return example("zookeeper", "locks", name, units);
    }

    @Override
    Ledger ledger(String host) {
      return new ZookeeperLedger(host);
    }

    @Override
    int port() {
      return 2181;
    }
  };

  /** The administrator's password in the examples. */
  static final String ADMIN_PASSWORD = "change-me-1";

  /** The application's password in the examples. */
  private static final String PASSWORD = "change-me-2";

  private final String kind;
  private final String container;
  private final String server;
  private final String heard;
  private final String unsure;

  Replicated(String kind, String container, String server, String heard, String unsure) {
    this.kind = kind;
    this.container = container;
    this.server = server;
    this.heard = heard;
    this.unsure = unsure;
  }

  /** Returns the kind of the topology resource. */
  public String kind() {
    return kind;
  }

  /** Returns the engine's name, which is also the name of its plugin and its container. */
  String container() {
    return container;
  }

  /** Name of the server's process. */
  String server() {
    return server;
  }

  /** Returns the status text for a source that a replica can reach but the runtime can't. */
  String heard() {
    return heard;
  }

  /** Returns the status text for remaining replicas that may lack acknowledged writes. */
  String unsure() {
    return unsure;
  }

  /** Returns the manifests of a UnitSet with that many units, and of its Secret. */
  public abstract String manifest(String name, int units);

  /** Returns the client for the server or Service at that address. */
  Ledger ledger(String host) {
    return new RedisLedger(host, PASSWORD);
  }

  int port() {
    return RedisLedger.PORT;
  }

  /** Returns the spec field that names the preferred source. */
  String sourceField() {
    return "source";
  }

  String replicasField() {
    return "replica";
  }

  /** Returns the number of units that the fault tests use. */
  int units() {
    return 3;
  }

  /** Returns the name of the unit that accepts the clients' writes. */
  String source(GenericKubernetesResource topology) {
    return (String) Cluster.at(topology, "status", "source");
  }

  /** Returns the names of all units that hold the clients' rows. */
  public List<String> copies(GenericKubernetesResource topology) {
    return ((Map<?, ?>) Cluster.at(topology, "status", "topology"))
        .keySet().stream().map(String::valueOf).toList();
  }

  /** Returns an example with another name, the given number of units and smaller volumes. */
  private static String example(String example, String its, String name, int units) {
    try {
      return ExampleManifests.withKnownPasswords(example + ".yaml")
          .replace(its, name)
          .replaceFirst("units: \\d", "units: " + units)
          .replace("size: 5Gi", "size: 2Gi");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
