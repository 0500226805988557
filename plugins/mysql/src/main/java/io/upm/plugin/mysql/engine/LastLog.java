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

/**
 * The file of the binary log that a server wrote last. Each start of a server begins a new one, so
 * it stands for one life of the server.
 *
 * @param file where it is
 * @param server {@code server_uuid} of its data directory
 */
record LastLog(Path file, String server) {
  private static final String INDEX = "binlog.index";
  private static final String IDENTITY = "auto.cnf";
  private static final String UUID = "server-uuid=";

  /** In the header of the first event, which follows the magic number. */
  private static final int FLAGS_AT = 4 + 17;

  private static final int IN_USE = 1;
  private static final int BUFFER = 64 << 10;

  /** The agent can do nothing else meanwhile. */
  private static final Duration MOST = Duration.ofSeconds(1);

  /** Empty when there is none, or its server has no name yet. */
  static Optional<LastLog> of(MysqlDataLayout layout) throws IOException {
    Path identity = identity(layout);
    if (!Files.exists(identity)) {
      return Optional.empty();
    }
    Optional<String> server =
        Files.readAllLines(identity).stream()
            .filter(line -> line.startsWith(UUID))
            .map(line -> line.substring(UUID.length()).strip())
            .findFirst();
    Optional<Path> file = file(layout);
    return server.flatMap(uuid -> file.map(last -> new LastLog(last, uuid)));
  }

  /** The file alone. */
  static Optional<Path> file(MysqlDataLayout layout) throws IOException {
    Path index = layout.binaryLogs().resolve(INDEX);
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

  /** By this file a data directory keeps its {@code server_uuid}; without it, it gets a new one. */
  static Path identity(MysqlDataLayout layout) {
    return layout.server().resolve(IDENTITY);
  }

  /** The same for as long as nothing but this life's end has happened. */
  String life() {
    return server + "/" + file.getFileName();
  }

  /**
   * Whether it is that of a server which was killed after it had committed something that was its
   * own, as a source does. Where that takes long to find out it is taken for one: it is only told
   * to start a little later, then.
   */
  boolean isOfKilledSource() throws IOException {
    try (InputStream in = open()) {
      byte[] start = in.readNBytes(FLAGS_AT + 1);
      if (start.length <= FLAGS_AT || (start[FLAGS_AT] & IN_USE) == 0) {
        return false;
      }
    }
    long end = System.nanoTime() + MOST.toNanos();
    try (InputStream in = open()) {
      var events = new LogEvents(in);
      for (Optional<LogEvent> event = events.next(); event.isPresent(); event = events.next()) {
        boolean own =
            event.get().type() == LogEvent.GTID
                && LogEvents.name(events.body(event.get().size())).server().equals(server);
        if (own || System.nanoTime() > end) {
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
