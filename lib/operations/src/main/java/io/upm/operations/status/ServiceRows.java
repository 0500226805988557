package io.upm.operations.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView.ServiceRow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the status rows for Services and their endpoints. It does no I/O. */
public final class ServiceRows {
  public static final String SERVICE_NAME = "kubernetes.io/service-name";

  private final Snapshot snapshot;
  private final Set<String> owners;

  ServiceRows(Snapshot snapshot) {
    this.snapshot = snapshot;
    this.owners =
        Stream.<HasMetadata>concat(
                Stream.concat(snapshot.set().stream(), snapshot.units().stream()),
                snapshot.topologies().stream())
            .map(object -> object.getMetadata().getUid())
            .collect(Collectors.toSet());
  }

  /** Returns the rows, with the read-write and read-only Services first. */
  List<ServiceRow> rows() {
    return snapshot.services().stream()
        .filter(this::isOwned)
        .map(this::row)
        .sorted(Comparator.comparingInt(ServiceRows::rank).thenComparing(ServiceRow::name))
        .toList();
  }

  private boolean isOwned(Service service) {
    return service.getMetadata().getOwnerReferences().stream()
            .anyMatch(reference -> owners.contains(reference.getUid()))
        || snapshot.set().filter(set -> set.manages(service)).isPresent();
  }

  private static int rank(ServiceRow row) {
    if (row.name().endsWith("-readwrite")) {
      return 0;
    }
    return row.name().endsWith("-readonly") ? 1 : 2;
  }

  private ServiceRow row(Service service) {
    String name = service.getMetadata().getName();
    Map<String, String> labels = service.getMetadata().getLabels();
    String ip = service.getSpec().getClusterIP();
    String dnsName = name + "." + service.getMetadata().getNamespace();
    return new ServiceRow(
        name,
        service.getSpec().getType(),
        address(service, "None".equals(ip) ? dnsName : ip),
        address(service, dnsName + ".svc"),
        labels == null ? "" : labels.getOrDefault(Names.LABEL_UNIT, ""),
        endpoints(
            snapshot.slices(), name, one -> isReady(one) || (isRouted(one) && mayBeServing(one))));
  }

  /**
   * On a slow node, a primary fails its probe or its agent is silent, while clients still commit.
   */
  private boolean mayBeServing(Endpoint endpoint) {
    List<String> names = names(endpoint).toList();
    return snapshot.units().stream()
        .filter(unit -> names.contains(unit.getMetadata().getName()))
        .flatMap(unit -> Stream.ofNullable(unit.getStatus()))
        .anyMatch(status ->
            "running".equals(status.processState())
                || ("unknown".equals(status.processState())
                    && Conditions.TRUE.equals(status.nodeReady())
                    && !hasStoppedContainer(names)));
  }

  private boolean hasStoppedContainer(List<String> pods) {
    return snapshot.pods().stream()
        .filter(pod -> pods.contains(pod.getMetadata().getName()) && pod.getStatus() != null)
        .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
        .anyMatch(one -> one.getState() == null || one.getState().getRunning() == null);
  }

  private static String address(Service service, String clusterAddress) {
    List<ServicePort> ports = service.getSpec().getPorts();
    String host =
        clusterAddress != null && clusterAddress.contains(":")
            ? "[" + clusterAddress + "]"
            : clusterAddress;
    var parts =
        Stream.concat(
            ports.stream().limit(1).map(port -> host + ":" + port.getPort()),
            Stream.of(nodePorts(ports), tlsPort(ports), loadBalancers(service))
                .flatMap(each -> each));
    return parts.collect(Collectors.joining(", "));
  }

  private static Stream<String> nodePorts(List<ServicePort> ports) {
    return ports.stream()
        .limit(1)
        .filter(port -> port.getNodePort() != null)
        .map(port -> "node port " + port.getNodePort());
  }

  /** An engine with a separate port for TLS names it after the plain one. */
  private static Stream<String> tlsPort(List<ServicePort> ports) {
    return ports.stream()
        .filter(port -> (ports.getFirst().getName() + "-tls").equals(port.getName()))
        .map(port ->
            "TLS port "
                + port.getPort()
                + (port.getNodePort() == null
                    ? ""
                    : " (node port %d)".formatted(port.getNodePort())));
  }

  private static Stream<String> loadBalancers(Service service) {
    if (service.getStatus() == null || service.getStatus().getLoadBalancer() == null) {
      return Stream.empty();
    }
    return service.getStatus().getLoadBalancer().getIngress().stream()
        .map(ingress ->
            "external " + (ingress.getIp() == null ? ingress.getHostname() : ingress.getIp()));
  }

  /** Returns the ready endpoints of a Service, as Pod names if available, or else as addresses. */
  public static List<String> endpoints(List<EndpointSlice> slices, String service) {
    return endpoints(slices, service, ServiceRows::isReady);
  }

  private static List<String> endpoints(
      List<EndpointSlice> slices, String service, Predicate<Endpoint> shown) {
    return slices.stream()
        .filter(slice -> service.equals(label(slice)))
        // Without endpoints, the list is null rather than empty.
        .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()))
        .flatMap(List::stream)
        .filter(shown)
        .flatMap(ServiceRows::names)
        .distinct()
        .sorted()
        .toList();
  }

  private static String label(EndpointSlice slice) {
    Map<String, String> labels = slice.getMetadata().getLabels();
    return labels == null ? "" : labels.getOrDefault(SERVICE_NAME, "");
  }

  /** A Service may publish Pods that aren't ready. */
  private static boolean isRouted(Endpoint endpoint) {
    return endpoint.getConditions() == null
        || !Boolean.FALSE.equals(endpoint.getConditions().getReady());
  }

  private static boolean isReady(Endpoint endpoint) {
    return endpoint.getConditions() == null
        || !Boolean.FALSE.equals(endpoint.getConditions().getReady())
            && !Boolean.FALSE.equals(endpoint.getConditions().getServing());
  }

  private static Stream<String> names(Endpoint endpoint) {
    return endpoint.getTargetRef() == null
        ? endpoint.getAddresses().stream()
        : Stream.of(endpoint.getTargetRef().getName());
  }
}
