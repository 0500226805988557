package io.upm.example.etcd;

import module java.base;

import io.upm.plugin.kit.*;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.spi.instance.Instance;

/**
 * The paths of a member's files, which are all on its data volume.
 *
 * @param data etcd's data directory
 * @param cluster the file that marks the volume as initialized, and has the id of its cluster
 */
record EtcdFiles(Path data, Path cluster) {
  /** Stands in for the cluster id after a restore, until the server reports its new id. */
  static final String RESTORED = "restored";
  static EtcdFiles of(Instance instance) {
    Path volume = instance.layout().data();
    return new EtcdFiles(volume.resolve("etcd"), volume.resolve("cluster"));
  }

  static int clientPort(Instance instance) {
    return instance.ports().getOrDefault(EtcdPlugin.CLIENT.name(), EtcdPlugin.CLIENT.number());
  }

  static EtcdApi api(Instance instance) {
    return new EtcdApi(instance.identity().host(), clientPort(instance));
  }

  static String peerUrl(String host) {
    return "http://" + host + ":" + EtcdPlugin.PEER.number();
  }

  /** Returns whether a WAL exists. If it does, etcd ignores the {@code --initial-cluster} flags. */
  boolean hasData() {
    return Files.isDirectory(data.resolve("member").resolve("wal"));
  }

  List<String> lines(Path file) {
    return Files.exists(file)
        ? FileWork.get(file + " can't be read", () -> Files.readAllLines(file))
        : List.of();
  }

  void writeClusterId(String text) {
    FileWork.run(cluster + " can't be written", () -> Directories.write(cluster, text));
  }

  DataExchange exchange() {
    return new DataExchange(data);
  }

  /**
   * Moves the data directory aside. It stays on the volume until the action {@code
   * discard-replaced} runs.
   */
  void moveDataAside() {
    Path aside = data.resolveSibling(DataExchange.asideName(DataExchange.REPLACED, Instant.now()));
    FileWork.run("the data directory can't be moved aside", () -> Files.move(data, aside));
  }
}
