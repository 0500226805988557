package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.config.PropertiesFile;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/** A unit's directories for metadata and partitions, and UPM's note beside them. */
public record NodeVolumes(Instance instance) {
  private static final String META = "meta.properties";
  private static final String DISKS = "disks";

  Path home() {
    return instance.layout().data().resolve("kafka");
  }

  Path metadata() {
    return home().resolve("metadata");
  }

  /** Directories for partitions, by the names of their volumes. */
  SortedMap<String, Path> logs() {
    var logs = new TreeMap<>(Map.of("data", home().resolve("logs")));
    instance
        .layout()
        .volumes()
        .forEach((name, path) -> {
          if (name.matches("disk[2-4]") && KafkaEngine.isBroker(instance)) {
            logs.put(name, path.resolve("kafka/logs"));
          }
        });
    return logs;
  }

  public Optional<NodeNote> note() {
    Map<String, String> stored = stored();
    String directory =
        PropertiesFile.read(metadata().resolve(META)).getOrDefault("directory.id", "");
    boolean lost =
        logs().entrySet().stream()
            .anyMatch(log ->
                used(stored).contains(log.getKey())
                    && Files.notExists(log.getValue().resolve(META)));
    return Optional.ofNullable(stored.get("token"))
        .map(token ->
            new NodeNote(
                token,
                stored.getOrDefault("cluster", ""),
                misfit(stored).isPresent() ? NodeNote.MISFIT : stored.getOrDefault("roles", ""),
                stored.getOrDefault("place", ""),
                directory,
                lost || directory.isEmpty() || used(stored).isEmpty()));
  }

  /** Why its server must not start with them, whatever the topology says. */
  public Optional<String> misfit() {
    return misfit(stored());
  }

  private Optional<String> misfit(Map<String, String> stored) {
    if (used(stored).isEmpty()) {
      return Optional.empty();
    }
    if (!instance.identity().host().equals(stored.get("host"))) {
      return Optional.of(
          "its volume is that of %s, in whose name it would act: give it an empty one"
              .formatted(stored.get("host")));
    }
    if (!KafkaEngine.roles(instance).equals(stored.get("roles"))) {
      return Optional.of(
          "its data were made for mode %s: set spec.topology.mode back"
              .formatted(stored.get("roles")));
    }
    return used(stored).stream()
        .filter(name -> !logs().containsKey(name))
        .findFirst()
        .map("it may have partitions on volume %s: put that back into spec.storages"::formatted);
  }

  /**
   * Name of the volume with the metadata, if Linux has made it read-only; Kafka notices that only
   * when it writes. Without any other it goes on voting and serving.
   */
  Optional<String> readOnly() {
    return Optional.of("data").filter(_ -> isReadOnly(metadata().resolve(META)));
  }

  /** It is tried, as the table of mounts may still say otherwise after an error. */
  private static boolean isReadOnly(Path file) {
    try (FileChannel _ = FileChannel.open(file, StandardOpenOption.WRITE)) {
      return false;
    } catch (IOException e) {
      return String.valueOf(e.getMessage()).contains("Read-only file system");
    }
  }

  /** Of a volume that waits for the topology; brokers know by then whose they are. */
  void begin(String cluster) {
    store(identity(cluster));
  }

  private Map<String, String> identity(String cluster) {
    return new TreeMap<>(
        Map.of(
            "token",
            Uuid.randomUuid().toString(),
            "cluster",
            cluster,
            "roles",
            KafkaEngine.roles(instance)));
  }

  /** Makes it a node of that cluster, and its founder if that is its token. Nothing is deleted. */
  public void place(NodeNote note, String cluster, String place, NodeStart start) {
    if (note.token().equals(cluster) && note.directory().isEmpty()) {
      start.found(cluster);
    }
    format(metadata(), cluster);
    logs().values().forEach(log -> format(log, cluster));
    var disks = new TreeSet<>(used(stored()));
    disks.addAll(logs().keySet());
    Map<String, String> placed = identity(cluster);
    placed.putAll(
        Map.of("place", place, "host", instance.identity().host(), DISKS, String.join(",", disks)));
    store(placed);
  }

  /** Volumes that were added since it was placed never had partitions. */
  void addVolumes(NodeNote note) {
    Map<String, String> stored = stored();
    if (!used(stored).containsAll(logs().keySet())) {
      logs().values().forEach(log -> format(log, note.cluster()));
      stored.put(DISKS, String.join(",", logs().keySet()));
      store(stored);
    }
  }

  /** All that Kafka needs of one who joins; its tool for that would cost a start of Java. */
  private void format(Path directory, String cluster) {
    if (Files.notExists(directory.resolve(META))) {
      PropertiesFile.write(
          directory.resolve(META),
          Map.of(
              "version",
              "1",
              "cluster.id",
              cluster,
              "node.id",
              String.valueOf(KafkaEngine.id(instance)),
              "directory.id",
              Uuid.randomUuid().toString()));
    }
  }

  private static List<String> used(Map<String, String> stored) {
    return NamesFact.split(stored.getOrDefault(DISKS, ""));
  }

  private Map<String, String> stored() {
    return PropertiesFile.read(home().resolve("upm.properties"));
  }

  private void store(Map<String, String> values) {
    PropertiesFile.write(home().resolve("upm.properties"), values);
  }
}
