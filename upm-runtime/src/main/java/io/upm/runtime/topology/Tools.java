package io.upm.runtime.topology;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.kube.Events;
import io.upm.runtime.lease.Term;
import java.time.InstantSource;

/** The dependencies that all topology reconcilers share. */
record Tools(
    KubernetesClient client,
    ClusterCaches caches,
    Agents agents,
    Attendants attendants,
    Publisher publisher,
    Events events,
    LoopMeters meters,
    ReportBoard reports,
    InstantSource clock,
    Term term) {}
