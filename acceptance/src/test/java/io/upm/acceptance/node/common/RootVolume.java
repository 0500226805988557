package io.upm.acceptance.node.common;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.NodeFaults;
import io.upm.acceptance.node.support.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A tiny tmpfs volume for one PVC. Root owns it, as on many NFS servers. The methods do what a
 * storage administrator would do.
 */
final class RootVolume implements AutoCloseable {
  private static final String NAME = "upm-of-root";

  /** The path on the nodes. */
  private static final String FOLDER = "/tmp/" + NAME;

  private final Cluster cluster;
  private final NodeFaults nodes;

  /** Creates the volume, after removing one that an interrupted run has left. */
  RootVolume(Cluster cluster, NodeFaults nodes, String claim) {
    this.cluster = cluster;
    this.nodes = nodes;
    close();
    cluster.await(
        "no volume " + NAME, () -> cluster.client.persistentVolumes().withName(NAME).get() == null);
    onNodes("mkdir -p \"$1\" && mount -t tmpfs -o size=64m,mode=0755 tmpfs \"$1\"");
    cluster.apply(
        """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: %s}
        spec:
          storageClassName: growing
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          claimRef: {namespace: %s, name: %s}
          hostPath: {path: %s, type: Directory}
        """
            .formatted(NAME, cluster.namespace, claim, FOLDER));
  }

  String name() {
    return NAME;
  }

  void giveTo(String user) {
    onNodes("chown %s \"$1\"".formatted(user));
  }

  /**
   * Fills the volume. The script checks the mount first, so that it never fills this machine's
   * disk.
   */
  void fill() {
    onNodes(
        """
        set -e
        mountpoint -q "$1"
        read -r free size < <(stat --file-system --format '%a %S' "$1")
        fallocate --length $((free * size - 500000)) "$1/filler"
        """);
  }

  /** Waits until Kubernetes has expanded the PersistentVolume, and then grows the file system. */
  void growWithItsClaim() {
    var volume = cluster.client.persistentVolumes().withName(NAME);
    cluster.await(
        "a larger volume",
        () -> !volume.require().getSpec().getCapacity().get("storage").toString().equals("1Gi"));
    onNodes("mount -o remount,size=128m \"$1\"");
  }

  /** The unmount is lazy, so a running server keeps the volume until it exits. */
  @Override
  public void close() {
    cluster.client.persistentVolumes().withName(NAME).delete();
    onNodes("! mountpoint -q \"$1\" || umount --lazy \"$1\"");
  }

  private void onNodes(String script) {
    for (String node : nodes.names()) {
      var command = new ArrayList<>(nodes.inMountsOf(node));
      command.addAll(List.of("bash", "-c", script, "bash", FOLDER));
      Programs.run(Path.of("."), Duration.ofSeconds(60), command).orFail(command);
    }
  }
}
