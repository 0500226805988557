package io.upm.acceptance.node;

import io.upm.testkit.DataSafetyError;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What came of one {@link StagedFault}.
 *
 * @param gap longest time without an acknowledged row, as the client saw it
 * @param lost how many acknowledged rows are missing
 * @param contradictions how often a server took a row beside another one that takes writes
 * @param phases milliseconds by what the runtime did, in order
 * @param remarks what is worth knowing
 * @param complaints what is not as it should be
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
