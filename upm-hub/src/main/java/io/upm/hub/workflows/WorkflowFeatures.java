package io.upm.hub.workflows;

import io.upm.hub.api.ApiRoutes;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.FleetServices;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The entry to this package. */
public final class WorkflowFeatures implements AutoCloseable {
  private @Nullable Runs runs;

  public WorkflowFeatures(FleetServices services) {}

  /** Returns the runs. Call it after {@link #addTo}. */
  public Runs runs() {
    return Objects.requireNonNull(runs);
  }

  /**
   * @param steps the routes that the steps of a workflow call
   */
  public void addTo(ApiRoutes api, ClusterRoutes steps, RunSupervisor supervisor) {}

  /** Starts to carry out runs on this replica. */
  public void startWork() {}

  @Override
  public void close() {}
}
