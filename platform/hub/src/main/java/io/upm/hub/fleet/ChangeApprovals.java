package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiCall;
import java.util.Optional;

/** Decides which changes need a ticket instead of being made at once. */
@FunctionalInterface
public interface ChangeApprovals {
  /** A change that needs a ticket. */
  interface Diversion {
    /** Returns the schema {@code ApprovalNeeds}. */
    JsonNode needs();

    /**
     * Creates the ticket, and returns its number.
     *
     * @param call has the parameters confirm, reason and emergency
     */
    long createTicket(ApiCall call);
  }

  /** Returns nothing if the change needs no ticket. It only reads. */
  Optional<Diversion> divert(ChangeRequest request, PlannedChange change);
}
