package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.config.PropertiesFile;
import io.upm.plugin.kafka.log.MetadataTail;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** A Unit's metadata and log directories, and the file in which UPM records their state. */
public record NodeVolumes(Instance instance) {
  private static final String META = "meta.properties";
  private static final String DISKS = "disks";

  /** The folder of Kafka's and UPM's files on the data volume. */
  public Path home() {
    return instance.layout().data().resolve("kafka");
  }

  /** The {@code metadata.log.dir}. */
  public Path metadata() {
    return home().resolve("metadata");
  }

  /** The log directories, by volume name. */
  public SortedMap<String, Path> logDirs() {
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

  public Optional<KafkaVolumeState> state() {
    Map<String, String> stored = stored();
    String directory =
        PropertiesFile.read(metadata().resolve(META)).getOrDefault("directory.id", "");
    boolean lost = !lostVolumes().isEmpty();
    return Optional.ofNullable(stored.get("token"))
        .map(token ->
            new KafkaVolumeState(
                token,
                stored.getOrDefault("cluster", ""),
                mismatch(stored).isPresent()
                    ? KafkaVolumeState.MISMATCH
                    : stored.getOrDefault("roles", ""),
                stored.getOrDefault("place", ""),
                directory,
                lost || directory.isEmpty() || usedVolumes(stored).isEmpty()));
  }

  /** The id of its cluster; empty before it has joined one. */
  public String clusterId() {
    return stored().getOrDefault("cluster", "");
  }

  /** The names of the volumes that had partitions and are now empty. */
  List<String> lostVolumes() {
    List<String> usedVolumes = usedVolumes(stored());
    return logDirs().entrySet().stream()
        .filter(log ->
            usedVolumes.contains(log.getKey()) && Files.notExists(log.getValue().resolve(META)))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Whether it must run as a controller without its broker, because it has its metadata but has
   * lost partitions. The quorum may need its vote before UPM can determine whether the broker may
   * start.
   */
  boolean runsOnlyController() {
    return KafkaEngine.roles(instance).equals(KafkaEngine.COMBINED)
        && !lostVolumes().isEmpty()
        && Files.exists(metadata().resolve(META));
  }

  /** The health facts that report the volumes to the topology. */
  Map<String, String> facts() {
    Map<String, String> stored = stored();
    var facts = new TreeMap<String, String>();
    Optional<KafkaVolumeState> volumeState = state();
    volumeState.ifPresent(one -> facts.put(KafkaVolumeState.FACT, one.text()));
    if (volumeState.filter(KafkaVolumeState::blank).isPresent()) {
      facts.put(KafkaVolumeState.INTACT_PARTITIONS, String.join(",", intactPartitions()));
    }
    foreignOwner(stored).ifPresent(host -> facts.put(KafkaVolumeState.OWNER, host));
    if (stored.containsKey(KafkaVolumeState.HAD_BROKERS)) {
      facts.put(KafkaVolumeState.HAD_BROKERS, "true");
    }
    return facts;
  }

  private List<String> intactPartitions() {
    return logDirs().values().stream()
        .filter(log -> Files.exists(log.resolve(META)))
        .flatMap(log -> Stream.of(Objects.requireNonNullElse(log.toFile().list(), new String[0])))
        .filter(name -> name.matches("[A-Za-z0-9._-]+-\\d+"))
        .sorted()
        .toList();
  }

  private Optional<String> foreignOwner(Map<String, String> stored) {
    return Optional.ofNullable(stored.get("host"))
        .filter(host -> !host.equals(instance.identity().host()));
  }

  /** Why the server must not start with these volumes, whatever the topology decides. */
  public Optional<String> mismatch() {
    return mismatch(stored());
  }

  private Optional<String> mismatch(Map<String, String> stored) {
    if (usedVolumes(stored).isEmpty()) {
      return Optional.empty();
    }
    Optional<String> owner = foreignOwner(stored);
    if (owner.isPresent()) {
      return Optional.of(
          ("its volume belongs to %s, and works only with that name and namespace;"
                  + " keep it if it is the only copy of the data")
              .formatted(owner.get()));
    }
    if (!KafkaEngine.roles(instance).equals(stored.get("roles"))) {
      return Optional.of(
          "its data was formatted for mode %s: revert spec.topology.mode"
              .formatted(stored.get("roles")));
    }
    return usedVolumes(stored).stream()
        .filter(name -> !logDirs().containsKey(name))
        .findFirst()
        .map(
            "it may have partitions on volume %s: add that volume to spec.storages again"
                ::formatted);
  }

  /**
   * The name of the metadata volume, if Linux has remounted it read-only. Kafka notices that only
   * when it writes. Other volumes are not checked, because the node keeps voting and serving
   * without them.
   */
  Optional<String> readOnlyVolume() {
    return Optional.of("data").filter(_ -> isReadOnly(metadata().resolve(META)));
  }

  /** Tries to open the file, because the mount table may be stale after an I/O error. */
  private static boolean isReadOnly(Path file) {
    try (FileChannel _ = FileChannel.open(file, StandardOpenOption.WRITE)) {
      return false;
    } catch (IOException e) {
      return String.valueOf(e.getMessage()).contains("Read-only file system");
    }
  }

  /** Initializes a volume whose cluster id the topology will assign. */
  void initialize() {
    store(identity(""));
  }

  /**
   * Initializes a broker's volume with its controllers' cluster id. It still waits for the
   * topology.
   */
  void initialize(ControllersClaim.Claimed controllers) {
    Map<String, String> values = identity(controllers.cluster());
    if (controllers.hadBrokers()) {
      values.put(KafkaVolumeState.HAD_BROKERS, "true");
    }
    store(values);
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

  /**
   * Formats the volumes for the cluster, and bootstraps the cluster if its id is this node's token.
   * Nothing is deleted.
   */
  public void place(KafkaVolumeState volumeState, String cluster, String place, NodeStart start) {
    if (volumeState.token().equals(cluster) && volumeState.directoryId().isEmpty()) {
      start.formatAsFirstVoter(cluster);
    }
    if (volumeState.token().equals(cluster)) {
      new BootstrapRecords(instance).addToNewCluster();
    }
    format(metadata(), cluster);
    logDirs().values().forEach(log -> format(log, cluster));
    storePlacement(cluster, place);
    new BootstrapRecords(instance).delete();
  }

  /**
   * Gives the empty metadata directory a voter's previous id. A broker's directories stay
   * unformatted, so it runs only as a controller until it is placed. The id is written last: after
   * a crash before that, the volume still counts as empty.
   */
  public void restoreVoter(String cluster, String directory, int epoch) {
    if (!KafkaEngine.isBroker(instance)) {
      logDirs().values().forEach(log -> format(log, cluster));
    }
    storePlacement(cluster, NodePlacement.NONE.text());
    writeQuorumState(epoch);
    format(metadata(), cluster, directory);
  }

  /** Writes the state of a controller that has neither voted nor seen a leader in that epoch. */
  private void writeQuorumState(int epoch) {
    Path partition = metadata().resolve(MetadataTail.PARTITION);
    String state =
        """
        {"clusterId":"","leaderId":-1,"leaderEpoch":%s,"votedId":-1,"appliedOffset":0,"currentVoters":[],"data_version":0}\
        """
            .formatted(epoch);
    FileWork.run(
        "a volume can't be written to",
        () -> {
          OwnerOnly.write(
              Files.createDirectories(partition).resolve("quorum-state"), List.of(state));
          Directories.flush(partition);
        });
  }

  private void storePlacement(String cluster, String place) {
    var disks = new TreeSet<>(usedVolumes(stored()));
    disks.addAll(logDirs().keySet());
    Map<String, String> placed = identity(cluster);
    placed.putAll(
        Map.of("place", place, "host", instance.identity().host(), DISKS, String.join(",", disks)));
    store(placed);
  }

  /** Formats volumes that were added after the node joined. They never had partitions. */
  void addVolumes(KafkaVolumeState volumeState) {
    Map<String, String> stored = stored();
    if (!usedVolumes(stored).containsAll(logDirs().keySet())) {
      logDirs().values().forEach(log -> format(log, volumeState.clusterId()));
      stored.put(DISKS, String.join(",", logDirs().keySet()));
      store(stored);
    }
  }

  /**
   * A joining node needs only {@code meta.properties}. Kafka's storage tool would cost a JVM start.
   */
  private void format(Path directory, String cluster) {
    format(directory, cluster, Uuid.randomUuid().toString());
  }

  private void format(Path directory, String cluster, String id) {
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
              id));
    }
  }

  private static List<String> usedVolumes(Map<String, String> stored) {
    return NamesFact.split(stored.getOrDefault(DISKS, ""));
  }

  private Map<String, String> stored() {
    return PropertiesFile.read(home().resolve("upm.properties"));
  }

  private void store(Map<String, String> values) {
    PropertiesFile.write(home().resolve("upm.properties"), values);
  }
}
