package io.upm.hub.tickets;

/**
 * What a ticket changes.
 *
 * @param project empty for a change of the whole cluster
 */
record TicketTarget(String cluster, String project, String object) {
  String place() {
    return cluster + "/" + project;
  }
}
