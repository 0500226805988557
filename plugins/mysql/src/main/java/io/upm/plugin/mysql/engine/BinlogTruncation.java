package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.binlog.UnreplicatedTail;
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
 * Truncates the unreplicated {@link UnreplicatedTail} of a killed source's binary log, so that
 * crash recovery rolls those transactions back.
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
public final class BinlogTruncation {
  /** The name prefix of the directory with the saved tail. */
  public static final String ASIDE_PREFIX = "cut-";

  private static final String JOURNAL = "cut";

  /** InnoDB locks this file while it runs. */
  private static final String LOCKED = "ibdata1";

  /** With other settings, the binary log and InnoDB may disagree after a crash. */
  private static final Map<String, String> REQUIRED_SETTINGS =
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
  public record Result(GtidSet transactions, String kept) {}

  private final MysqlDataLayout layout;
  private final Path root;

  private BinlogTruncation(MysqlDataLayout layout) {
    this.layout = layout;
    this.root = layout.server().resolveSibling("");
  }

  /**
   * Truncates the log.
   *
   * @param runId the id of the killed run
   * @param known the GTID set of the server that took over
   * @return empty if there is nothing to truncate
   * @throws IOException with the reason if the truncation isn't possible; nothing is changed then
   */
  public static Optional<Result> run(
      MysqlDataLayout layout, String runId, GtidSet known, Instant now) throws IOException {
    var truncation = new BinlogTruncation(layout);
    try (FileChannel data =
            FileChannel.open(
                layout.server().resolve(LOCKED),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        FileLock lock = data.tryLock()) {
      if (lock == null) {
        throw new IOException("the server is running");
      }
      LastBinlog log =
          LastBinlog.of(layout)
              .filter(one -> one.runId().equals(runId))
              .orElseThrow(() -> new IOException("the server has been started since"));
      truncation.checkSettings();
      Optional<UnreplicatedTail> tail;
      try (InputStream in = log.open()) {
        tail = UnreplicatedTail.of(in, known);
      }
      return tail.isEmpty() ? Optional.empty() : Optional.of(truncation.run(log, tail.get(), now));
    }
  }

  /** Whether the server ran with the settings that make a truncation safe. */
  static boolean isAllowed(MysqlDataLayout layout) {
    try {
      new BinlogTruncation(layout).checkSettings();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Cancels a pending truncation, unless it has already changed the data directory.
   *
   * @param runId the id of the killed run
   */
  public static void cancel(MysqlDataLayout layout, String runId) throws IOException {
    if (LastBinlog.of(layout).filter(log -> log.runId().equals(runId)).isPresent()) {
      Files.deleteIfExists(new BinlogTruncation(layout).root.resolve(JOURNAL));
    }
  }

  private void checkSettings() throws IOException {
    if (!Files.exists(layout.options())) {
      throw new IOException("its configuration is missing");
    }
    OptionFile options = OptionFile.in(layout.options().resolveSibling(""));
    Path persisted = layout.server().resolve(RelaxedDurability.PERSISTED);
    String kept = Files.exists(persisted) ? Files.readString(persisted) : "";
    for (var required : REQUIRED_SETTINGS.entrySet()) {
      String name = required.getKey();
      boolean other =
          options
              .find(name)
              .filter(value -> !value.equalsIgnoreCase(required.getValue()))
              .isPresent();
      if (other || kept.contains('"' + name + '"')) {
        throw new IOException("%s isn't %s".formatted(name, required.getValue()));
      }
    }
    if (RelaxedDurability.wasObserved(layout)) {
      throw new IOException("its commits were not always flushed to disk");
    }
  }

  private Result run(LastBinlog log, UnreplicatedTail tail, Instant now) throws IOException {
    for (String database : tail.databases()) {
      if (!isEmpty(layout.server().resolve(database))) {
        throw new IOException("the directory of database %s isn't empty".formatted(database));
      }
    }
    String kept = saveTail(log, tail, now);
    var journal =
        new Journal(
            log.file().getFileName().toString(),
            tail.at(),
            Files.size(log.file()),
            tail.databases());
    Directories.write(root.resolve(JOURNAL), journal.text());
    apply(journal);
    return new Result(tail.transactions(), kept);
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> content = Files.list(folder)) {
      return content.findAny().isEmpty();
    }
  }

  /** Saves the tail with the file's header, so that {@code mysqlbinlog} can read it. */
  private String saveTail(LastBinlog log, UnreplicatedTail tail, Instant now) throws IOException {
    Directories.deleteAll(root, ASIDE_PREFIX);
    long required = Files.size(log.file()) - tail.at();
    if (Files.getFileStore(root).getUsableSpace() < 2 * required) {
      throw new IOException(
          "there isn't enough disk space to save %d bytes of it".formatted(required));
    }
    try {
      return copy(log, tail, DataExchange.asideName(ASIDE_PREFIX, now));
    } catch (IOException e) {
      // The server needs the disk space to start.
      Directories.deleteAll(root, ASIDE_PREFIX);
      throw e;
    }
  }

  private String copy(LastBinlog log, UnreplicatedTail tail, String name) throws IOException {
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
  private record Journal(String log, long at, long size, List<String> databases) {
    static Journal read(Path file) throws IOException {
      List<String> lines = Files.readAllLines(file);
      return new Journal(
          lines.get(0),
          Long.parseLong(lines.get(1)),
          Long.parseLong(lines.get(2)),
          lines.subList(3, lines.size()));
    }

    String text() {
      return "%s\n%d\n%d\n%s".formatted(log, at, size, String.join("\n", databases));
    }

    /** Whether the server has not been started since by an agent that ignored the journal. */
    boolean isStillValid(Optional<Path> last) throws IOException {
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
  private void apply(Journal journal) throws IOException {
    DirectoryId.generate(layout.server());
    Files.deleteIfExists(LastBinlog.uuidFile(layout));
    Directories.flush(layout.server());
    try (FileChannel log =
        FileChannel.open(layout.binaryLogs().resolve(journal.log()), StandardOpenOption.WRITE)) {
      log.truncate(journal.at());
      log.force(true);
    }
    for (String database : journal.databases()) {
      Path folder = layout.server().resolve(database);
      if (Files.exists(folder) && isEmpty(folder)) {
        Files.delete(folder);
      }
    }
    Directories.flush(layout.server());
    Files.deleteIfExists(root.resolve(JOURNAL));
    Directories.flush(root);
  }

  /** Completes a truncation that a crash interrupted. */
  static void finish(MysqlDataLayout layout) throws IOException {
    var truncation = new BinlogTruncation(layout);
    Path file = truncation.root.resolve(JOURNAL);
    if (!Files.exists(file)) {
      return;
    }
    Journal journal = Journal.read(file);
    if (journal.isStillValid(LastBinlog.file(layout))) {
      truncation.apply(journal);
    } else {
      Files.delete(file);
    }
  }
}
