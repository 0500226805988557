package io.upm.hub.workflows;

import io.upm.hub.api.ApiRoutes;
import io.upm.hub.fleet.ChangeOutcomes;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.workflows.definition.StepRoutes;
import io.upm.hub.workflows.definition.WorkflowCatalog;
import io.upm.hub.workflows.run.OutcomeWatcher;
import io.upm.hub.workflows.run.RunStore;
import io.upm.hub.workflows.run.RunSupervisor;
import io.upm.hub.workflows.run.RunWorker;
import io.upm.hub.workflows.run.Runs;
import io.upm.hub.workflows.run.StoredRuns;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The entry to this package. */
public final class WorkflowFeatures implements AutoCloseable {
  private final FleetServices services;
  private @Nullable StoredRuns runs;
  private @Nullable OutcomeWatcher outcomes;

  public WorkflowFeatures(FleetServices services) {
    this.services = services;
  }

  /** Returns the runs. Call it after {@link #addTo}. */
  public Runs runs() {
    return Objects.requireNonNull(runs);
  }

  /** Call it after {@link #addTo}. */
  public ChangeOutcomes outcomes() {
    return Objects.requireNonNull(outcomes);
  }

  /**
   * @param steps the routes that the steps of a workflow call
   */
  public void addTo(ApiRoutes api, ClusterRoutes steps, RunSupervisor supervisor) {
    var routes = new StepRoutes(steps, services.fleet());
    var catalog = new WorkflowCatalog(services.database());
    var store = new RunStore(services, supervisor, RunStore.Replica.of(services.database()));
    runs = new StoredRuns(catalog, routes, store, new RunWorker(store, routes));
    outcomes = new OutcomeWatcher(services, routes);
    new WorkflowRoutes(services, catalog, routes).addTo(api);
  }

  /** Starts to carry out runs on this replica. */
  public void startWork() {
    if (runs != null && outcomes != null) {
      outcomes.start();
      runs.worker().start();
    }
  }

  @Override
  public void close() {
    if (runs != null && outcomes != null) {
      outcomes.close();
      runs.worker().close();
    }
  }
}
