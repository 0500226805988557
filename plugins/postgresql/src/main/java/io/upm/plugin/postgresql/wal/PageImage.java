package io.upm.plugin.postgresql.wal;

import io.airlift.compress.lz4.Lz4Decompressor;
import io.airlift.compress.zstd.ZstdDecompressor;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** A full-page image in the WAL. It lacks the page's unused middle, and may be compressed. */
record PageImage(ByteBuffer stored, int holeOffset, int flags) {
  static final int PAGE_BYTES = 8192;

  private static final int HAS_HOLE = 0x01;
  private static final int PGLZ = 0x04;
  private static final int LZ4 = 0x08;
  private static final int ZSTD = 0x10;
  private static final int COMPRESSED = PGLZ | LZ4 | ZSTD;
  private static final int MIN_MATCH = 3;
  private static final int LONG_MATCH = 18;

  static boolean hasHoleLength(int flags) {
    return (flags & HAS_HOLE) != 0 && (flags & COMPRESSED) != 0;
  }

  /** Returns the page. The content of its hole is arbitrary. */
  ByteBuffer restore() {
    ByteBuffer page = ByteBuffer.allocate(PAGE_BYTES).order(ByteOrder.nativeOrder());
    switch (flags & COMPRESSED) {
      case PGLZ -> expandPglz(stored.duplicate(), page);
      case LZ4 -> new Lz4Decompressor().decompress(stored.duplicate(), page);
      case ZSTD -> new ZstdDecompressor().decompress(stored.duplicate(), page);
      default -> page.put(stored.duplicate());
    }
    int afterHole = page.position() - holeOffset;
    return page.put(PAGE_BYTES - afterHole, page, holeOffset, afterHole).clear();
  }

  /** Each bit of a control byte announces a literal byte or a back reference (pg_lzcompress.c). */
  private static void expandPglz(ByteBuffer in, ByteBuffer out) {
    while (in.hasRemaining()) {
      int control = in.get();
      for (int bit = 0; bit < Byte.SIZE && in.hasRemaining(); bit++) {
        byte first = in.get();
        if ((control >> bit & 1) == 0) {
          out.put(first);
          continue;
        }
        int distance = (first & 0xF0) << 4 | Byte.toUnsignedInt(in.get());
        int length = (first & 0x0F) + MIN_MATCH;
        length += length == LONG_MATCH ? Byte.toUnsignedInt(in.get()) : 0;
        for (; length > 0; length--) {
          out.put(out.get(out.position() - distance));
        }
      }
    }
  }
}
