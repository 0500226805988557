package io.upm.testkit.simulation;

import java.util.Map;
import java.util.Optional;

/**
 * The result of many histories.
 *
 * @param failure the failed history with the lowest seed
 * @param tally event counts from the successful histories: steps by kind, and what the model
 *     counted
 */
public record Outcome(Optional<Failure> failure, Map<String, Long> tally) {
  public Outcome {
    tally = Map.copyOf(tally);
  }
}
