package io.upm.plugin.zookeeper.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.zip.Adler32;

/**
 * Reads the transaction logs that follow a snapshot, for as long as no transaction is missing. The
 * length of a damaged record can be anything, so no record is held in memory.
 */
final class TransactionScan {
  private static final String MAGIC = "ZKLG";
  private static final int HEADER_BYTES = 16;

  /** The checksum and the length before a transaction, and the mark after it. */
  private static final int FRAME_BYTES = 13;

  /** With the default jute.maxbuffer, a server fails at a longer record even if it is partial. */
  private static final int LONGEST_PARTIAL = 2 * 1048575;

  private final byte[] buffer = new byte[1 << 16];
  private final Map<Path, Long> intactBytes = new HashMap<>();
  private final TreeSet<Long> required = new TreeSet<>();
  private Optional<String> damage = Optional.empty();
  private long lastZxid;
  private int largest;

  /** Whether transactions may have been lost since the last one that was read. */
  private boolean interrupted;

  private record Entry(long zxid, int length) {}

  /**
   * Registers the zxid of a later snapshot that the logs must reach. A follower that got that
   * snapshot from its leader has no log for it.
   */
  void mustReach(long zxid) {
    required.add(zxid);
  }

  void read(long snapshotZxid, List<Path> logs) throws IOException {
    lastZxid = snapshotZxid;
    for (Path log : logs) {
      // A crash or a full volume leaves an empty log.
      if (Files.size(log) > 0 && !readLog(log)) {
        return;
      }
    }
  }

  /** Returns false at a gap, after which nothing can be used. */
  private boolean readLog(Path log) throws IOException {
    long offset = HEADER_BYTES;
    try (DataInputStream in = ZookeeperDataFiles.open(log)) {
      byte[] header = in.readNBytes(HEADER_BYTES);
      if (header.length < HEADER_BYTES || !new String(header, UTF_8).startsWith(MAGIC)) {
        throw new StreamCorruptedException();
      }
      while (true) {
        Entry entry = nextEntry(in);
        if (entry.zxid() > lastZxid) {
          if (!follows(entry.zxid())) {
            noteDamage(
                "the transactions between 0x%x and 0x%x are missing"
                    .formatted(lastZxid, entry.zxid()));
            return false;
          }
          lastZxid = entry.zxid();
          interrupted = false;
        }
        largest = Math.max(largest, entry.length());
        offset += FRAME_BYTES + entry.length();
        intactBytes.put(log, offset);
      }
    } catch (EOFException ignored) {
      // The log has no more transactions.
    } catch (StreamCorruptedException e) {
      noteDamage("%s is damaged after zxid 0x%x".formatted(log.getFileName(), lastZxid));
      interrupted = true;
    }
    return true;
  }

  /** The first zxid of an epoch doesn't say how many transactions the previous epoch had. */
  private boolean follows(long zxid) {
    boolean beginsEpoch = (int) zxid == 1;
    return zxid == lastZxid + 1
        || (beginsEpoch && !interrupted && required.subSet(lastZxid + 1, zxid).isEmpty());
  }

  /**
   * Reads one record.
   *
   * @throws EOFException at the end of the log, or at a write that a crash interrupted
   * @throws StreamCorruptedException at a damaged record
   */
  private Entry nextEntry(DataInputStream in) throws IOException {
    long checksum = in.readLong();
    int length = in.readInt();
    var sum = new Adler32();
    long zxid = 0;
    for (int left = length; left > 0; ) {
      int read = in.readNBytes(buffer, 0, Math.min(left, buffer.length));
      if (read == 0) {
        break;
      }
      if (left == length) {
        zxid = ByteBuffer.wrap(buffer).getLong(ZookeeperDataFiles.ZXID_AT);
      }
      sum.update(buffer, 0, read);
      left -= read;
    }
    int mark = in.read();
    if (length > 0 && mark == 'B' && sum.getValue() == checksum) {
      return new Entry(zxid, length);
    }
    boolean partial = length >= 0 && length <= LONGEST_PARTIAL && mark <= 0 && isPadding(in);
    throw partial ? new EOFException() : new StreamCorruptedException();
  }

  private boolean isPadding(DataInputStream rest) throws IOException {
    var zeros = new byte[buffer.length];
    for (int read = rest.read(buffer); read > 0; read = rest.read(buffer)) {
      if (!Arrays.equals(buffer, 0, read, zeros, 0, read)) {
        return false;
      }
    }
    return true;
  }

  private void noteDamage(String fault) {
    damage = damage.or(() -> Optional.of(fault));
  }

  Map<Path, Long> intactBytes() {
    return intactBytes;
  }

  long lastZxid() {
    return lastZxid;
  }

  int largestTransaction() {
    return largest;
  }

  Optional<String> damage() {
    return damage;
  }
}
