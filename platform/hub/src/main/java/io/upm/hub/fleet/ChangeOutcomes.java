package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Follows the changes that the operator carries out, and audits how they end. */
@FunctionalInterface
public interface ChangeOutcomes {
  /**
   * @param object as it was after the write; for a deletion, before it
   */
  record Written(ClusterWrite write, JsonNode object) {}

  /** Returns at once. */
  void follow(long auditEntry, PlannedChange change, List<Written> writes);
}
