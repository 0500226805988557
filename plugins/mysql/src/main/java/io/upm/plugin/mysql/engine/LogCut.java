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
 * Cuts off what a killed source had in its binary log and nobody else has, so that it starts
 * without it ({@link Tail}).
 *
 * <ol>
 *   <li>keep what is cut off beside the data;
 *   <li>note on disk what is to be cut, and where;
 *   <li>cut, remove what nobody else removes, and strike the note.
 * </ol>
 *
 * <p>A start goes on from the note ({@link #finish}), so that a crash leaves nothing half done. Its
 * numbers must not be given out again, as somebody may still have transactions of that name: so the
 * server is another one from then on, with a {@code server_uuid} and a {@code server_id} of its
 * own.
 */
public final class LogCut {
  /** Beginning of the names of what was cut off. */
  public static final String ASIDE = "cut-";

  private static final String NOTE = "cut";

  /** InnoDB locks it while it runs. */
  private static final String LOCKED = "ibdata1";

  /** A server that was told otherwise may lack in one place what it has in the other. */
  private static final Map<String, String> NEEDED =
      Map.of(
          "sync_binlog", "1",
          "innodb_flush_log_at_trx_commit", "1",
          "rpl_semi_sync_source_wait_point", "AFTER_SYNC");

  /**
   * What was done.
   *
   * @param transactions that are cut off
   * @param kept name of the directory, beside the data directory, that they are in
   */
  public record Done(GtidSet transactions, String kept) {}

  private final MysqlDataLayout layout;
  private final Path root;

  private LogCut(MysqlDataLayout layout) {
    this.layout = layout;
    this.root = layout.server().resolveSibling("");
  }

  /**
   * Cuts.
   *
   * @param life of the server, whose end this is about
   * @param known transactions of the server that took over
   * @return empty when there is nothing that it lacks
   * @throws IOException when that can't be done; says why, and nothing is changed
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
        throw new IOException("the server runs");
      }
      LastLog log =
          LastLog.of(layout)
              .filter(one -> one.life().equals(life))
              .orElseThrow(() -> new IOException("the server was started since"));
      cut.checkSettings();
      Optional<Tail> tail;
      try (InputStream in = log.open()) {
        tail = Tail.of(in, known);
      }
      return tail.isEmpty() ? Optional.empty() : Optional.of(cut.run(log, tail.get(), now));
    }
  }

  /** Whether the server ran with settings by which a cut does what it should. */
  static boolean isAllowed(MysqlDataLayout layout) {
    try {
      new LogCut(layout).checkSettings();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Has a server start with all that it has, unless the cut has begun.
   *
   * @param life of the server, whose end this is about
   */
  public static void forget(MysqlDataLayout layout, String life) throws IOException {
    if (LastLog.of(layout).filter(log -> log.life().equals(life)).isPresent()) {
      Files.deleteIfExists(new LogCut(layout).root.resolve(NOTE));
    }
  }

  private void checkSettings() throws IOException {
    if (!Files.exists(layout.options())) {
      throw new IOException("its configuration isn't there");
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
      throw new IOException("what it committed wasn't always on disk");
    }
  }

  private Done run(LastLog log, Tail tail, Instant now) throws IOException {
    for (String database : tail.databases()) {
      if (!isEmpty(layout.server().resolve(database))) {
        throw new IOException("the folder of database %s isn't empty".formatted(database));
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

  /** As a file that {@code mysqlbinlog} reads: with what each begins with. */
  private String keep(LastLog log, Tail tail, Instant now) throws IOException {
    Directories.deleteAll(root, ASIDE);
    long needed = Files.size(log.file()) - tail.at();
    if (Files.getFileStore(root).getUsableSpace() < 2 * needed) {
      throw new IOException("there is no room to keep %d bytes of it".formatted(needed));
    }
    try {
      return copy(log, tail, DataExchange.asideName(ASIDE, now));
    } catch (IOException e) {
      // The server needs the room for its start.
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
   * What is being cut.
   *
   * @param log name of the file
   * @param at where it is to end
   * @param size that it had
   * @param databases whose folders are to go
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

    /** Whether the server has not been started since by somebody who didn't see it. */
    boolean holds(Optional<Path> last) throws IOException {
      if (last.filter(file -> file.getFileName().toString().equals(log)).isEmpty()) {
        return false;
      }
      long now = Files.size(last.get());
      return now == size || now == at;
    }
  }

  /** Should it end half-way and nobody go on with it, the rest is seen to be another server's. */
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

  /** Goes on with what a crash interrupted. */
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
