package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kafka.log.LocalLog;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * The files of a restore or a recovery on one broker. Each replica is on the volume that will keep
 * it, but outside the log directories. The plan is written last, and marks them as complete.
 *
 * @param id {@link #RESTORE}, or that of a recovery
 */
record StagedImport(Instance instance, String id) {
  static final String RESTORE = "restore";

  private static final String PARENT = "imports";

  /** In a replica's directory, it has the path where that was staged. Kafka ignores it. */
  private static final String ORIGIN = "upm-import";

  /** Returns those that have a folder, whether or not they are complete. */
  static List<StagedImport> all(Instance instance) {
    String[] ids = new NodeVolumes(instance).home().resolve(PARENT).toFile().list();
    return Stream.ofNullable(ids)
        .flatMap(Stream::of)
        .map(id -> new StagedImport(instance, id))
        .toList();
  }

  boolean isRestore() {
    return id.equals(RESTORE);
  }

  Collection<Path> logDirs() {
    return new NodeVolumes(instance).logDirs().values();
  }

  /** Returns its folder on the data volume. */
  Path folder() {
    return new NodeVolumes(instance).home().resolve(PARENT).resolve(id);
  }

  Path folderBeside(Path logDir) {
    return logDir.resolveSibling(PARENT).resolve(id);
  }

  Path groupsFile() {
    return folder().resolve("groups");
  }

  private Path planFile() {
    return folder().resolve("plan");
  }

  boolean isComplete() {
    return Files.exists(planFile());
  }

  ImportPlan plan() {
    return FileWork.get("The downloaded topics can't be read", () -> ImportPlan.read(planFile()));
  }

  /** Deletes the files of an earlier attempt. */
  void begin() throws IOException {
    deleteFolders();
    for (Path logDir : logDirs()) {
      OwnerOnly.directory(folderBeside(logDir));
    }
  }

  /** Flushes a replica's files, and records where they are. */
  static void keep(Path replica) throws IOException {
    Files.writeString(replica.resolve(ORIGIN), replica.toString());
    Directories.flushFiles(replica);
    Directories.flush(replica);
  }

  void complete(ImportPlan plan) throws IOException {
    Path written = folder().resolve("plan.new");
    plan.write(written);
    Directories.flush(written);
    Directories.flush(groupsFile());
    for (Path logDir : logDirs()) {
      Directories.flush(folderBeside(logDir));
    }
    Files.move(written, planFile(), StandardCopyOption.ATOMIC_MOVE);
    Directories.flush(folder());
  }

  /**
   * Moves a replica into the log directory of its volume, unless it is there already. A running
   * broker opens an existing directory for a new partition.
   *
   * @return that log directory
   */
  Path place(PartitionId partition, TopicPartition name) throws IOException {
    for (Path logDir : logDirs()) {
      Path staged = folderBeside(logDir).resolve(partition.toString());
      Path target = logDir.resolve(name.toString());
      if (Files.exists(staged) && Files.notExists(target)) {
        Files.move(staged, target, StandardCopyOption.ATOMIC_MOVE);
      }
      if (originOf(target).equals(Optional.of(staged))) {
        return logDir;
      }
    }
    throw new IOException(
        "the downloaded files of %s are missing, or another directory has that name"
            .formatted(name));
  }

  private static Optional<Path> originOf(Path replica) throws IOException {
    Path file = replica.resolve(ORIGIN);
    return Files.exists(file) ? Optional.of(Path.of(Files.readString(file))) : Optional.empty();
  }

  /** Returns its replicas in the log directories, and where each was staged. */
  private Map<Path, Path> placed() throws IOException {
    var placed = new HashMap<Path, Path>();
    for (Path logDir : logDirs().stream().filter(Files::exists).toList()) {
      try (DirectoryStream<Path> replicas = Files.newDirectoryStream(logDir)) {
        for (Path replica : replicas) {
          originOf(replica)
              .filter(origin -> origin.startsWith(folderBeside(logDir)))
              .ifPresent(origin -> placed.put(replica, origin));
        }
      }
    }
    return placed;
  }

  /** A starting broker would set aside each directory that has no topic yet, so those move back. */
  void takeBackUnused() throws IOException {
    for (var replica : placed().entrySet()) {
      if (Files.notExists(replica.getKey().resolve(LocalLog.TOPIC_ID_FILE))) {
        Files.move(replica.getKey(), replica.getValue(), StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  /**
   * Deletes all files that Kafka has not taken over.
   *
   * @param isInUse whether the broker has the partition of a directory's name
   */
  void delete(Predicate<String> isInUse) throws IOException {
    for (Path replica : placed().keySet()) {
      boolean isKept =
          Files.exists(replica.resolve(LocalLog.TOPIC_ID_FILE))
              || isInUse.test(String.valueOf(replica.getFileName()));
      Directories.delete(isKept ? replica.resolve(ORIGIN) : replica);
    }
    deleteFolders();
  }

  private void deleteFolders() throws IOException {
    Files.deleteIfExists(planFile());
    for (Path logDir : logDirs()) {
      Directories.delete(folderBeside(logDir));
    }
  }
}
