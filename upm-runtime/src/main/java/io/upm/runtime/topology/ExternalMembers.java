package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.upm.runtime.topology.routing.ExternalNodes;
import io.upm.runtime.topology.routing.ExternalNodes.Member;
import io.upm.runtime.topology.routing.HostAddresses;
import io.upm.runtime.topology.routing.TopologyServices;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.NodeReport.Route;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Resolves the addresses that Services route to for nodes without Pods. */
final class ExternalMembers {
  private final ServiceRouter.Request request;
  private final Map<String, List<String>> readWriteAddresses;
  private final Map<String, List<String>> readOnlyAddresses;
  private final HostAddresses addresses;

  /**
   * Creates a resolver for one request.
   *
   * @param existing the topology object's EndpointSlices
   */
  ExternalMembers(
      ServiceRouter.Request request, List<EndpointSlice> existing, HostAddresses addresses) {
    this.request = request;
    this.readWriteAddresses = addressesByNode(existing, Route.READWRITE);
    this.readOnlyAddresses = addressesByNode(existing, Route.READONLY);
    this.addresses = addresses;
  }

  /**
   * Returns the members of each route.
   *
   * @param problems receives a message for each host that can't be resolved; such a node keeps its
   *     previous addresses
   */
  EnumMap<Route, List<Member>> find(List<String> problems) throws InterruptedException {
    var members = new EnumMap<Route, List<Member>>(Route.class);
    for (Endpoint endpoint : request.endpoints()) {
      if (request.managed().contains(endpoint.name())) {
        continue;
      }
      Optional<Route> route = request.routes().ofExternal(endpoint.name(), currentRoute(endpoint));
      if (route.isEmpty() || (route.get() == Route.READONLY && !request.hasReadOnlyService())) {
        continue;
      }
      List<Member> ofRoute = members.computeIfAbsent(route.get(), one -> new ArrayList<>());
      for (String address : resolve(endpoint, problems)) {
        ofRoute.add(new Member(endpoint.name(), address, endpoint.port()));
      }
    }
    return members;
  }

  private List<String> resolve(Endpoint endpoint, List<String> problems)
      throws InterruptedException {
    List<String> found = addresses.resolve(endpoint.host());
    if (!found.isEmpty()) {
      return found;
    }
    problems.add(
        "host %s of node %s can't be resolved".formatted(endpoint.host(), endpoint.name()));
    return readWriteAddresses.getOrDefault(
        endpoint.name(), readOnlyAddresses.getOrDefault(endpoint.name(), List.of()));
  }

  private Optional<Route> currentRoute(Endpoint endpoint) {
    if (readWriteAddresses.containsKey(endpoint.name())) {
      return Optional.of(Route.READWRITE);
    }
    return readOnlyAddresses.containsKey(endpoint.name())
        ? Optional.of(Route.READONLY)
        : Optional.empty();
  }

  private Map<String, List<String>> addressesByNode(List<EndpointSlice> existing, Route route) {
    String service = TopologyServices.serviceName(request.name(), route);
    return ExternalNodes.read(
        existing.stream().filter(slice -> TopologyServices.belongsTo(slice, service)).toList());
  }
}
