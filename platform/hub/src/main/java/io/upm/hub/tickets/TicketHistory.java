package io.upm.hub.tickets;

import java.net.URI;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Stores a change of a ticket with its event, and queues that for the webhooks, in one transaction.
 */
record TicketHistory(Optional<URI> publicUrl) {
  /**
   * @param locked by this transaction, again for each event
   */
  void record(Handle transaction, TicketTable.Stored locked, Ticket changed, TicketEvent event) {
    Ticket ticket = changed.updatedAt(event.time());
    TicketTable.update(transaction, ticket);
    TicketTable.insertEvent(transaction, locked, event);
    WebhookTable.enqueue(transaction, event, WebhookEvent.of(ticket, event, publicUrl));
  }

  /** Records an event that changes nothing else. */
  void append(Handle transaction, long number, TicketEvent event) {
    TicketTable.Stored locked = TicketTable.lock(transaction, number);
    record(transaction, locked, locked.ticket(), event);
  }
}
