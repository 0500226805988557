package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ServiceSpec;
import io.upm.runtime.connection.ClientEndpoint;
import io.upm.runtime.kube.PropagatedLabels;
import io.upm.runtime.unit.pod.PodObjects;
import io.upm.runtime.validation.MonitorRules;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Builds the Services of a set. Has no side effects. */
final class ServiceObjects {
  private ServiceObjects() {}

  /**
   * Returns all desired Services of a set.
   *
   * @param units the names of its units
   * @param externalAddresses the external addresses of the existing Services
   */
  static List<Service> services(
      SetPlan plan, List<String> units, ExternalAddresses externalAddresses) {
    var services = new ArrayList<Service>();
    services.add(headless(plan));
    plan.set().servedClone().ifPresent(clone -> services.add(readWrite(plan, clone)));
    ServiceSpec external = plan.spec().externalService();
    if (external != null) {
      services.add(
          service(
              plan,
              Names.service(plan.name()),
              Map.of(Names.LABEL_SET, plan.name()),
              external,
              isOnlyProxy(plan)));
    }
    ServiceSpec unitService = plan.spec().unitService();
    if (unitService != null) {
      for (String unit : units) {
        services.add(
            service(plan, Names.service(unit), Map.of(Names.LABEL_UNIT, unit), unitService, true));
      }
    }
    for (String unit : units) {
      Map<String, Integer> numbers = externalAddresses.relayPorts(unit);
      if (!numbers.isEmpty()) {
        services.add(relay(plan, unit, numbers));
      }
    }
    return services;
  }

  /**
   * A Pod is briefly unready while its agent is upgraded, although its engine serves. The clients
   * of a single proxy have no other to go to.
   */
  private static boolean isOnlyProxy(SetPlan plan) {
    return plan.spec().units() == 1 && plan.spec().hasBackend();
  }

  /**
   * Whether {@link #services} could have built a Service of this name. The topology manages its
   * own.
   */
  static boolean isManagedBySet(String set, String service) {
    return service.equals(Names.headlessService(set))
        || service.equals(Names.service(set))
        || Pattern.matches(Pattern.quote(set) + "-\\d+(-relay)?-svc", service);
  }

  /** Pod names resolve before the Pods are ready, because cluster members must find each other. */
  private static Service headless(SetPlan plan) {
    return new ServiceBuilder()
        .withMetadata(metadata(plan, Names.headlessService(plan.name())).build())
        .withNewSpec()
        .withClusterIP("None")
        .withPublishNotReadyAddresses(true)
        .withSelector(Map.of(Names.LABEL_SET, plan.name()))
        .withPorts(ports(plan.ports()))
        .addAllToPorts(metricsPort(plan))
        .endSpec()
        .build();
  }

  /** A refresh recreates the set, so the Clone owns this Service, and its IP address stays. */
  private static Service readWrite(SetPlan plan, OwnerReference clone) {
    // Clients retry a refused connection, but not a refused password. No Pod has the second label.
    Map<String, String> selector =
        plan.set().awaitsUsers()
            ? Map.of(Names.LABEL_SET, plan.name(), Names.ANNOTATION_AWAITS_USERS, "false")
            : Map.of(Names.LABEL_SET, plan.name());
    return new ServiceBuilder()
        .withMetadata(
            metadata(plan, Names.readWriteService(plan.name())).withOwnerReferences(clone).build())
        .withNewSpec()
        .withSelector(selector)
        .withPorts(ports(plan.ports().stream().filter(Port::client).toList()))
        .endSpec()
        .build();
  }

  private static Service service(
      SetPlan plan,
      String name,
      Map<String, String> selector,
      ServiceSpec spec,
      boolean publishNotReady) {
    boolean loadBalancer = spec.typeOrDefault() == ServiceSpec.Type.LOAD_BALANCER;
    return new ServiceBuilder()
        .withMetadata(
            metadata(plan, name).withAnnotations(new TreeMap<>(spec.annotations())).build())
        .withNewSpec()
        .withType(spec.typeOrDefault().text())
        .withLoadBalancerClass(loadBalancer ? spec.loadBalancerClass() : null)
        .withLoadBalancerSourceRanges(loadBalancer ? spec.loadBalancerSourceRanges() : List.of())
        .withAllocateLoadBalancerNodePorts(
            loadBalancer ? spec.allocateLoadBalancerNodePorts() : null)
        .withExternalTrafficPolicy(
            spec.externalTrafficPolicy() == null ? null : spec.externalTrafficPolicy().text())
        .withPublishNotReadyAddresses(publishNotReady)
        .withSelector(selector)
        .withPorts(ports(clientPorts(plan, spec)))
        .endSpec()
        .build();
  }

  private static List<Port> clientPorts(SetPlan plan, ServiceSpec spec) {
    Set<String> hidden =
        spec.typeOrDefault() == ServiceSpec.Type.CLUSTER_IP
            ? Set.of()
            : new ClientEndpoint(plan.set(), plan.engine(), plan.sharedPorts())
                .profile(/* user= */ "", /* database= */ "")
                .map(ConnectionProfile::internalPorts)
                .orElse(Set.of());
    return plan.ports().stream()
        .filter(port -> port.client() && !hidden.contains(port.name()))
        .toList();
  }

  /**
   * Builds the Service through which peers reach a unit that announces its node port numbers. Ports
   * that aren't for clients keep their numbers, and aren't exposed outside the cluster.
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
    Map<String, String> labels = PropagatedLabels.forOwned(plan.set().getMetadata().getLabels());
    labels.put(Names.LABEL_SET, plan.name());
    return labels;
  }

  /** A ServiceMonitor finds the agents' metrics by this name. */
  private static List<ServicePort> metricsPort(SetPlan plan) {
    return plan.ports().stream()
            .anyMatch(port ->
                port.name().equals(MonitorRules.METRICS) || port.number() == PodObjects.HTTP_PORT)
        ? List.of()
        : List.of(
            new ServicePortBuilder()
                .withName(MonitorRules.METRICS)
                .withPort(PodObjects.HTTP_PORT)
                .withProtocol("TCP")
                .withAppProtocol("http")
                .withNewTargetPort(PodObjects.HTTP_PORT)
                .build());
  }

  private static List<ServicePort> ports(List<Port> ports) {
    return ports.stream().map(port -> port(port, port.number())).toList();
  }

  private static ServicePort port(Port port, int number) {
    return new ServicePortBuilder()
        .withName(port.name())
        .withPort(number)
        .withProtocol("TCP")
        // A service mesh would otherwise wait for the client's first bytes, although some servers
        // speak first.
        .withAppProtocol("tcp")
        .withNewTargetPort(port.number())
        .build();
  }
}
