package io.upm.plugin.mysql.engine;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.binlog.LogEvent;
import io.upm.plugin.mysql.binlog.LogEvents;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * The binary log file that a server wrote last. Each start begins a new file, so it identifies one
 * run of the server.
 *
 * @param file its path
 * @param server the {@code server_uuid} of its data directory
 */
record LastBinlog(Path file, String server) {
  static final String INDEX = "binlog.index";
  static final String IDENTITY = "auto.cnf";
  private static final String UUID = "server-uuid=";

  /** The offset of the flags in the first event's header, which follows the magic number. */
  private static final int FLAGS_AT = 4 + 17;

  private static final int IN_USE = 1;
  private static final int BUFFER = 64 << 10;

  /** The scan is short, because the agent can do nothing else meanwhile. */
  private static final Duration SCAN_TIMEOUT = Duration.ofSeconds(1);

  /** Returns empty if there is no binary log, or the server has no UUID yet. */
  static Optional<LastBinlog> of(MysqlDataLayout layout) throws IOException {
    Path identity = uuidFile(layout);
    if (!Files.exists(identity)) {
      return Optional.empty();
    }
    Optional<String> server =
        Files.readAllLines(identity).stream()
            .filter(line -> line.startsWith(UUID))
            .map(line -> line.substring(UUID.length()).strip())
            .findFirst();
    Optional<Path> file = file(layout);
    return server.flatMap(uuid -> file.map(last -> new LastBinlog(last, uuid)));
  }

  /** Returns only the path of the last file. */
  static Optional<Path> file(MysqlDataLayout layout) throws IOException {
    return lastIn(layout.binaryLogs().resolve(INDEX));
  }

  /** Returns the last file that an index lists, in the index's own directory. */
  static Optional<Path> lastIn(Path index) throws IOException {
    return Files.exists(index)
        ? Files.readAllLines(index).stream()
            .filter(line -> !line.isBlank())
            .reduce((former, latter) -> latter)
            .map(line -> index.resolveSibling(Path.of(line.strip()).getFileName()))
            .filter(Files::exists)
        : Optional.empty();
  }

  /** Whether the server ended without closing its binary log; false if it has none yet. */
  static boolean endedInCrash(MysqlDataLayout layout) throws IOException {
    Optional<Path> last = file(layout);
    if (last.isEmpty()) {
      return false;
    }
    try (InputStream in = Files.newInputStream(last.get())) {
      byte[] start = in.readNBytes(FLAGS_AT + 1);
      return start.length <= FLAGS_AT || (start[FLAGS_AT] & IN_USE) != 0;
    }
  }

  /**
   * Returns the file that stores the {@code server_uuid}. Without it, the server generates a new
   * one.
   */
  static Path uuidFile(MysqlDataLayout layout) {
    return layout.server().resolve(IDENTITY);
  }

  /** Returns an id that stays the same until the server starts again or its data is replaced. */
  String runId() {
    return server + "/" + file.getFileName();
  }

  /**
   * Whether the server was killed after committing transactions of its own, as a source does. If
   * the scan times out, this assumes so, which only delays the start a little.
   */
  boolean isOfKilledSource() throws IOException {
    try (InputStream in = open()) {
      byte[] start = in.readNBytes(FLAGS_AT + 1);
      if (start.length <= FLAGS_AT || (start[FLAGS_AT] & IN_USE) == 0) {
        return false;
      }
    }
    long deadline = System.nanoTime() + SCAN_TIMEOUT.toNanos();
    try (InputStream in = open()) {
      var events = new LogEvents(in);
      for (Optional<LogEvent> event = events.next(); event.isPresent(); event = events.next()) {
        boolean own =
            event.get().type() == LogEvent.GTID
                && LogEvents.parseGtid(events.wholeBody()).server().equals(server);
        if (own || System.nanoTime() > deadline) {
          return true;
        }
      }
    }
    return false;
  }

  InputStream open() throws IOException {
    return new BufferedInputStream(Files.newInputStream(file), BUFFER);
  }
}
