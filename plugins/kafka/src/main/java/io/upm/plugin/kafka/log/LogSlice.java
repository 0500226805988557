package io.upm.plugin.kafka.log;

import io.upm.spi.store.FileRange;

/**
 * Whole batches of one segment.
 *
 * @param from the first offset that it covers. Compaction may have removed that record
 * @param to the offset after its last batch
 * @param compressedBytes the size of the batches that their producers have compressed
 */
public record LogSlice(FileRange bytes, long from, long to, long compressedBytes) {
  /** An object has at most about this size, so that one partition's are transferred in parallel. */
  public static final long MAX_BYTES = 128L << 20;
}
