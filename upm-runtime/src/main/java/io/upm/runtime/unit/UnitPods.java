package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.upm.api.Unit;
import java.util.List;

/** The informer for the Units' Pods. It reports when the last one in a namespace is deleted. */
final class UnitPods extends InformerEventSource<Pod, Unit> {
  private final TerminatingNamespaces namespaces;

  UnitPods(
      InformerEventSourceConfiguration<Pod> configuration,
      EventSourceContext<Unit> context,
      TerminatingNamespaces namespaces) {
    super(configuration, context);
    this.namespaces = namespaces;
  }

  @Override
  public void onDelete(Pod pod, boolean stateUnknown) {
    super.onDelete(pod, stateUnknown);
    String namespace = pod.getMetadata().getNamespace();
    boolean last =
        list(other -> namespace.equals(other.getMetadata().getNamespace())).findAny().isEmpty();
    if (last) {
      namespaces.onLastPodDeleted(namespace);
    }
  }

  /** Removes immutable fields that nothing reads from a cached Pod. They are most of its size. */
  static void trim(Pod pod) {
    PodSpec spec = pod.getSpec();
    if (spec == null) {
      return;
    }
    spec.setVolumes(List.of());
    spec.setTolerations(List.of());
    spec.setTopologySpreadConstraints(List.of());
    spec.setSecurityContext(null);
    spec.getContainers().forEach(UnitPods::trim);
    spec.getInitContainers().forEach(UnitPods::trim);
  }

  private static void trim(Container container) {
    container.setCommand(List.of());
    container.setEnv(List.of());
    container.setEnvFrom(List.of());
    container.setPorts(List.of());
    container.setVolumeMounts(List.of());
    container.setReadinessProbe(null);
    container.setLivenessProbe(null);
    container.setStartupProbe(null);
    container.setSecurityContext(null);
  }
}
