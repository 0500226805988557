package io.upm.testkit.leak;

import org.jspecify.annotations.Nullable;

/**
 * A map whose keys are addresses of objects, none of them 0. It is asked for every reference in a
 * heap, several times, so it makes no objects for that.
 */
final class ByAddress<V> {
  /** 2^64 by the golden ratio: spreads addresses, which are multiples of 8 and lie side by side. */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private long[] keys = new long[64];
  private @Nullable Object[] values = new Object[64];
  private int size;

  @SuppressWarnings("unchecked")
  @Nullable V get(long address) {
    return (V) values[slot(address)];
  }

  boolean contains(long address) {
    return address != 0 && keys[slot(address)] == address;
  }

  void put(long address, V value) {
    if (2 * (size + 1) > keys.length) {
      grow();
    }
    int slot = slot(address);
    size += keys[slot] == address ? 0 : 1;
    keys[slot] = address;
    values[slot] = value;
  }

  /** Where it is, or would be. */
  private int slot(long address) {
    int last = keys.length - 1;
    int slot = (int) ((address * SPREAD) >>> 32) & last;
    while (keys[slot] != address && keys[slot] != 0) {
      slot = (slot + 1) & last;
    }
    return slot;
  }

  @SuppressWarnings("unchecked")
  private void grow() {
    long[] formerKeys = keys;
    @Nullable Object[] formerValues = values;
    keys = new long[2 * formerKeys.length];
    values = new Object[keys.length];
    size = 0;
    for (int i = 0; i < formerKeys.length; i++) {
      if (formerKeys[i] != 0) {
        put(formerKeys[i], (V) formerValues[i]);
      }
    }
  }
}
