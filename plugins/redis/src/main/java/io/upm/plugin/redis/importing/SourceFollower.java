package io.upm.plugin.redis.importing;

import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.redis.client.RedisInfo;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Replicates from the source as a replica would, and passes its snapshot and its writes to the
 * local server. It reconnects with a partial resync, but never repeats a full sync by itself,
 * because each one makes the source fork.
 */
final class SourceFollower {
  /** A source pings its replicas every 10 s by default. */
  private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(90);

  private static final Duration RECONNECT_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration ACK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration GUARD_INTERVAL = Duration.ofMillis(200);
  private static final String END_MARK = "$EOF:";
  private static final int END_MARK_LENGTH = 40;

  /** A replica ignores {@code maxmemory}. The memory limit leaves a half more for snapshots. */
  private static final int MAX_MEMORY_PERCENT = 125;

  private final ImportRelay relay;
  private final CommandFilter filter;
  private final Set<String> targetModules;
  private final String targetValkeyVersion;
  private final long maxMemory;
  private final long errorsBefore;
  private final Thread thread = Thread.ofVirtual().name("import-follower").unstarted(this::run);

  /** It is dropped at the end, because it has the password. */
  private volatile @Nullable SourceLogin login;

  private volatile @Nullable RespConnection source;
  private volatile @Nullable TargetLink link;
  private volatile String progress = "The source is preparing a snapshot.";
  private volatile String replicationId = "?";
  private volatile String failure = "";
  private volatile boolean stopped;
  private volatile boolean pausedByGuard;

  /** The source's offset up to which its writes have been passed on, and may be passed on. */
  private long offset;

  private long limit = Long.MAX_VALUE;
  private boolean passing;
  private @Nullable RespConnection retired;

  SourceFollower(ImportRelay relay, SourceLogin login, CommandFilter filter, TargetFacts target) {
    this.relay = relay;
    this.login = login;
    this.filter = filter;
    this.targetModules = target.modules();
    this.targetValkeyVersion = target.info().get("valkey_version");
    this.maxMemory = target.maxMemory();
    this.errorsBefore = target.info().number(ImportTarget.REPLICATION_ERRORS);
  }

  void start() {
    thread.start();
  }

  private void run() {
    try {
      TargetLink target = copy();
      progress = "";
      while (!stopped) {
        follow(target);
        reconnect(target);
      }
    } catch (IOException | RuntimeException e) {
      fail(String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      fail("it was interrupted");
    } finally {
      login = null;
      disconnect();
      advance(0);
    }
  }

  private TargetLink copy() throws IOException, InterruptedException {
    RespConnection connection = connect();
    Set<String> missingModules =
        SourceModules.findMissing(connection.call("INFO", "modules").toString(), targetModules);
    String[] reply = connection.call("PSYNC", "?", "-1").toString().split(" ", -1);
    if (reply.length != 3 || !reply[0].equals("FULLRESYNC") || !reply[2].matches("\\d{1,18}")) {
      throw new ProtocolException("the source did not start a full sync");
    }
    replicationId = reply[1];
    advance(Long.parseLong(reply[2]));
    String header = connection.readLine();
    RdbCopy snapshot =
        header.startsWith(END_MARK) && header.length() == END_MARK.length() + END_MARK_LENGTH
            ? RdbCopy.untilMark(connection::readBytes, header.substring(END_MARK.length()))
            : RdbCopy.ofLength(connection::readBytes, RespConnection.length(header, '$'));
    TargetLink target =
        relay.replaceData(
            filter.marker(),
            out ->
                snapshot.writeTo(
                    ModuleDataDetector.refusing(missingModules, out),
                    filter.marker(),
                    this::reportCopied));
    link = target;
    progress = "The UnitSet is loading the snapshot.";
    startAcknowledging(connection, target);
    target.awaitLoaded();
    return target;
  }

  private void reportCopied(long bytes) {
    progress = ImportFindings.size(bytes) + " of the snapshot are copied.";
  }

  private RespConnection connect() throws IOException, InterruptedException {
    awaitGuard();
    RespConnection connection = Optional.ofNullable(login).orElseThrow().open();
    source = connection;
    if (stopped) {
      throw new IOException("it was stopped");
    }
    connection.setTimeout(SILENCE_TIMEOUT);
    // With "eof", a source that is set up for diskless syncs writes no file.
    connection.call("REPLCONF", "capa", "eof", "capa", "psync2");
    if (!targetValkeyVersion.isEmpty()) {
      // Valkey 9 otherwise sends an old format, which lacks some data. Other servers refuse this.
      connection.accepts("REPLCONF", "version", targetValkeyVersion);
    }
    return connection;
  }

  private void awaitGuard() throws InterruptedException {
    try (var guard = SourceWriteGuard.beforeConnecting(Optional.ofNullable(login).orElseThrow())) {
      while (!stopped && !guard.allowsImport()) {
        pausedByGuard = true;
        Thread.sleep(ACK_INTERVAL);
      }
    } finally {
      pausedByGuard = false;
    }
  }

  /**
   * Keeps the connection alive while the source's guard allows that. The offset is always 0, so
   * that the source's {@code WAIT} never counts the import instead of a replica that could take
   * over.
   */
  private void startAcknowledging(RespConnection connection, TargetLink target) {
    var guard = SourceWriteGuard.whileConnected(Optional.ofNullable(login).orElseThrow());
    Thread.ofVirtual()
        .name("import-acks")
        .start(() -> {
          try (connection;
              guard) {
            while (target.isOpen() && guard.allowsImport()) {
              connection.send("REPLCONF", "ACK", "0");
              Thread.sleep(guard.wasEnabled() ? GUARD_INTERVAL : ACK_INTERVAL);
            }
            retire(connection);
          } catch (IOException | InterruptedException e) {
            // The follower notices that the connection is closed.
          }
        });
  }

  /** A connection that ends inside a command or a transaction would end the import. */
  private synchronized void retire(RespConnection connection) throws InterruptedException {
    retired = connection;
    awaitEndOfCommand();
  }

  /** Returns when it is stopped, or when the connection is lost between two commands. */
  private void follow(TargetLink target) throws IOException, InterruptedException {
    RespConnection connection = source;
    while (connection != null && awaitCommand(connection) && awaitPermission(connection)) {
      long start = connection.consumed();
      target.write(out -> filter.pass(connection, out));
      if (!connection.hasInput()) {
        target.flush();
      }
      advance(connection.consumed() - start);
    }
    disconnect();
  }

  private static boolean awaitCommand(RespConnection connection) {
    try {
      connection.awaitInput();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private void reconnect(TargetLink target) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + RECONNECT_TIMEOUT.toNanos();
    while (!stopped) {
      target.requireOpen();
      target.flush();
      try {
        RespConnection connection = connect();
        String reply =
            connection.call("PSYNC", replicationId, String.valueOf(offset() + 1)).toString();
        if (!reply.startsWith("CONTINUE")) {
          throw new ProtocolException(
              "the source has restarted, or its replication backlog no longer has the writes since the connection was lost");
        }
        replicationId = reply.contains(" ") ? reply.split(" ", -1)[1] : replicationId;
        startAcknowledging(connection, target);
        return;
      } catch (IOException e) {
        disconnect();
        if (e instanceof ProtocolException || System.nanoTime() > deadline) {
          throw e;
        }
        Thread.sleep(ACK_INTERVAL);
      }
    }
  }

  private void disconnect() {
    RespConnection connection = source;
    source = null;
    if (connection != null) {
      connection.close();
    }
  }

  private synchronized boolean awaitPermission(RespConnection connection)
      throws InterruptedException {
    while (offset >= limit && !stopped) {
      wait();
    }
    passing = !stopped && !connection.equals(retired);
    return passing;
  }

  private synchronized void advance(long bytes) {
    offset += bytes;
    passing = false;
    notifyAll();
  }

  synchronized long offset() {
    return offset;
  }

  /** Passes no command that begins at this offset of the source or later. */
  synchronized void pauseAt(long sourceOffset) {
    limit = sourceOffset;
    notifyAll();
  }

  void unpause() {
    pauseAt(Long.MAX_VALUE);
  }

  /** Returns the offset in a source's INFO, if that server is the one that is being followed. */
  long offsetIn(RedisInfo info) throws IOException {
    if (!info.is("master_replid", replicationId)) {
      throw new IOException("the source's address now leads to a server with another history");
    }
    return info.number("master_repl_offset");
  }

  /** Waits until the source's writes up to this offset are passed on; false after the timeout. */
  synchronized boolean awaitOffset(long sourceOffset, Duration timeout)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (offset < sourceOffset && System.nanoTime() < deadline) {
      if (stopped) {
        throw new IOException(failure.isEmpty() ? "replication was stopped" : failure);
      }
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    return offset >= sourceOffset;
  }

  TargetLink link() throws IOException {
    return Optional.ofNullable(link).orElseThrow(() -> new IOException("the copy is not complete"));
  }

  /** Stops before the kernel would kill the server. */
  void checkMemory(long usedBytes) {
    if (maxMemory > 0 && usedBytes > maxMemory / 100 * MAX_MEMORY_PERCENT) {
      fail(
          "the data have outgrown the UnitSet's maxmemory of %s"
              .formatted(ImportFindings.size(maxMemory)));
    }
  }

  private synchronized void fail(String reason) {
    if (!stopped) {
      failure = reason;
      stopped = true;
    }
    notifyAll();
  }

  /** Stops after the current command, or at once during the copy. */
  void stop() {
    fail("");
    try {
      awaitEndOfCommand();
      thread.interrupt();
      disconnect();
      thread.join(STOP_TIMEOUT);
    } catch (InterruptedException e) {
      disconnect();
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void awaitEndOfCommand() throws InterruptedException {
    long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
    while (passing && System.nanoTime() < deadline) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
  }

  String importId() {
    return filter.marker().id();
  }

  boolean isRunning() {
    return !stopped;
  }

  /** Whether it waits until the source's own replicas satisfy its {@link SourceWriteGuard}. */
  boolean isPausedByGuard() {
    return pausedByGuard;
  }

  /** Describes the copy; empty once it is complete. */
  String progress() {
    return progress;
  }

  String failure() {
    return failure;
  }

  /** The number of replicated commands that had failed on the target before the copy. */
  long errorsBefore() {
    return errorsBefore;
  }
}
