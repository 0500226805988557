package io.upm.hub.engines;

import io.upm.hub.api.AuditTrail;
import io.upm.hub.engines.backup.AccidentRoutes;
import io.upm.hub.engines.backup.BackupRoutes;
import io.upm.hub.engines.backup.BackupStoreRoutes;
import io.upm.hub.engines.backup.BucketReads;
import io.upm.hub.engines.backup.RecoveryRoutes;
import io.upm.hub.engines.clone.CloneRoutes;
import io.upm.hub.engines.database.ConnectionRoutes;
import io.upm.hub.engines.database.FleetListRoutes;
import io.upm.hub.engines.database.OnlineUpgradeRoutes;
import io.upm.hub.engines.database.OperationRoutes;
import io.upm.hub.engines.database.ParameterRoutes;
import io.upm.hub.engines.database.ProvisionRoutes;
import io.upm.hub.engines.database.RestoreRequest;
import io.upm.hub.engines.database.UnitSetRoutes;
import io.upm.hub.engines.database.UpgradeCheckRoutes;
import io.upm.hub.engines.move.MoveSourceRoutes;
import io.upm.hub.engines.move.MoveTargetRoutes;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.SetStatusReader;
import io.upm.hub.engines.standby.StandbyTopologyRoutes;
import io.upm.hub.engines.standby.SwitchoverRoutes;
import io.upm.hub.engines.telemetry.ActivityRoutes;
import io.upm.hub.engines.telemetry.AgentMetrics;
import io.upm.hub.engines.telemetry.LoadRoutes;
import io.upm.hub.engines.telemetry.LogRoutes;
import io.upm.hub.engines.telemetry.MetricRoutes;
import io.upm.hub.engines.telemetry.PrometheusMetrics;
import io.upm.hub.engines.telemetry.TimelineRoutes;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.EngineCatalog;
import java.net.URI;
import java.util.Optional;

/** The routes of databases, and the samplers that they need. */
public final class DatabaseFeatures implements AutoCloseable {
  private final RequestedSet.Finder sets;
  private final AuditTrail audit;
  private final BucketReads buckets;
  private final SetStatusReader statuses = new SetStatusReader();
  private final AgentMetrics agents;
  private final Optional<PrometheusMetrics> prometheus;

  public DatabaseFeatures(
      ClusterFleet fleet,
      EngineCatalog engines,
      AuditTrail audit,
      Optional<URI> prometheusUrl,
      BucketReads buckets) {
    this.sets = new RequestedSet.Finder(fleet, engines);
    this.audit = audit;
    this.buckets = buckets;
    this.agents = AgentMetrics.start(fleet);
    this.prometheus = prometheusUrl.map(PrometheusMetrics::new);
  }

  public void addTo(ClusterRoutes routes) {
    new FleetListRoutes(sets.fleet(), statuses).addTo(routes);
    new UnitSetRoutes(sets, statuses).addTo(routes);
    new OperationRoutes(sets, statuses).addTo(routes);
    new UpgradeCheckRoutes(sets).addTo(routes);
    new OnlineUpgradeRoutes(sets).addTo(routes);
    new TimelineRoutes(sets, statuses, audit).addTo(routes);
    new ParameterRoutes(sets).addTo(routes);
    new ConnectionRoutes(sets, statuses, audit).addTo(routes);
    new ProvisionRoutes(sets).addTo(routes);
    new BackupRoutes(sets).addTo(routes);
    new AccidentRoutes(sets).addTo(routes);
    new RecoveryRoutes(sets, buckets).addTo(routes);
    new CloneRoutes(sets).addTo(routes);
    new BackupStoreRoutes(sets.fleet(), sets.engines(), buckets).addTo(routes);
    routes.post(
        ClusterRoutes.PROJECT + "/restores",
        call -> new RestoreRequest(sets.fleet().of(call), sets.engines(), buckets, call).plan());
    new MoveSourceRoutes(sets, statuses).addTo(routes);
    new MoveTargetRoutes(sets, statuses).addTo(routes);
    new StandbyTopologyRoutes(sets).addTo(routes);
    new SwitchoverRoutes(sets).addTo(routes);
    new ActivityRoutes(sets).addTo(routes);
    new LogRoutes(sets).addTo(routes);
    new LoadRoutes(sets.fleet()).addTo(routes);
    new MetricRoutes(sets, agents, prometheus).addTo(routes);
  }

  @Override
  public void close() {
    agents.close();
    prometheus.ifPresent(PrometheusMetrics::close);
  }
}
