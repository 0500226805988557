package io.upm.runtime.kube;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.runtime.metrics.RuntimeMetrics;
import java.time.InstantSource;

/**
 * What every reconciler needs, whatever its kind.
 *
 * @param events publishes Kubernetes events under this reconciler's name
 */
public record ReconcilerEnvironment(
    KubernetesClient client, Events events, RuntimeMetrics metrics, InstantSource clock) {}
