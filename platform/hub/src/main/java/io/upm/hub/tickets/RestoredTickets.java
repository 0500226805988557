package io.upm.hub.tickets;

import org.jdbi.v3.core.Handle;

/** What a restore of the hub's store changes about tickets. */
public final class RestoredTickets {
  private static final int SKIPPED_NUMBERS = 1000;

  private RestoredTickets() {}

  /**
   * Webhooks and Kubernetes' audit log still know the tickets that were requested after the backup,
   * so new ones must not get their numbers.
   */
  public static void skipNumbers(Handle handle) {
    handle.execute(
        "UPDATE ticket_counter SET last_ticket = last_ticket + ? WHERE id = 1", SKIPPED_NUMBERS);
  }
}
