package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.binlog.Tail;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.live.OptionFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Truncates the unreplicated {@link Tail} of a killed source's binary log, so that crash recovery
 * rolls those transactions back.
 *
 * <ol>
 *   <li>Save a copy of the tail on the data volume.
 *   <li>Write a journal that says which file to truncate, and where.
 *   <li>Truncate it, remove the directories of rolled-back databases, and delete the journal.
 * </ol>
 *
 * <p>Each start first completes the journal ({@link #finish}), so a crash leaves nothing half done.
 * The truncated GTIDs must not be reused, because another server or a consumer may still have them.
 * So the server gets a new {@code server_uuid} and {@code server_id}.
 */
public final class LogCut {
  /** The name prefix of the directory with the saved tail. */
  public static final String ASIDE = "cut-";

  private static final String NOTE = "cut";

  /** InnoDB locks this file while it runs. */
  private static final String LOCKED = "ibdata1";

  /** With other settings, the binary log and InnoDB may disagree after a crash. */
  private static final Map<String, String> NEEDED =
      Map.of(
          "sync_binlog", "1",
          "innodb_flush_log_at_trx_commit", "1",
          "rpl_semi_sync_source_wait_point", "AFTER_SYNC");

  /**
   * The result of a truncation.
   *
   * @param transactions the truncated transactions
   * @param kept the name of the directory on the data volume that has their copy
   */
  public record Done(GtidSet transactions, String kept) {}

  private final MysqlDataLayout layout;
  private final Path root;

  private LogCut(MysqlDataLayout layout) {
    this.layout = layout;
    this.root = layout.server().resolveSibling("");
  }

  /**
   * Truncates the log.
   *
   * @param life the id of the killed run
   * @param known the GTID set of the server that took over
   * @return empty if there is nothing to truncate
   * @throws IOException with the reason if the truncation isn't possible; nothing is changed then
   */
  public static Optional<Done> run(MysqlDataLayout layout, String life, GtidSet known, Instant now)
      throws IOException {
    var cut = new LogCut(layout);
    try (FileChannel data =
            FileChannel.open(
                layout.server().resolve(LOCKED),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        FileLock lock = data.tryLock()) {
      if (lock == null) {
        throw new IOException("the server is running");
      }
      LastLog log =
          LastLog.of(layout)
              .filter(one -> one.life().equals(life))
              .orElseThrow(() -> new IOException("the server has been started since"));
      cut.checkSettings();
      Optional<Tail> tail;
      try (InputStream in = log.open()) {
        tail = Tail.of(in, known);
      }
      return tail.isEmpty() ? Optional.empty() : Optional.of(cut.run(log, tail.get(), now));
    }
  }

  /** Whether the server ran with the settings that make a truncation safe. */
  static boolean isAllowed(MysqlDataLayout layout) {
    try {
      new LogCut(layout).checkSettings();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Cancels a pending truncation, unless it has already changed the data directory.
   *
   * @param life the id of the killed run
   */
  public static void forget(MysqlDataLayout layout, String life) throws IOException {
    if (LastLog.of(layout).filter(log -> log.life().equals(life)).isPresent()) {
      Files.deleteIfExists(new LogCut(layout).root.resolve(NOTE));
    }
  }

  private void checkSettings() throws IOException {
    if (!Files.exists(layout.options())) {
      throw new IOException("its configuration is missing");
    }
    OptionFile options = OptionFile.in(layout.options().resolveSibling(""));
    Path persisted = layout.server().resolve(LateWrites.PERSISTED);
    String kept = Files.exists(persisted) ? Files.readString(persisted) : "";
    for (var needed : NEEDED.entrySet()) {
      String name = needed.getKey();
      boolean other =
          options
              .find(name)
              .filter(value -> !value.equalsIgnoreCase(needed.getValue()))
              .isPresent();
      if (other || kept.contains('"' + name + '"')) {
        throw new IOException("%s isn't %s".formatted(name, needed.getValue()));
      }
    }
    if (LateWrites.wereSeen(layout)) {
      throw new IOException("its commits were not always flushed to disk");
    }
  }

  private Done run(LastLog log, Tail tail, Instant now) throws IOException {
    for (String database : tail.databases()) {
      if (!isEmpty(layout.server().resolve(database))) {
        throw new IOException("the directory of database %s isn't empty".formatted(database));
      }
    }
    String kept = keep(log, tail, now);
    var note =
        new Note(
            log.file().getFileName().toString(),
            tail.at(),
            Files.size(log.file()),
            tail.databases());
    Directories.write(root.resolve(NOTE), note.text());
    apply(note);
    return new Done(tail.transactions(), kept);
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> content = Files.list(folder)) {
      return content.findAny().isEmpty();
    }
  }

  /** Saves the tail with the file's header, so that {@code mysqlbinlog} can read it. */
  private String keep(LastLog log, Tail tail, Instant now) throws IOException {
    Directories.deleteAll(root, ASIDE);
    long needed = Files.size(log.file()) - tail.at();
    if (Files.getFileStore(root).getUsableSpace() < 2 * needed) {
      throw new IOException(
          "there isn't enough disk space to save %d bytes of it".formatted(needed));
    }
    try {
      return copy(log, tail, DataExchange.asideName(ASIDE, now));
    } catch (IOException e) {
      // The server needs the disk space to start.
      Directories.deleteAll(root, ASIDE);
      throw e;
    }
  }

  private String copy(LastLog log, Tail tail, String name) throws IOException {
    Path folder = root.resolve(name).resolve(layout.binaryLogs().getFileName());
    Files.createDirectories(folder);
    Path copy = folder.resolve(log.file().getFileName());
    try (InputStream in = Files.newInputStream(log.file());
        OutputStream out = Files.newOutputStream(copy)) {
      out.write(in.readNBytes(Math.toIntExact(tail.begin())));
      in.skipNBytes(tail.at() - tail.begin());
      in.transferTo(out);
    }
    Directories.flushFiles(folder);
    Directories.flushAll(root.resolve(name));
    Directories.flush(root);
    return name;
  }

  /**
   * The journal of a truncation.
   *
   * @param log the file name
   * @param at the new size
   * @param size the original size
   * @param databases the databases whose directories must be removed
   */
  private record Note(String log, long at, long size, List<String> databases) {
    static Note read(Path file) throws IOException {
      List<String> lines = Files.readAllLines(file);
      return new Note(
          lines.get(0),
          Long.parseLong(lines.get(1)),
          Long.parseLong(lines.get(2)),
          lines.subList(3, lines.size()));
    }

    String text() {
      return "%s\n%d\n%d\n%s".formatted(log, at, size, String.join("\n", databases));
    }

    /** Whether the server has not been started since by an agent that ignored the journal. */
    boolean holds(Optional<Path> last) throws IOException {
      if (last.filter(file -> file.getFileName().toString().equals(log)).isEmpty()) {
        return false;
      }
      long now = Files.size(last.get());
      return now == size || now == at;
    }
  }

  /**
   * The identity changes first. If this is interrupted and never resumed, the remaining
   * transactions are then recognized as errant.
   */
  private void apply(Note note) throws IOException {
    DirectoryId.make(layout.server());
    Files.deleteIfExists(LastLog.identity(layout));
    Directories.flush(layout.server());
    try (FileChannel log =
        FileChannel.open(layout.binaryLogs().resolve(note.log()), StandardOpenOption.WRITE)) {
      log.truncate(note.at());
      log.force(true);
    }
    for (String database : note.databases()) {
      Path folder = layout.server().resolve(database);
      if (Files.exists(folder) && isEmpty(folder)) {
        Files.delete(folder);
      }
    }
    Directories.flush(layout.server());
    Files.deleteIfExists(root.resolve(NOTE));
    Directories.flush(root);
  }

  /** Completes a truncation that a crash interrupted. */
  static void finish(MysqlDataLayout layout) throws IOException {
    var cut = new LogCut(layout);
    Path file = cut.root.resolve(NOTE);
    if (!Files.exists(file)) {
      return;
    }
    Note note = Note.read(file);
    if (note.holds(LastLog.file(layout))) {
      cut.apply(note);
    } else {
      Files.delete(file);
    }
  }
}
