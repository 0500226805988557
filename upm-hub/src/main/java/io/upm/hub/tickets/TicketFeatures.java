package io.upm.hub.tickets;

import io.upm.hub.api.ApiRoutes;
import io.upm.hub.fleet.ChangeExecutor;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.workflows.WorkflowFeatures;

/** The entry to this package. It starts and stops the workflows, too. */
public final class TicketFeatures implements AutoCloseable {
  private final WorkflowFeatures workflows;

  public TicketFeatures(FleetServices services, ChangeExecutor executor) {
    this.workflows = new WorkflowFeatures(services);
  }

  public void addTo(ApiRoutes api, ClusterRoutes routes) {}

  /** Starts to carry out runs and to deliver webhooks on this replica. */
  public void startWork() {
    workflows.startWork();
  }

  @Override
  public void close() {
    workflows.close();
  }
}
