package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.upm.api.Names;
import io.upm.api.ServiceSpec;
import io.upm.api.Unit;
import io.upm.spi.topology.Outside;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the addresses at which clients outside Kubernetes reach a set's units. Has no side effects.
 */
final class ExternalAddresses {
  private final Map<String, Service> services;
  private final Map<String, Unit> units;
  private final boolean relays;

  /**
   * Creates a lookup for one set.
   *
   * @param services the set's Services
   * @param relays whether units with node ports need relay Services, and have no address until
   *     those exist
   */
  ExternalAddresses(List<Service> services, List<Unit> units, boolean relays) {
    this.relays = relays;
    this.services =
        services.stream()
            .collect(
                Collectors.toMap(service -> service.getMetadata().getName(), Function.identity()));
    this.units =
        units.stream()
            .collect(Collectors.toMap(unit -> unit.getMetadata().getName(), Function.identity()));
  }

  /** Returns the address of each unit that has a load balancer, or node ports and a node. */
  Map<String, Outside> of(List<String> names) {
    var addresses = new TreeMap<String, Outside>();
    for (String name : names) {
      loadBalancerAddress(name)
          .or(() -> nodePortAddress(name))
          .ifPresent(found -> addresses.put(name, found));
    }
    return addresses;
  }

  /**
   * Returns the port numbers for a unit's relay Service by name, or none if it isn't needed yet.
   */
  Map<String, Integer> relayPorts(String unit) {
    return relays ? nodePorts(unit) : Map.of();
  }

  /** Returns a unit's node ports by name, or an empty map until every port has one. */
  private Map<String, Integer> nodePorts(String unit) {
    return unitService(unit, ServiceSpec.Type.NODE_PORT)
        .map(service -> service.getSpec().getPorts())
        .filter(ports -> ports.stream().allMatch(ExternalAddresses::hasNodePort))
        .map(ports -> numbers(ports, ServicePort::getNodePort))
        .orElse(Map.of());
  }

  private Optional<Outside> loadBalancerAddress(String unit) {
    return unitService(unit, ServiceSpec.Type.LOAD_BALANCER)
        .flatMap(service ->
            ingress(service)
                .map(host ->
                    new Outside(
                        host,
                        numbers(service.getSpec().getPorts(), ServicePort::getPort),
                        Optional.empty())));
  }

  private Optional<Outside> nodePortAddress(String unit) {
    Map<String, Integer> numbers = nodePorts(unit);
    Optional<String> relay = relayAddress(unit, numbers);
    return numbers.isEmpty() || (relays && relay.isEmpty())
        ? Optional.empty()
        : Optional.ofNullable(units.get(unit))
            .flatMap(one -> Optional.ofNullable(one.getStatus()))
            .flatMap(status -> Optional.ofNullable(status.hostIP()))
            .filter(host -> !host.isEmpty())
            .map(host -> new Outside(host, numbers, relay));
  }

  /** Returns the relay's cluster IP, but only if its ports match the current node ports. */
  private Optional<String> relayAddress(String unit, Map<String, Integer> numbers) {
    return Optional.ofNullable(services.get(Names.relay(unit)))
        .filter(service ->
            numbers(service.getSpec().getPorts(), ServicePort::getPort)
                .entrySet()
                .containsAll(numbers.entrySet()))
        .map(service -> service.getSpec().getClusterIP())
        .filter(address -> !address.isEmpty());
  }

  private Optional<Service> unitService(String unit, ServiceSpec.Type type) {
    return Optional.ofNullable(services.get(Names.service(unit)))
        .filter(service -> type.text().equals(service.getSpec().getType()));
  }

  private static Optional<String> ingress(Service service) {
    return Stream.ofNullable(service.getStatus())
        .flatMap(status -> Stream.ofNullable(status.getLoadBalancer()))
        .flatMap(balancer -> balancer.getIngress().stream())
        .map(ExternalAddresses::host)
        .flatMap(Stream::ofNullable)
        .findFirst();
  }

  private static @Nullable String host(LoadBalancerIngress ingress) {
    return ingress.getIp() == null ? ingress.getHostname() : ingress.getIp();
  }

  private static boolean hasNodePort(ServicePort port) {
    return port.getNodePort() != null && port.getNodePort() > 0;
  }

  private static Map<String, Integer> numbers(
      List<ServicePort> ports, Function<ServicePort, Integer> number) {
    return ports.stream().collect(Collectors.toMap(ServicePort::getName, number));
  }
}
