package io.upm.plugin.kit.recovery;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.spi.PluginException;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data directory of an inspected server into which logs are replayed. Users query a copy of it,
 * so nothing that they do affects a later replay or the export.
 *
 * <p>It is valid only while it has a position. That is deleted before each change, and written when
 * the changed data are flushed. So after a crash or a failed replay, the backup is restored again.
 *
 * @param folder has the data directory, and temporary files during a replay
 */
public record ReplayBase(Path folder) {
  private static final String UNTIL = "until";

  /**
   * A copy's modification time is this much before its original's. So a write to either makes them
   * differ, even with the coarsest timestamps.
   */
  private static final Duration COPY_TIME_OFFSET = Duration.ofHours(1);

  /** Returns empty unless the server is inspected. */
  public static Optional<ReplayBase> of(Instance instance) {
    return Optional.of(instance)
        .filter(RecoveryActions::isInspected)
        .map(inspected -> new ReplayBase(inspected.layout().data().resolve("replay")));
  }

  public Path data() {
    return folder.resolve("data");
  }

  /** Returns what was {@linkplain #save saved}, or empty if the data are missing or invalid. */
  public Optional<Map<String, String>> position() {
    if (Files.notExists(positionFile())) {
      return Optional.empty();
    }
    var saved = new Properties();
    FileWork.run(
        "the position of the replay can't be read",
        () -> saved.load(new StringReader(Files.readString(positionFile()))));
    return Optional.of(
        saved.stringPropertyNames().stream()
            .collect(Collectors.toMap(name -> name, saved::getProperty)));
  }

  /** Whether the data are valid, and were replayed up to this target. */
  public boolean isAt(String until) {
    return position().filter(saved -> until.equals(saved.get(UNTIL))).isPresent();
  }

  /** Returns the refusal of a target that the replay has passed. */
  public PluginException refusalOfEarlier(String until) {
    return PluginException.user(
        "%s is earlier than %s, and a replay can't go back. For an earlier target, start another recovery."
            .formatted(until, position().orElseThrow().get(UNTIL)));
  }

  /** Call this before the data are changed. */
  public void invalidate() throws IOException {
    Files.deleteIfExists(positionFile());
    Directories.flush(Files.createDirectories(folder));
  }

  /** Leaves an empty folder, for a restore of the backup. */
  public void clear() throws IOException {
    invalidate();
    Directories.deleteAll(folder, "");
  }

  /** Makes the data valid, and deletes the temporary files. Their server must have stopped. */
  public void save(String until, Map<String, String> position) throws IOException {
    for (Path entry : entries(folder)) {
      if (!entry.equals(data()) && !entry.equals(positionFile())) {
        Directories.delete(entry);
      }
    }
    Directories.flushFiles(folder);
    Directories.flushAll(folder);
    var saved = new Properties();
    saved.putAll(position);
    saved.put(UNTIL, until);
    var text = new StringWriter();
    saved.store(text, null);
    Directories.write(positionFile(), text.toString());
  }

  /**
   * Creates a copy of the data. It consumes the server's current data directory, and copies only
   * the files that differ. So the server has no data until the caller has swapped the copy in.
   */
  public void copyTo(Path newData, DataExchange served) throws IOException {
    if (served.hasData()) {
      Files.move(served.data(), newData, StandardCopyOption.ATOMIC_MOVE);
    }
    for (Path companion : served.companions()) {
      Directories.delete(companion);
    }
    mirror(data(), newData);
  }

  private static void mirror(Path original, Path copy) throws IOException {
    if (Files.isDirectory(original, LinkOption.NOFOLLOW_LINKS)) {
      mirrorDirectory(original, copy);
    } else if (Files.isSymbolicLink(original)) {
      throw PluginException.user(
          "The data have the symbolic link %s, so they can't be inspected. Recover without an inspection."
              .formatted(original));
    } else {
      FileTime time =
          FileTime.fromMillis(
              Files.getLastModifiedTime(original).toMillis() - COPY_TIME_OFFSET.toMillis());
      if (!Files.isRegularFile(copy, LinkOption.NOFOLLOW_LINKS)
          || Files.size(copy) != Files.size(original)
          || !Files.getLastModifiedTime(copy).equals(time)) {
        Directories.delete(copy);
        Files.setLastModifiedTime(Files.copy(original, copy), time);
      }
    }
  }

  private static void mirrorDirectory(Path original, Path copy) throws IOException {
    if (!Files.isDirectory(copy, LinkOption.NOFOLLOW_LINKS)) {
      Files.deleteIfExists(copy);
      Files.copy(original, copy);
    }
    for (Path entry : entries(copy)) {
      if (Files.notExists(original.resolve(entry.getFileName()))) {
        Directories.delete(entry);
      }
    }
    for (Path entry : entries(original)) {
      mirror(entry, copy.resolve(entry.getFileName()));
    }
  }

  private static List<Path> entries(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.toList();
    }
  }

  private Path positionFile() {
    return folder.resolve("position");
  }
}
