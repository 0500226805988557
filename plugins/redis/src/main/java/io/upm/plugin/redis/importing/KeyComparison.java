package io.upm.plugin.redis.importing;

import static io.upm.plugin.redis.importing.RespConnection.elements;

import io.upm.plugin.kit.importing.TableComparison;
import io.upm.plugin.redis.RedisReleaseSeries;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares every key with the source while clients write to it, and without pausing them.
 *
 * <p>A batch of small reads runs in one transaction on the source, which also reports its offset.
 * The follower pauses at exactly that offset, and the same reads run on the target. So the replies
 * must be equal, unless something has expired in between. That is why a difference is read again.
 */
final class KeyComparison {
  private static final int BATCH = 128;
  private static final int ATTEMPTS = 5;
  private static final int MAX_DIFFERENCES = 10;
  private static final int MAX_KEPT_BYTES = 512;
  private static final int MAX_TEXT_BYTES = 32 << 10;

  /** A key's name may end in a secret, such as a session's token. */
  private static final int SHOWN_KEY_CHARACTERS = 20;

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(2);

  private final RespConnection source;
  private final RespConnection target;
  private final SourceFollower follower;
  private final ActionContext context;
  private final Set<String> differences = new LinkedHashSet<>();
  private long compared;

  /** A read, the digest of its reply on the source, and the reads that follow from that reply. */
  private record Answer(KeyRead read, String digest, List<KeyRead> next) {}

  KeyComparison(
      RespConnection source,
      RespConnection target,
      SourceFollower follower,
      ActionContext context) {
    this.source = source;
    this.target = target;
    this.follower = follower;
    this.context = context;
  }

  TableComparison run() throws IOException, InterruptedException {
    RedisInfo info = source.info();
    // From 7.2 on, this keeps the reads from changing which keys the source evicts.
    source.accepts("CLIENT", "NO-TOUCH", "ON");
    int series = RedisReleaseSeries.number(info.version());
    boolean hasFunctions = series >= RedisReleaseSeries.number("7.0");
    boolean fieldExpiry =
        series >= RedisReleaseSeries.number(info.version().contains("valkey") ? "9.0" : "7.4");
    var features = new KeyRead.Features(/* expiryTimes= */ hasFunctions, fieldExpiry);
    for (int database : RedisImportCheck.databases(info)) {
      compareDatabase(database, features, info.keys());
    }
    // Equal counts show that the target has no further keys.
    compareWhole(
        KeyRead.read("", "the number of keys", "INFO", "keyspace").viewing(KeyComparison::counts));
    if (hasFunctions) {
      compareWhole(
          KeyRead.read("", "the functions", "FUNCTION", "LIST", "WITHCODE")
              .viewing(KeyComparison::libraries));
    }
    return TableComparison.ofKeys(compared, List.copyOf(differences));
  }

  private void compareDatabase(int database, KeyRead.Features features, long total)
      throws IOException, InterruptedException {
    source.call("SELECT", String.valueOf(database));
    target.call("SELECT", String.valueOf(database));
    String cursor = "0";
    do {
      List<?> page = elements(source.call("SCAN", cursor, "COUNT", String.valueOf(BATCH)));
      cursor = String.valueOf(page.getFirst());
      Deque<KeyRead> pending = new ArrayDeque<>();
      for (Object key : elements(page.getLast())) {
        if (key instanceof String name) {
          pending.push(KeyRead.of(name, features));
          compared++;
        }
      }
      while (!pending.isEmpty() && differences.size() < MAX_DIFFERENCES) {
        var batch = new ArrayList<KeyRead>();
        while (!pending.isEmpty() && batch.size() < BATCH) {
          batch.add(pending.pop());
        }
        for (KeyRead read : findDifferences(batch, pending)) {
          differences.add(describe(read, database));
        }
      }
      context.progress(new Progress(Math.min(compared, total), total, "comparing keys"));
    } while (!cursor.equals("0") && differences.size() < MAX_DIFFERENCES);
  }

  private static String describe(KeyRead read, int database) {
    String key = RespConnection.printable(read.key());
    return "the %s of key \"%s\" in database %d"
        .formatted(
            read.aspect(),
            key.length() > SHOWN_KEY_CHARACTERS
                ? key.substring(0, SHOWN_KEY_CHARACTERS) + "..."
                : key,
            database);
  }

  private void compareWhole(KeyRead read) throws IOException, InterruptedException {
    if (!findDifferences(List.of(read), new ArrayDeque<>()).isEmpty()) {
      differences.add(read.aspect());
    }
  }

  private List<KeyRead> findDifferences(List<KeyRead> batch, Deque<KeyRead> pending)
      throws IOException, InterruptedException {
    List<KeyRead> differing = compareOnce(batch, pending);
    for (int attempt = 1; attempt < ATTEMPTS && !differing.isEmpty(); attempt++) {
      // The two servers' clocks may differ a little.
      Thread.sleep(50L * attempt);
      differing = compareOnce(differing, pending);
    }
    return differing;
  }

  /** Returns the reads whose replies differ. Those that follow from the others become pending. */
  private List<KeyRead> compareOnce(List<KeyRead> batch, Deque<KeyRead> pending)
      throws IOException, InterruptedException {
    follower.pauseAt(0);
    try {
      long offset = runOnSource(batch);
      follower.pauseAt(offset);
      var answers = new ArrayList<Answer>();
      for (KeyRead read : batch) {
        Object reply = readReply(source, read);
        answers.add(new Answer(read, digest(read, reply), read.next().apply(reply)));
      }
      awaitApplied(offset);
      write(target, batch);
      target.output().flush();
      var differing = new ArrayList<KeyRead>();
      for (Answer answer : answers) {
        if (answer.digest().equals(digest(answer.read(), readReply(target, answer.read())))) {
          answer.next().forEach(pending::push);
        } else {
          differing.add(answer.read());
        }
      }
      return differing;
    } finally {
      follower.unpause();
    }
  }

  /** Runs the batch on the source, and returns its offset. The batch's replies can then be read. */
  private long runOnSource(List<KeyRead> batch) throws IOException {
    if (!runInTransaction(batch)) {
      // A write may come between these reads. It shows as a difference, which is read again.
      writeOffsetAndBatch(batch);
      source.output().flush();
    }
    return follower.offsetIn(RedisInfo.parse(source.read(MAX_TEXT_BYTES).toString()));
  }

  /** Returns false if the source's memory is full, so that it refuses to queue commands. */
  private boolean runInTransaction(List<KeyRead> batch) throws IOException {
    RespConnection.writeCommand(source.output(), List.of("MULTI"));
    writeOffsetAndBatch(batch);
    source.send("EXEC");
    boolean queued = true;
    for (int reply = 0; reply < batch.size() + 2; reply++) {
      if (source.read(MAX_KEPT_BYTES) instanceof RespConnection.ErrorReply error) {
        if (!error.isOutOfMemory()) {
          throw new IOException(
              "the source refused a read of the comparison (%s)".formatted(error.text()));
        }
        queued = false;
      }
    }
    if (queued) {
      source.readLength('*');
    } else {
      source.read(MAX_KEPT_BYTES); // EXECABORT
    }
    return queued;
  }

  private void writeOffsetAndBatch(List<KeyRead> batch) throws IOException {
    RespConnection.writeCommand(source.output(), List.of("INFO", "replication"));
    write(source, batch);
  }

  private static void write(RespConnection server, List<KeyRead> batch) throws IOException {
    for (KeyRead read : batch) {
      RespConnection.writeCommand(server.output(), read.command());
    }
  }

  private void awaitApplied(long sourceOffset) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
    boolean passed = follower.awaitOffset(sourceOffset, CATCH_UP_TIMEOUT);
    long offset = follower.link().flush();
    while (!passed || target.info("replication").number("master_repl_offset") < offset) {
      if (!passed || System.nanoTime() > deadline) {
        throw new IOException(
            "the UnitSet did not catch up within %d s".formatted(CATCH_UP_TIMEOUT.toSeconds()));
      }
      follower.link().requireOpen();
      Thread.sleep(1);
    }
  }

  private static Object readReply(RespConnection server, KeyRead read) throws IOException {
    Object reply =
        server.read(read.command().getFirst().equals("INFO") ? MAX_TEXT_BYTES : MAX_KEPT_BYTES);
    // A key or a group may have been deleted or replaced since an earlier batch.
    if (reply instanceof RespConnection.ErrorReply(String text)
        && !text.matches("(WRONGTYPE|NOGROUP|ERR no such key).*")) {
      throw new IOException("%s was refused (%s)".formatted(read.command().getFirst(), text));
    }
    return reply;
  }

  private static String digest(KeyRead read, Object reply) {
    String text =
        reply instanceof RespConnection.ErrorReply
            ? "error"
            : KeyRead.unambiguous(read.view().apply(reply));
    return HexFormat.of()
        .formatHex(RespConnection.sha256().digest(text.getBytes(StandardCharsets.ISO_8859_1)));
  }

  private static Object counts(Object keyspace) {
    return keyspace
        .toString()
        .lines()
        .filter(line -> line.startsWith("db") && !line.contains(":keys=0,"))
        .map(line -> line.replaceFirst(",.*", ""))
        .collect(Collectors.joining(" "));
  }

  private static Object libraries(Object reply) {
    return elements(reply).stream()
        .map(library -> KeyRead.fields(library, "library_name", "library_code"))
        .filter(library -> !library.getFirst().equals(RedisImportMarker.LIBRARY))
        .map(KeyRead::unambiguous)
        .sorted()
        .toList();
  }
}
