package io.upm.testkit.simulation;

import java.util.BitSet;

/** The rows that clients wrote, by number, and which of them were acknowledged. */
public final class Writes {
  private final BitSet acknowledged = new BitSet();
  private int last;
  private int count;

  int next() {
    return ++last;
  }

  /** Records that a row was acknowledged to its client. */
  public void acknowledge(int row) {
    count += acknowledged.get(row) ? 0 : 1;
    acknowledged.set(row);
  }

  public boolean isAcknowledged(int row) {
    return acknowledged.get(row);
  }

  /** Returns how many rows were acknowledged. */
  public int acknowledged() {
    return count;
  }

  /** Returns the acknowledged rows that are not among these. */
  public BitSet missingIn(BitSet rows) {
    var missing = (BitSet) acknowledged.clone();
    missing.andNot(rows);
    return missing;
  }
}
