package io.upm.testkit.simulation;

import java.util.List;

/**
 * A history that violated an invariant.
 *
 * @param seed the seed that reproduces it
 * @param rule the violated invariant
 * @param faults a minimal list of the faults that cause it
 * @param trace what happened, line by line
 */
public record Failure(long seed, String rule, List<String> faults, List<String> trace) {
  public Failure {
    faults = List.copyOf(faults);
    trace = List.copyOf(trace);
  }

  @Override
  public String toString() {
    return "seed %d: %s\nfaults that are needed for it:\n%s\nwhat happened:\n%s"
        .formatted(seed, rule, String.join("\n", faults), String.join("\n", trace));
  }
}
