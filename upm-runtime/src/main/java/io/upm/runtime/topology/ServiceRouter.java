package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.ForeignObjectException;
import io.upm.runtime.topology.catalog.ServiceOptions;
import io.upm.runtime.topology.routing.ExternalNodes.Member;
import io.upm.runtime.topology.routing.HostAddresses;
import io.upm.runtime.topology.routing.PodPatch;
import io.upm.runtime.topology.routing.RoutePlan;
import io.upm.runtime.topology.routing.RoutePlan.Change;
import io.upm.runtime.topology.routing.RoutePlan.Effect;
import io.upm.runtime.topology.routing.RoutePlan.LabelledPod;
import io.upm.runtime.topology.routing.Routes;
import io.upm.runtime.topology.routing.TopologyServices;
import io.upm.runtime.topology.routing.TopologyServices.Target;
import io.upm.runtime.topology.routing.WriteGate;
import io.upm.runtime.topology.routing.WriteGate.Action;
import io.upm.runtime.topology.routing.WriteGate.Promotion;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport.Route;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates a topology's Services, EndpointSlices and Pod labels, in this order:
 *
 * <ol>
 *   <li>The read-write Service selects the primary's Pod by name. A change of primary is then a
 *       single update, which kube-proxy applies at once. With two updates, it would wait a second
 *       between removing the old primary and adding the new one. While there is no primary, the
 *       Service selects the old one. The {@link WriteGate} decides when it moves on.
 *   <li>Pods and addresses that must no longer get writes are removed. Then those that now get
 *       writes are added, and last those that get reads.
 * </ol>
 *
 * <p>If the primary isn't a single Pod, writes are withdrawn first, and the Service selects by the
 * role label. So two nodes never get writes at once, unless both were observed to be writable.
 * Nothing is written if nothing changed, and objects of other owners aren't touched.
 *
 * <p>While steps follow each other and there is no primary yet, all other updates are postponed.
 * They would keep kube-proxy busy just when it has to route to the new primary.
 */
final class ServiceRouter {
  /** The field manager of the topology reconcilers. */
  static final String FIELD_MANAGER = "upm-topology";

  /**
   * The desired routing of one topology object.
   *
   * @param builder builds its Services and EndpointSlices
   * @param endpoints the nodes in the spec
   * @param managed the nodes that have a Unit
   * @param others the names of the other topology objects of this kind in the namespace
   * @param moreStepsFollow whether the next reconciliation follows immediately
   */
  record Request(
      TopologyServices builder,
      List<Endpoint> endpoints,
      Set<String> managed,
      Routes routes,
      Memory memory,
      ServiceOptions services,
      Collection<String> others,
      boolean moreStepsFollow) {
    HasMetadata owner() {
      return builder.owner();
    }

    String namespace() {
      return owner().getMetadata().getNamespace();
    }

    String name() {
      return owner().getMetadata().getName();
    }

    /** Whether there is no primary, and the next steps are about to establish one. */
    boolean isAwaitingPrimary() {
      return moreStepsFollow && !routes.hasPrimary();
    }

    /** Whether {@link #copyTargets} maintains its Services. */
    boolean isServedByAnother() {
      return Optional.ofNullable(owner().getMetadata().getAnnotations())
          .map(all -> all.get(Names.ANNOTATION_SERVED_BY))
          .filter(other -> !other.equals(name()))
          .isPresent();
    }

    private RoutePlan.Labels labels() {
      return builder.labels();
    }

    boolean hasReadOnlyService() {
      return services.hasReadOnlyService(endpoints);
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(ServiceRouter.class);
  private static final Set<Integer> POD_GONE_CODES = Set.of(404, 409);

  private final KubernetesClient client;
  private final ClusterCaches caches;
  private final HostAddresses addresses;
  private final Applier applier;

  ServiceRouter(KubernetesClient client, ClusterCaches caches, HostAddresses addresses) {
    this.client = client;
    this.caches = caches;
    this.addresses = addresses;
    this.applier = new Applier(client, FIELD_MANAGER);
  }

  /** Updates the routing, and returns a message for each thing that couldn't be updated. */
  List<String> updateRouting(Request request) throws InterruptedException {
    return updateRouting(
        request, request.moreStepsFollow() ? Promotion.IN_PROGRESS : Promotion.DELAYED);
  }

  /** Like {@link #updateRouting(Request)}, for a caller that knows more than the observation. */
  List<String> updateRouting(Request request, Promotion promotion) throws InterruptedException {
    var problems = new ArrayList<String>();
    if (request.name().length() > TopologyServices.NAME_LIMIT) {
      problems.add(
          "metadata.name has %d characters, but the names of its Services allow at most %d"
              .formatted(request.name().length(), TopologyServices.NAME_LIMIT));
      return problems;
    }
    RoutePlan plan = plan(request);
    for (String pod : plan.foreign()) {
      problems.add("Pod %s belongs to another %s".formatted(pod, request.owner().getKind()));
    }
    List<EndpointSlice> existing = slices(request);
    boolean hasExternalPrimary =
        existing.stream()
            .anyMatch(slice -> TopologyServices.belongsTo(slice, readWriteServiceName(request)));
    if (request.isAwaitingPrimary()
        && caches.service(request.namespace(), readWriteServiceName(request)).isPresent()) {
      if (!hasExternalPrimary) {
        plan.writeTarget().ifPresent(pod -> routeWrites(request, pod, promotion, problems));
      }
      return problems;
    }
    var members =
        new ExternalMembers(request, existing, addresses.restrictedTo(ipFamilies(request)))
            .find(problems);
    boolean onePod =
        plan.writeTarget().isPresent()
            && !hasExternalPrimary
            && !members.containsKey(Route.READWRITE);
    if (onePod) {
      routeWrites(request, plan.writeTarget().orElseThrow(), promotion, problems);
    }
    relabel(request, plan, Set.of(Effect.WITHDRAWS_WRITES), problems);
    withdrawWrites(request, existing, members, problems);
    if (!onePod) {
      applyService(request, Route.READWRITE, roleTarget(request, hasExternalPrimary), problems);
    }
    boolean oneReader = plan.readTarget().isPresent() && !members.containsKey(Route.READONLY);
    applyService(
        request,
        Route.READONLY,
        new Target(request.labels().selector(Route.READONLY), oneReader),
        problems);
    if (request.isAwaitingPrimary()) {
      return problems;
    }
    applySlices(request, Route.READWRITE, members, problems);
    relabel(request, plan, Set.of(Effect.GRANTS_WRITES, Effect.OTHER), problems);
    applySlices(request, Route.READONLY, members, problems);
    deleteSlices(request, existing, members, problems);
    return problems;
  }

  /** Lets a topology's Services select the Pods that those of another one select. */
  void copyTargets(TopologyServices builder, String other) {
    String namespace = builder.owner().getMetadata().getNamespace();
    for (Route route : List.of(Route.READWRITE, Route.READONLY)) {
      Optional<Service> own =
          caches.service(namespace, TopologyServices.serviceName(builder.labels().name(), route));
      Optional<Service> serving =
          caches.service(namespace, TopologyServices.serviceName(other, route));
      if (own.isPresent() && serving.isPresent()) {
        var spec = own.get().getSpec();
        int port = spec.getPorts().getFirst().getPort();
        applier.apply(
            builder.service(route, spec.getType(), port, targetOf(serving.get())), own.get());
      }
    }
  }

  private static Target targetOf(Service service) {
    return new Target(
        service.getSpec().getSelector(),
        Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses()));
  }

  /** Removes a deleted object's labels from all Pods. Its Services are garbage-collected. */
  void removeLabels(String namespace, RoutePlan.Labels labels) {
    var noRoutes = new Routes(Map.of(), Set.of(), false, Optional.empty());
    for (Change change :
        RoutePlan.of(labels, noRoutes, caches.pods(namespace), List.of()).changes()) {
      patch(namespace, change);
    }
  }

  /**
   * Plans from the cache. If a Pod is to get writes, plans again from the API server's current
   * state, because a stale cache may miss the Pod that has them now.
   */
  private RoutePlan plan(Request request) {
    var labels = request.builder().labels();
    RoutePlan plan =
        RoutePlan.of(
            labels,
            request.routes(),
            relevantPods(request, caches.pods(request.namespace())),
            request.others());
    if (!plan.grantsWrites()) {
      return plan;
    }
    List<LabelledPod> live =
        client
            .pods()
            .inNamespace(request.namespace())
            .withLabel(Names.LABEL_UNIT)
            .list()
            .getItems()
            .stream()
            .map(ClusterCaches::labelled)
            .toList();
    return RoutePlan.of(labels, request.routes(), relevantPods(request, live), request.others());
  }

  private static List<LabelledPod> relevantPods(Request request, List<LabelledPod> pods) {
    var labels = request.builder().labels();
    return pods.stream()
        .filter(pod ->
            request.managed().contains(pod.name())
                || labels.name().equals(pod.labels().get(labels.nameKey())))
        .toList();
  }

  private void relabel(
      Request request, RoutePlan plan, Set<Effect> effects, List<String> problems) {
    for (Change change : plan.changes()) {
      if (effects.contains(change.effect())) {
        tryWrite(problems, () -> patch(request.namespace(), change));
      }
    }
  }

  private void patch(String namespace, Change change) {
    var patch = PodPatch.labels(change.uid(), change.labels());
    try {
      client
          .pods()
          .inNamespace(namespace)
          .withName(change.pod())
          .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
      LOG.info("labels of Pod {}/{} are now {}", namespace, change.pod(), change.labels());
    } catch (KubernetesClientException e) {
      if (!POD_GONE_CODES.contains(e.getCode())) {
        throw e;
      }
      // The Pod was deleted or replaced, and that event triggers another reconciliation.
      LOG.debug("Pod {}/{} was deleted or replaced since it was observed", namespace, change.pod());
    }
  }

  /**
   * Returns the IP families of the read-write Service, or an empty list if it doesn't exist yet.
   */
  private List<String> ipFamilies(Request request) {
    return caches
        .service(request.namespace(), readWriteServiceName(request))
        .map(service -> service.getSpec().getIpFamilies())
        .orElse(List.of());
  }

  private static String readWriteServiceName(Request request) {
    return TopologyServices.serviceName(request.name(), Route.READWRITE);
  }

  private void routeWrites(
      Request request, String pod, Promotion promotion, List<String> problems) {
    Optional<Service> service = caches.service(request.namespace(), readWriteServiceName(request));
    Optional<String> selected =
        service.map(one -> one.getSpec().getSelector()).flatMap(request.labels()::selectedUnit);
    Action action =
        new WriteGate(request.routes(), request.memory()).decide(pod, selected, promotion);
    if (action != Action.KEEP_SELECTION || service.isEmpty()) {
      Map<String, String> selector =
          action == Action.SELECT_TARGET
              ? request.labels().selector(pod)
              : request.labels().selectorOnceWritable(pod);
      applyService(request, Route.READWRITE, new Target(selector, true), problems);
    }
  }

  /**
   * Selects Pods by the read-write label. Keeps the current selector while the Pod of the next
   * primary is being replaced.
   *
   * @param hasExternalPrimary whether the Service routes to addresses of nodes without Pods
   */
  private Target roleTarget(Request request, boolean hasExternalPrimary) {
    Optional<Target> before =
        caches
            .service(request.namespace(), readWriteServiceName(request))
            .filter(service -> Owners.controls(request.owner(), service))
            .map(ServiceRouter::targetOf);
    return before
        .filter(target ->
            !hasExternalPrimary && target.singlePod() && request.routes().nextPrimary().isPresent())
        .orElseGet(() -> new Target(request.labels().selector(Route.READWRITE), false));
  }

  private void applyService(Request request, Route route, Target target, List<String> problems) {
    int port = request.endpoints().getFirst().port();
    Optional<Service> cached =
        caches.service(request.namespace(), TopologyServices.serviceName(request.name(), route));
    if (cached.isPresent() && request.isServedByAnother()) {
      return;
    }
    if (route == Route.READONLY && !request.hasReadOnlyService()) {
      cached
          .filter(service -> Owners.controls(request.owner(), service))
          .ifPresent(service -> tryWrite(problems, () -> client.resource(service).delete()));
      return;
    }
    Service desired = request.builder().service(route, request.services().type(), port, target);
    tryWrite(problems, () -> applier.apply(desired, cached.orElse(null)));
  }

  /** Reduces the read-write slices to the addresses that had writes before and keep them. */
  private void withdrawWrites(
      Request request,
      List<EndpointSlice> existing,
      EnumMap<Route, List<Member>> members,
      List<String> problems) {
    Set<String> before =
        existing.stream()
            .filter(slice -> TopologyServices.belongsTo(slice, readWriteServiceName(request)))
            .flatMap(slice -> slice.getEndpoints().stream())
            .flatMap(endpoint -> endpoint.getAddresses().stream())
            .collect(Collectors.toSet());
    List<Member> desired = members.getOrDefault(Route.READWRITE, List.of());
    List<Member> kept =
        desired.stream().filter(member -> before.contains(member.address())).toList();
    Set<String> keptAddresses = kept.stream().map(Member::address).collect(Collectors.toSet());
    if (keptAddresses.containsAll(before)) {
      return;
    }
    var reduced = new EnumMap<>(members);
    reduced.put(Route.READWRITE, kept);
    applySlices(request, Route.READWRITE, reduced, problems);
    deleteSlices(request, existing, reduced, problems);
  }

  private void applySlices(
      Request request, Route route, EnumMap<Route, List<Member>> members, List<String> problems) {
    for (EndpointSlice desired :
        request.builder().slices(route, members.getOrDefault(route, List.of()))) {
      EndpointSlice cached =
          slices(request).stream()
              .filter(slice -> name(slice).equals(name(desired)))
              .findFirst()
              .orElse(null);
      tryWrite(problems, () -> applier.apply(desired, cached));
    }
  }

  private void deleteSlices(
      Request request,
      List<EndpointSlice> existing,
      EnumMap<Route, List<Member>> members,
      List<String> problems) {
    var desired = new HashSet<String>();
    members.forEach((route, ofRoute) ->
        request.builder().slices(route, ofRoute).forEach(slice -> desired.add(name(slice))));
    for (EndpointSlice slice : existing) {
      if (!desired.contains(name(slice))) {
        tryWrite(problems, () -> client.resource(slice).delete());
      }
    }
  }

  private List<EndpointSlice> slices(Request request) {
    return caches.slices(request.namespace()).stream()
        .filter(slice -> Owners.controls(request.owner(), slice))
        .toList();
  }

  private static String name(HasMetadata object) {
    return object.getMetadata().getName();
  }

  private static void tryWrite(List<String> problems, Runnable write) {
    try {
      write.run();
    } catch (ForeignObjectException | KubernetesClientException e) {
      LOG.debug("a routing update failed", e);
      problems.add(String.valueOf(e.getMessage()));
    }
  }
}
