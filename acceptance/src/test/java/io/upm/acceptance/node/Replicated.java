package io.upm.acceptance.node;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Engines with a source and replicas, and what tests have to know of them. */
enum Replicated {
  MYSQL(
      "MysqlReplication",
      "mysql",
      "mysqld",
      "is still connected to it",
      "may have commits that no other server has") {
    @Override
    String manifest(String name, int units) {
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
    String manifest(String name, int units) {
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
    String manifest(String name, int units) {
      return example("redis-replication", "sessions", name, units);
    }
  },

  /** The same with Sentinels, who decide. */
  REDIS_SENTINEL("RedisReplication", "redis", "redis-server", "", "") {
    @Override
    String manifest(String name, int units) {
      return example("redis-sentinel", "sessions", name, units);
    }
  },

  /** The source is that of the shard which has the clients' key. */
  REDIS_CLUSTER("RedisCluster", "redis", "redis-server", "", "") {
    @Override
    String manifest(String name, int units) {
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
    List<String> copies(GenericKubernetesResource topology) {
      return ShardLedger.copies(topology);
    }
  },

  /** The source is the leader. All members accept writes, and forward them to it. */
  ZOOKEEPER("ZookeeperEnsemble", "zookeeper", "java", "", "") {
    @Override
    String manifest(String name, int units) {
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

  /** That of applications in the examples. */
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

  /** Kind of the object that manages it. */
  String kind() {
    return kind;
  }

  /** Name of the engine, of its plugin and of its container. */
  String container() {
    return container;
  }

  /** Name of the server's process. */
  String server() {
    return server;
  }

  /** What status says when a replica hears a source that the runtime doesn't. */
  String heard() {
    return heard;
  }

  /** What status says while those that are left may lack something. */
  String unsure() {
    return unsure;
  }

  /** A set of that many units, and its Secret. */
  abstract String manifest(String name, int units);

  /** What clients write to at an address. */
  Ledger ledger(String host) {
    return new RedisLedger(host, PASSWORD);
  }

  int port() {
    return RedisLedger.PORT;
  }

  /** Field of the spec with the preferred source. */
  String sourceField() {
    return "source";
  }

  String replicasField() {
    return "replica";
  }

  /** How many units a set of it has at least. */
  int units() {
    return 3;
  }

  /** Name of the unit that takes clients' rows. */
  String source(GenericKubernetesResource topology) {
    return (String) Cluster.at(topology, "status", "source");
  }

  /** Names of all units that have them. */
  List<String> copies(GenericKubernetesResource topology) {
    return ((Map<?, ?>) Cluster.at(topology, "status", "topology"))
        .keySet().stream().map(String::valueOf).toList();
  }

  /** An example under another name, and small. */
  private static String example(String example, String its, String name, int units) {
    try {
      return Files.readString(Path.of("..", "examples", example + ".yaml"))
          .replace(its, name)
          .replaceFirst("units: \\d", "units: " + units)
          .replace("size: 5Gi", "size: 2Gi");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
