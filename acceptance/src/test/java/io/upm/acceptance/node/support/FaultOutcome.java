package io.upm.acceptance.node.support;

import io.upm.testkit.DataSafetyError;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The result of one round of a {@link StagedFault}.
 *
 * @param gap the longest time without an acknowledged row, as the client saw it
 * @param lost the number of acknowledged rows that are missing
 * @param contradictions the number of rows that a second writable server accepted
 * @param phases the duration of each of the runtime's phases in milliseconds, in order
 * @param remarks notes for the report
 * @param complaints the expectations that failed
 */
record FaultOutcome(
    StagedFault fault,
    int round,
    Duration gap,
    int lost,
    int contradictions,
    Map<String, Long> phases,
    List<String> remarks,
    List<String> complaints) {
  /** Fails with a {@link DataSafetyError} if the round lost a row or had a second writer. */
  void assertDataSafe() {
    if (lost > 0 || contradictions > 0) {
      throw new DataSafetyError(
          "%s, round %d: %d acknowledged rows are lost, and a second writer accepted %d rows. %s"
              .formatted(fault, round, lost, contradictions, complaints));
    }
  }
}
