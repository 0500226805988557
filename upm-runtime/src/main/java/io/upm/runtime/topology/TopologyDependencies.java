package io.upm.runtime.topology;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.QuietPeriods;
import io.upm.runtime.lease.LeaderTerm;
import io.upm.runtime.topology.catalog.TopologyCatalog;
import java.time.InstantSource;
import java.util.Set;

/** The dependencies that all topology reconcilers share. */
record TopologyDependencies(
    KubernetesClient client,
    TopologyCatalog catalog,
    ClusterCaches caches,
    Agents agents,
    AttendantReader attendants,
    ServiceRouter router,
    Events events,
    TopologyMetrics meters,
    ReportRegistry reports,
    QuietPeriods quiet,
    InstantSource clock,
    LeaderTerm term,
    Set<String> namespaces) {
  boolean manages(String namespace) {
    return namespaces.isEmpty() || namespaces.contains(namespace);
  }
}
