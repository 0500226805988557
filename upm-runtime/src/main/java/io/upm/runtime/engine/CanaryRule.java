package io.upm.runtime.engine;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * Selects the UnitSets that get a new plugin version first. The result is the same in every
 * process, and a set that is selected at some percentage is also selected at a higher one.
 *
 * @param percent share of all sets; used if there are no labels
 * @param labels labels that selected sets must have; empty to select by percentage
 */
public record CanaryRule(int percent, Map<String, String> labels) {
  private static final int BUCKETS = 100;

  public CanaryRule {
    labels = Map.copyOf(labels);
  }

  /** Returns whether the set with these labels is selected. */
  public boolean selects(SetRef set, Map<String, String> setLabels) {
    return labels.isEmpty()
        ? bucket(set) < percent
        : setLabels.entrySet().containsAll(labels.entrySet());
  }

  /** Hashes the set's name uniformly to a number from 0 to 99. */
  private static int bucket(SetRef set) {
    var sum = new CRC32();
    sum.update(set.fullName().getBytes(StandardCharsets.UTF_8));
    return (int) (sum.getValue() % BUCKETS);
  }
}
