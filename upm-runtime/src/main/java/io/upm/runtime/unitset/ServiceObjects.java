package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ServiceSpec;
import io.upm.runtime.kube.HandedOn;
import io.upm.spi.engine.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The Services of a set. Pure. */
final class ServiceObjects {
  private ServiceObjects() {}

  /**
   * All Services that a set is to have.
   *
   * @param units its units by name
   * @param outside where the Services that there are can be reached from outside
   */
  static List<Service> services(SetPlan plan, List<String> units, OutsideAddresses outside) {
    var services = new ArrayList<Service>();
    services.add(headless(plan));
    ServiceSpec external = plan.spec().externalService();
    if (external != null) {
      services.add(
          service(
              plan,
              Names.service(plan.name()),
              Map.of(Names.LABEL_SET, plan.name()),
              external,
              false));
    }
    ServiceSpec own = plan.spec().unitService();
    if (own != null) {
      for (String unit : units) {
        services.add(service(plan, Names.service(unit), Map.of(Names.LABEL_UNIT, unit), own, true));
      }
    }
    for (String unit : units) {
      Map<String, Integer> numbers = outside.relayed(unit);
      if (!numbers.isEmpty()) {
        services.add(relay(plan, unit, numbers));
      }
    }
    return services;
  }

  /**
   * Whether a Service is one that {@link #services} may make: those of the topology are the
   * topology's business.
   */
  static boolean isOurs(String set, String service) {
    return service.equals(Names.headlessService(set))
        || service.equals(Names.service(set))
        || Pattern.matches(Pattern.quote(set) + "-\\d+(-relay)?-svc", service);
  }

  /** Names of Pods resolve before they are ready: members of a cluster must find each other. */
  private static Service headless(SetPlan plan) {
    return new ServiceBuilder()
        .withMetadata(metadata(plan, Names.headlessService(plan.name())).build())
        .withNewSpec()
        .withClusterIP("None")
        .withPublishNotReadyAddresses(true)
        .withSelector(Map.of(Names.LABEL_SET, plan.name()))
        .withPorts(ports(plan.ports()))
        .endSpec()
        .build();
  }

  private static Service service(
      SetPlan plan, String name, Map<String, String> selector, ServiceSpec spec, boolean unready) {
    boolean balanced = spec.typeOrDefault() == ServiceSpec.Type.LOAD_BALANCER;
    return new ServiceBuilder()
        .withMetadata(
            metadata(plan, name).withAnnotations(new TreeMap<>(spec.annotations())).build())
        .withNewSpec()
        .withType(spec.typeOrDefault().text())
        .withLoadBalancerClass(balanced ? spec.loadBalancerClass() : null)
        .withLoadBalancerSourceRanges(balanced ? spec.loadBalancerSourceRanges() : List.of())
        .withAllocateLoadBalancerNodePorts(balanced ? spec.allocateLoadBalancerNodePorts() : null)
        .withExternalTrafficPolicy(
            spec.externalTrafficPolicy() == null ? null : spec.externalTrafficPolicy().text())
        .withPublishNotReadyAddresses(unready)
        .withSelector(selector)
        .withPorts(ports(plan.ports().stream().filter(Port::client).toList()))
        .endSpec()
        .build();
  }

  /**
   * What the others of the set reach a unit by that tells everybody the numbers of its node ports.
   * Ports that clients have no business with keep theirs, and are not open to the outside.
   */
  private static Service relay(SetPlan plan, String unit, Map<String, Integer> numbers) {
    return new ServiceBuilder()
        .withMetadata(metadata(plan, Names.relay(unit)).build())
        .withNewSpec()
        .withType(ServiceSpec.Type.CLUSTER_IP.text())
        .withPublishNotReadyAddresses(true)
        .withSelector(Map.of(Names.LABEL_UNIT, unit))
        .withPorts(
            plan.ports().stream()
                .map(port -> port(port, numbers.getOrDefault(port.name(), port.number())))
                .toList())
        .endSpec()
        .build();
  }

  private static ObjectMetaBuilder metadata(SetPlan plan, String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(plan.namespace())
        .withLabels(labels(plan))
        .withOwnerReferences(Owners.controller(plan.set()));
  }

  private static Map<String, String> labels(SetPlan plan) {
    Map<String, String> labels = HandedOn.toOwned(plan.set().getMetadata().getLabels());
    labels.put(Names.LABEL_SET, plan.name());
    return labels;
  }

  private static List<ServicePort> ports(List<Port> ports) {
    return ports.stream().map(port -> port(port, port.number())).toList();
  }

  private static ServicePort port(Port port, int number) {
    return new ServicePortBuilder()
        .withName(port.name())
        .withPort(number)
        .withProtocol("TCP")
        .withNewTargetPort(port.number())
        .build();
  }
}
