package io.upm.plugin.zookeeper.engine;

import java.util.Optional;

/**
 * Warns of writes that are too large for the heap. A server keeps its last 500 transactions in
 * memory, each more than once, and can't be told to keep fewer (ZKDatabase.commitLogCount).
 */
final class HeapAdvice {
  /** 500 transactions, two copies of each, and half as much again for everything else. */
  private static final long HEAP_PER_BYTE = 1500;

  private HeapAdvice() {}

  /** Empty if the heap can hold 500 writes of that size. */
  static Optional<String> forLargestWrite(long bytes, long heapMiB) {
    long needed = bytes * HEAP_PER_BYTE;
    if (needed <= heapMiB << 20) {
      return Optional.empty();
    }
    return Optional.of(
        ("Clients write znodes so large that the members can run out of memory, as ZooKeeper keeps"
                + " its last 500 writes in the heap: raise spec.resources.limits.memory to %dGi")
            .formatted(Math.ceilDiv(2 * needed, 1L << 30)));
  }
}
