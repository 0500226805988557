package io.upm.agent;

/**
 * Triggers a garbage collection when the heap has grown. The serial collector collects its old
 * generation only at the maximum size, so an idle agent with 10 MiB of live objects would otherwise
 * hold three times as much.
 */
final class HeapTrimmer {
  private static final long GROWTH_BYTES = 2L << 20;

  private long bytesAfterLastGc;

  /** Collects garbage if the heap has grown enough. A collection takes about 20 ms. */
  void trimIfGrown() {
    if (Runtime.getRuntime().totalMemory() - bytesAfterLastGc >= GROWTH_BYTES) {
      System.gc();
      bytesAfterLastGc = Runtime.getRuntime().totalMemory();
    }
  }
}
