package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The WAL files of a data directory that are waiting to be archived. The server marks each as
 * ready, and keeps it until it is marked as done (xlogarchive.c). The server has no {@code
 * archive_command}, because a command that waits for the object store would delay a shutdown, and
 * with it a switchover.
 */
public record ReadyWal(Path data) {
  private static final String READY = ".ready";
  private static final String STANDBY_SIGNAL = "standby.signal";

  public static ReadyWal of(Instance instance) {
    return new ReadyWal(PostgresLayout.of(instance).data());
  }

  /**
   * Returns the data directories that were moved aside with unarchived WAL. It is archived from
   * there, so neither a rewind nor a re-clone has to wait for the object store.
   */
  public static List<ReadyWal> pendingInReplacedData(Instance instance) {
    return ArchiveSettings.of(instance).isEnabled()
        ? inReplacedData(instance).stream().filter(entry -> !entry.names().isEmpty()).toList()
        : List.of();
  }

  /** Returns all data directories that were moved aside, oldest first. */
  static List<ReadyWal> inReplacedData(Instance instance) {
    return FileWork.get(
        "the volume can't be read",
        () -> {
          try (Stream<Path> all = Files.list(instance.layout().data())) {
            return all.filter(
                    entry -> entry.getFileName().toString().startsWith(DataExchange.REPLACED))
                .filter(Files::isDirectory)
                .sorted()
                .map(entry -> of(instance).movedInto(entry))
                .toList();
          }
        });
  }

  /** Returns the unit's data directory first, then {@link #pendingInReplacedData}. */
  public static List<ReadyWal> all(Instance instance) {
    return Stream.concat(Stream.of(of(instance)), pendingInReplacedData(instance).stream())
        .toList();
  }

  /** Returns the same WAL files after their data directory was moved into a folder. */
  public ReadyWal movedInto(Path folder) {
    return new ReadyWal(folder.resolve(data.getFileName()));
  }

  /**
   * Copies the files into a folder, together with the files that identify their generation. The
   * server must be stopped.
   */
  public void copyInto(Path folder) throws IOException {
    List<String> names = names().stream().filter(name -> Files.exists(file(name))).toList();
    if (names.isEmpty()) {
      return;
    }
    ReadyWal copy = movedInto(folder);
    new DataExchange(data).checkRoom(names.size() * Files.size(file(names.getLast())));
    Files.createDirectories(copy.file("archive_status"));
    Files.createDirectories(copy.data.resolve("global"));
    for (String name :
        List.of(
            ArchiveGeneration.CONTROL_FILE,
            ArchiveGeneration.RESTORE_ID_FILE,
            FastChecksums.MARKER_FILE,
            STANDBY_SIGNAL)) {
      if (Files.exists(data.resolve(name))) {
        Files.copy(data.resolve(name), copy.data.resolve(name));
      }
    }
    // The history files record which generation a timeline belongs to.
    var needed = new TreeSet<>(new LocalWal(data).historyFiles());
    needed.addAll(names);
    for (String name : needed) {
      Files.copy(file(name), copy.file(name));
    }
    // Flush first, because a ready mark promises that its file is complete.
    Directories.flushFiles(folder);
    for (String name : names) {
      Files.createFile(copy.statusFile(name, READY));
    }
    Directories.flushAll(folder);
  }

  /** Gives up files that an interrupted rewind may have left half written. */
  public void clearReadyMarks() throws IOException {
    for (String name : names()) {
      Files.deleteIfExists(statusFile(name, READY));
    }
  }

  /** Returns the file names in the order in which the files were written. */
  public List<String> names() {
    return FileWork.get(
        "pg_wal can't be read",
        () -> {
          try (Stream<Path> marks = Files.list(file("archive_status"))) {
            return marks
                .map(mark -> mark.getFileName().toString())
                .filter(mark -> mark.endsWith(READY))
                .map(mark -> mark.substring(0, mark.length() - READY.length()))
                .sorted()
                .toList();
          } catch (NoSuchFileException none) {
            return List.of();
          }
        });
  }

  Path file(String name) {
    return data.resolve("pg_wal").resolve(name);
  }

  Duration waitingTime(String name, Instant now) {
    try {
      return Duration.between(Files.getLastModifiedTime(statusFile(name, READY)).toInstant(), now);
    } catch (IOException released) {
      return Duration.ZERO;
    }
  }

  /**
   * Lets the server recycle the file. If a crash undoes this, the file is found in the object store
   * next time.
   */
  void release(String name) throws IOException {
    if (Files.exists(file(name))) {
      Files.move(
          statusFile(name, READY), statusFile(name, ".done"), StandardCopyOption.ATOMIC_MOVE);
    } else {
      Files.deleteIfExists(statusFile(name, READY));
    }
  }

  /** Has a file archived although the server has not completed it. */
  void markReady(String name) throws IOException {
    Files.writeString(statusFile(name, READY), "");
  }

  boolean isStandby() {
    return Files.exists(data.resolve(STANDBY_SIGNAL));
  }

  /**
   * UPM clears the setting before it promotes a server, so a primary that has it was promoted
   * manually.
   */
  boolean hasPrimaryConninfo() throws IOException {
    return hasSetting("(?s)primary_conninfo = '.+'");
  }

  /** Whether the data has been a primary's or an in-sync standby's. */
  boolean isMarkedInSync() {
    return FileWork.get(
        "postgresql.auto.conf can't be read", () -> hasSetting("upm\\.standing = 'whole:.*'"));
  }

  private boolean hasSetting(String pattern) throws IOException {
    Path settings = data.resolve("postgresql.auto.conf");
    return Files.exists(settings)
        && Files.readAllLines(settings, StandardCharsets.ISO_8859_1).stream()
            .anyMatch(line -> line.matches(pattern));
  }

  private Path statusFile(String name, String state) {
    return file("archive_status").resolve(name + state);
  }
}
