package io.upm.runtime.topology.routing;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.upm.api.Names;
import io.upm.api.ServiceSpec;
import io.upm.api.UnknownFields;
import io.upm.runtime.kube.JsonAnnotations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Passes a UnitSet's {@code spec.topology.service} to the Services of its topology object. A
 * plugin's spec has only their type, so the other settings are an annotation of that object.
 */
public final class ServiceSettings {
  private ServiceSettings() {}

  /**
   * Returns the annotation's value; empty if there is no setting besides the type.
   *
   * @param topology the existing object, whose annotation may have settings of a newer version
   */
  public static Optional<String> annotation(
      Optional<ServiceSpec> service, Optional<HasMetadata> topology) {
    UnknownFields unknown =
        topology
            .map(live ->
                JsonAnnotations.unknownFields(live, Names.ANNOTATION_SERVICE, ServiceSpec.class))
            .orElse(UnknownFields.NONE);
    return service
        .filter(one ->
            !unknown.isEmpty()
                || !one.equals(new ServiceSpec(one.type(), Map.of(), null, List.of(), null, null)))
        .map(one -> JsonAnnotations.write(one, unknown));
  }

  /** Adds the settings in the topology object's annotation to one of its Services. */
  static Service apply(HasMetadata topology, Service service) {
    JsonAnnotations.read(topology, Names.ANNOTATION_SERVICE, ServiceSpec.class)
        .ifPresent(settings -> {
          service.getMetadata().setAnnotations(new TreeMap<>(settings.annotations()));
          var spec = service.getSpec();
          if (settings.externalTrafficPolicy() != null) {
            spec.setExternalTrafficPolicy(settings.externalTrafficPolicy().text());
          }
          spec.setLoadBalancerClass(settings.loadBalancerClass());
          spec.setLoadBalancerSourceRanges(settings.loadBalancerSourceRanges());
          spec.setAllocateLoadBalancerNodePorts(settings.allocateLoadBalancerNodePorts());
        });
    return service;
  }
}
