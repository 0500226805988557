package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Volumes with their own file systems, which can be filled without filling this machine's disk.
 * Their images are sparse files. If this is never closed, the images and mounts are removed with
 * the nodes.
 */
public final class SmallVolumes implements AutoCloseable {
  /** The storage class that a PVC must request to get one of these volumes. */
  public static final String STORAGE_CLASS = "upm-small";

  private static final String SIZE = "4Gi";

  /** The path on the nodes. */
  private static final String FOLDER = "/tmp/upm-small/";

  private static final Duration LIMIT = Duration.ofSeconds(60);

  private static final String MAKE =
      """
      set -e
      mkdir -p "$1"
      rm -f "$1.img"
      truncate --size 4G "$1.img"
      mkfs.ext4 -q "$1.img"
      """;

  private static final String MOUNT =
      """
      set -e
      mount -o loop "$1.img" "$1"
      chmod 0777 "$1"
      rm -rf "$1/lost+found"
      """;

  /** This script checks the mount first, so that it never fills this machine's disk. */
  private static final String FILL =
      """
      set -e
      mountpoint -q "$1"
      read -r free size < <(stat --file-system --format '%a %S' "$1")
      fallocate --length $((free * size - ${2:-0})) "$1/filler"
      """;

  private static final String FREE =
      """
      rm -f "$1/filler"
      """;

  private static final String UNMOUNT =
      """
      ! mountpoint -q "$1" || umount --lazy "$1"
      """;

  private static final String REMOVE =
      """
      rm -f "$1.img"
      """;

  private final Cluster cluster;
  private final NodeFaults nodes;
  private final List<String> names;

  /** Creates the volumes, after removing any that an interrupted run has left. */
  public SmallVolumes(Cluster cluster, NodeFaults nodes, int count) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.names =
        IntStream.range(0, count).mapToObj(number -> STORAGE_CLASS + "-" + number).toList();
    close();
    for (String name : names) {
      cluster.await(
          "no volume " + name,
          () -> cluster.client.persistentVolumes().withName(name).get() == null);
      onNode(nodes.names().getFirst(), MAKE, name);
      nodes.names().forEach(node -> onNode(node, MOUNT, name));
      cluster.client.resource(volume(name)).create();
    }
  }

  /** Fills a unit's data volume completely. */
  public void fill(String unit) {
    fillExcept(unit, 0);
  }

  /** Fills a unit's data volume, but leaves some bytes free. */
  public void fillExcept(String unit, long freeBytes) {
    String name =
        cluster
            .client
            .persistentVolumeClaims()
            .inNamespace(cluster.namespace)
            .withName(unit + "-data")
            .require()
            .getSpec()
            .getVolumeName();
    onNode(nodes.names().getFirst(), FILL, name, String.valueOf(freeBytes));
  }

  /** Frees the space that {@link #fill} has used, on all volumes. */
  public void free() {
    names.forEach(name -> onNode(nodes.names().getFirst(), FREE, name));
  }

  /** The unmount is lazy, so running servers keep their volumes until they exit. */
  @Override
  public void close() {
    for (String name : names) {
      cluster.client.persistentVolumes().withName(name).delete();
      nodes.names().forEach(node -> onNode(node, UNMOUNT, name));
      onNode(nodes.names().getFirst(), REMOVE, name);
    }
  }

  private static PersistentVolume volume(String name) {
    return new PersistentVolumeBuilder()
        .withNewMetadata()
        .withName(name)
        .endMetadata()
        .withNewSpec()
        .withStorageClassName(STORAGE_CLASS)
        .withCapacity(Map.of("storage", new Quantity(SIZE)))
        .withAccessModes("ReadWriteOnce")
        .withPersistentVolumeReclaimPolicy("Retain")
        .withNewHostPath(FOLDER + name, "Directory")
        .endSpec()
        .build();
  }

  private void onNode(String node, String script, String volume, String... arguments) {
    var command = new ArrayList<>(nodes.inMountsOf(node));
    command.addAll(List.of("bash", "-c", script, "bash", FOLDER + volume));
    command.addAll(List.of(arguments));
    Programs.run(Path.of("."), LIMIT, command).orFail(command);
  }
}
