package io.upm.plugin.postgresql.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.airlift.compress.Compressor;
import io.airlift.compress.lz4.Lz4Compressor;
import io.airlift.compress.zstd.ZstdCompressor;
import io.upm.spi.capability.Accident;
import io.upm.testkit.fuzz.Fuzzer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalFuzzTest {

  private static final int PAGE = PageImage.PAGE_BYTES;
  private static final int SEGMENT = 4 * PAGE;
  private static final int DATABASE = 5;
  private static final int PG_CLASS = 1259;
  private static final int PG_ATTRIBUTE = 1249;
  private static final int TABLE = 16_400;
  private static final int XID = 750;

  /** The length of a record's body, its resource manager and its kind. */
  private static final int DRAFT_HEADER = 4;

  @TempDir Path data;

  @Test
  void recordsWithCorrectChecksums() throws IOException {
    assertThat(scan(segment(dropOfTable())))
        .extracting(found -> found.accident().kind())
        .containsExactly(Accident.Kind.DROP_TABLE);

    Fuzzer.of(dropOfTable(), catalogChanges(), otherRecords())
        .including(
            draft(WalTransactionEnd.RM_XACT, 0x80, new byte[0]),
            heap(CatalogReplay.DELETE, PG_CLASS, new byte[0], new byte[1]))
        .mayThrow(IOException.class)
        .run(drafts -> scan(segment(drafts)));
  }

  @Test
  void segments() {
    Fuzzer.of(withoutPadding(segment(join(dropOfTable(), otherRecords()))))
        .mayThrow(IOException.class)
        .run(bytes -> {
          Path file = Files.write(data.resolve("segment"), Arrays.copyOf(bytes, SEGMENT));
          new WalRecords(SEGMENT, SEGMENT).read(file, _ -> true);
          new WalAccidentScan(data, 17, SEGMENT, SEGMENT).read(file, Long.MAX_VALUE);
        });
  }

  /** The server writes these files while they are read, so no content is an error. */
  @Test
  void catalogFiles() throws IOException {
    Path directory = Files.createDirectories(data.resolve("base/" + DATABASE));
    byte[] map = buffer(16).putInt(0).putInt(1).putInt(PG_CLASS).putInt(PG_CLASS).array();
    Fuzzer.of(join(map, page()))
        .run(bytes -> {
          Files.write(directory.resolve("pg_filenode.map"), Arrays.copyOf(bytes, map.length));
          Files.write(
              directory.resolve("" + PG_CLASS),
              Arrays.copyOfRange(bytes, Math.min(bytes.length, map.length), map.length + PAGE));
          new CatalogFiles(data)
              .readRows(
                  DATABASE,
                  CatalogFiles.Kind.CLASS,
                  row -> row.isUserTable(17) && !row.name().isEmpty());
        });
  }

  private List<WalAccidentScan.Found> scan(byte[] segment) throws IOException {
    Path file = Files.write(data.resolve("segment"), segment);
    return new WalAccidentScan(data, 17, SEGMENT, SEGMENT).read(file, Long.MAX_VALUE);
  }

  private static byte[] dropOfTable() {
    byte[] commit =
        buffer(36)
            .putLong(1L << 49)
            .putInt(1 | 4)
            .putInt(DATABASE)
            .putInt(0)
            .putInt(1)
            .putInt(0)
            .putInt(DATABASE)
            .putInt(TABLE)
            .array();
    return join(
        pageImage(/* flags= */ 0, page(), page().length),
        draft(
            StandbyRecord.RM_STANDBY,
            0,
            mainData(buffer(16).putInt(1).putInt(XID).putInt(DATABASE).putInt(TABLE).array())),
        heap(
            CatalogReplay.DELETE,
            PG_CLASS,
            new byte[0],
            buffer(8).putInt(XID).putChar((char) 1).array()),
        draft(WalTransactionEnd.RM_XACT, 0x80, mainData(commit)));
  }

  private static byte[] catalogChanges() {
    byte[] update =
        buffer(14).putChar(4, (char) 1).put(7, (byte) 0x60).putChar(12, (char) 2).array();
    byte[] changed =
        join(
            buffer(4).putChar((char) 4).putChar((char) 100).array(),
            Arrays.copyOf(loggedRow(), 40));
    byte[] several = join(buffer(2).putChar((char) (loggedRow().length - 5)).array(), loggedRow());
    return join(
        insertedRow(PG_ATTRIBUTE),
        heap(CatalogReplay.UPDATE, PG_ATTRIBUTE, changed, update),
        heap(/* info= */ 0x70, PG_CLASS, columns(), new byte[] {1, 0}),
        draft(
            CatalogReplay.RM_HEAP2,
            0x50,
            block(PG_ATTRIBUTE, several, buffer(6).putChar(2, (char) 1).array())),
        pageImage(0x04, new byte[] {0x02, 'a', 0x0f, 1, 100}, /* holeOffset= */ 100),
        pageImage(0x08, compress(new Lz4Compressor(), page()), page().length),
        pageImage(0x10, compress(new ZstdCompressor(), page()), page().length),
        draft(WalTransactionEnd.RM_XACT, 0x20, mainData(new byte[8])));
  }

  /** A change of a user's row, a restore point, a checkpoint, and the running transactions. */
  private static byte[] otherRecords() {
    return join(
        heap(CatalogReplay.UPDATE, TABLE, new byte[20], new byte[14]),
        draft(
            0,
            0x70,
            mainData(
                buffer(24)
                    .putLong(1L << 49)
                    .put("before".getBytes(StandardCharsets.UTF_8))
                    .array())),
        draft(0, 0x10, mainData(new byte[16])),
        draft(StandbyRecord.RM_STANDBY, 0x10, mainData(new byte[24])));
  }

  private static byte[] columns() {
    return buffer(132)
        .putInt(TABLE)
        .put("orders".getBytes(StandardCharsets.UTF_8))
        .putInt(68, 2200)
        .putInt(88, TABLE)
        .put(114, (byte) 'p')
        .put(115, (byte) 'r')
        .array();
  }

  private static byte[] loggedRow() {
    return join(new byte[] {0, 0, 0, 0, 24, 0}, columns());
  }

  private static byte[] insertedRow(int catalog) {
    return heap(/* info= */ 0, catalog, loggedRow(), new byte[] {1, 0, 0});
  }

  /** The start of a page with one row. */
  private static byte[] page() {
    return buffer(188)
        .putChar(12, (char) 28)
        .putInt(24, 32 | 1 << 15 | 156 << 17)
        .putInt(32, CatalogRow.FROZEN)
        .put(32 + 22, (byte) 24)
        .put(56, columns())
        .array();
  }

  private static byte[] pageImage(int flags, byte[] stored, int holeOffset) {
    ByteBuffer header =
        buffer(25)
            .put(1, (byte) 0x10)
            .putChar(4, (char) stored.length)
            .putChar(6, (char) holeOffset)
            .put(8, (byte) flags);
    return draft(0, 0xB0, join(header.putInt(13, DATABASE).putInt(17, PG_CLASS).array(), stored));
  }

  private static byte[] compress(Compressor compressor, byte[] bytes) {
    var out = new byte[compressor.maxCompressedLength(bytes.length)];
    return Arrays.copyOf(out, compressor.compress(bytes, 0, bytes.length, out, 0, out.length));
  }

  private static byte[] heap(int info, int file, byte[] blockData, byte[] main) {
    return draft(CatalogReplay.RM_HEAP, info, block(file, blockData, main));
  }

  private static byte[] block(int file, byte[] blockData, byte[] main) {
    ByteBuffer headers =
        buffer(22).putChar(2, (char) blockData.length).putInt(8, DATABASE).putInt(12, file);
    return join(headers.put(20, (byte) 255).put(21, (byte) main.length).array(), blockData, main);
  }

  private static byte[] mainData(byte[] main) {
    return join(new byte[] {(byte) 255, (byte) main.length}, main);
  }

  /** A record without its checksum, which {@link #segment} adds after the damage. */
  private static byte[] draft(int resourceManager, int info, byte[] body) {
    return buffer(DRAFT_HEADER + body.length)
        .putChar((char) body.length)
        .put((byte) resourceManager)
        .put((byte) info)
        .put(body)
        .array();
  }

  /** Returns the second segment of a WAL, with as many records as fit. */
  private static byte[] segment(byte[] drafts) {
    ByteBuffer in = ByteBuffer.wrap(drafts).order(ByteOrder.nativeOrder());
    ByteBuffer out = buffer(SEGMENT).putLong(8, SEGMENT).putInt(36, PAGE).position(40);
    while (in.remaining() >= DRAFT_HEADER) {
      int length = Math.min(in.getChar(), in.remaining() - 2);
      ByteBuffer record =
          buffer(24 + length).putInt(24 + length).putInt(XID).put(17, in.get()).put(16, in.get());
      in.get(record.array(), 24, length);
      var checksum = new CRC32C();
      checksum.update(record.array(), 24, length);
      checksum.update(record.array(), 0, 20);
      append(record.putInt(20, (int) checksum.getValue()).array(), out);
    }
    return out.array();
  }

  private static void append(byte[] record, ByteBuffer out) {
    for (int at = 0; at < record.length && out.hasRemaining(); at++) {
      int start = out.position();
      if (start % PAGE == 0) {
        out.putChar(start + 2, (char) Math.min(at, 1))
            .putLong(start + 8, (long) SEGMENT + start)
            .putInt(start + 16, record.length - at)
            .position(start + 24);
      }
      out.put(record[at]);
    }
    out.position(Math.ceilDiv(out.position(), Long.BYTES) * Long.BYTES);
  }

  private static byte[] withoutPadding(byte[] segment) {
    int end = segment.length;
    while (segment[end - 1] == 0) {
      end--;
    }
    return Arrays.copyOf(segment, end);
  }

  private static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
  }

  private static byte[] join(byte[]... parts) {
    var all = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }
}
