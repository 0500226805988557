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
import io.upm.runtime.topology.Children.Target;
import io.upm.runtime.topology.ExternalNodes.Member;
import io.upm.runtime.topology.RoutePlan.Change;
import io.upm.runtime.topology.RoutePlan.Effect;
import io.upm.runtime.topology.RoutePlan.LabelledPod;
import io.upm.spi.topology.Endpoint;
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
 *       Service selects the old one, and then the successor as soon as that is persisted. The
 *       successor becomes writable while kube-proxy applies the change.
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
final class Publisher {
  /** The field manager of the topology reconcilers. */
  static final String FIELD_MANAGER = "upm-topology";

  /**
   * The desired routing of one topology object.
   *
   * @param builder builds its Services and EndpointSlices
   * @param endpoints the nodes in the spec
   * @param managed the nodes that have a Unit
   * @param others the names of the other topology objects of this kind in the namespace
   * @param transitional whether the next reconciliation follows immediately
   */
  record Request(
      Children children,
      List<Endpoint> endpoints,
      Set<String> managed,
      Routes routes,
      ServiceOptions services,
      Collection<String> others,
      boolean passing) {
    HasMetadata owner() {
      return children.owner();
    }

    String namespace() {
      return owner().getMetadata().getNamespace();
    }

    String name() {
      return owner().getMetadata().getName();
    }

    /** Whether there is no primary, and the next steps are about to establish one. */
    boolean isUndecided() {
      return passing && !routes.served();
    }

    private RoutePlan.Labels labels() {
      return children.labels();
    }

    boolean readonly() {
      return services.hasReadOnlyService(endpoints);
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);
  private static final Set<Integer> GONE = Set.of(404, 409);

  private final KubernetesClient client;
  private final ClusterCaches caches;
  private final HostAddresses addresses;
  private final Applier applier;

  Publisher(KubernetesClient client, ClusterCaches caches, HostAddresses addresses) {
    this.client = client;
    this.caches = caches;
    this.addresses = addresses;
    this.applier = new Applier(client, FIELD_MANAGER);
  }

  /** Updates the routing, and returns a message for each thing that couldn't be updated. */
  List<String> publish(Request request) throws InterruptedException {
    var problems = new ArrayList<String>();
    if (request.name().length() > Children.NAME_LIMIT) {
      problems.add(
          "metadata.name has %d characters, but the names of its Services allow at most %d"
              .formatted(request.name().length(), Children.NAME_LIMIT));
      return problems;
    }
    RoutePlan plan = plan(request);
    for (String pod : plan.foreign()) {
      problems.add("Pod %s belongs to another %s".formatted(pod, request.owner().getKind()));
    }
    List<EndpointSlice> existing = slices(request);
    boolean led = existing.stream().anyMatch(slice -> Children.leadsTo(slice, writes(request)));
    if (request.isUndecided() && caches.service(request.namespace(), writes(request)).isPresent()) {
      if (!led) {
        plan.writer()
            .ifPresent(pod -> service(request, Route.READWRITE, one(request, pod), problems));
      }
      return problems;
    }
    var members =
        new ExternalMembers(request, existing, addresses.within(families(request))).find(problems);
    boolean onePod = plan.writer().isPresent() && !led && !members.containsKey(Route.READWRITE);
    if (onePod) {
      service(request, Route.READWRITE, one(request, plan.writer().orElseThrow()), problems);
    }
    relabel(request, plan, Set.of(Effect.WITHDRAWS_WRITES), problems);
    withdrawWrites(request, existing, members, problems);
    if (!onePod) {
      service(request, Route.READWRITE, several(request, led), problems);
    }
    boolean oneReader = plan.reader().isPresent() && !members.containsKey(Route.READONLY);
    service(
        request,
        Route.READONLY,
        new Target(request.labels().selector(Route.READONLY), oneReader),
        problems);
    if (request.isUndecided()) {
      return problems;
    }
    applySlices(request, Route.READWRITE, members, problems);
    relabel(request, plan, Set.of(Effect.GRANTS_WRITES, Effect.OTHER), problems);
    applySlices(request, Route.READONLY, members, problems);
    deleteSlices(request, existing, members, problems);
    return problems;
  }

  /** Removes a deleted object's labels from all Pods. Its Services are garbage-collected. */
  void withdraw(String namespace, RoutePlan.Labels labels) {
    var nobody = new Routes(Map.of(), Set.of(), false, Optional.empty());
    for (Change change :
        RoutePlan.of(labels, nobody, caches.pods(namespace), List.of()).changes()) {
      patch(namespace, change);
    }
  }

  /**
   * Plans from the cache. If a Pod is to get writes, plans again from the API server's current
   * state, because a stale cache may miss the Pod that has them now.
   */
  private RoutePlan plan(Request request) {
    var labels = request.children().labels();
    RoutePlan plan =
        RoutePlan.of(
            labels,
            request.routes(),
            relevant(request, caches.pods(request.namespace())),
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
    return RoutePlan.of(labels, request.routes(), relevant(request, live), request.others());
  }

  private static List<LabelledPod> relevant(Request request, List<LabelledPod> pods) {
    var labels = request.children().labels();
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
        attempt(problems, () -> patch(request.namespace(), change));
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
      if (!GONE.contains(e.getCode())) {
        throw e;
      }
      // The Pod was deleted or replaced, and that event triggers another reconciliation.
      LOG.debug("Pod {}/{} was deleted or replaced since it was observed", namespace, change.pod());
    }
  }

  /**
   * Returns the IP families of the read-write Service, or an empty list if it doesn't exist yet.
   */
  private List<String> families(Request request) {
    return caches
        .service(request.namespace(), writes(request))
        .map(service -> service.getSpec().getIpFamilies())
        .orElse(List.of());
  }

  private static String writes(Request request) {
    return Children.serviceName(request.name(), Route.READWRITE);
  }

  private static Target one(Request request, String pod) {
    return new Target(request.labels().selector(pod), true);
  }

  /**
   * Selects Pods by the read-write label. Keeps the current selector while the Pod of the next
   * primary is being replaced.
   *
   * @param hasExternalPrimary whether the Service routes to addresses of nodes without Pods
   */
  private Target several(Request request, boolean led) {
    Optional<Target> before =
        caches
            .service(request.namespace(), writes(request))
            .filter(service -> Owners.controls(request.owner(), service))
            .map(Service::getSpec)
            .map(spec ->
                new Target(
                    spec.getSelector(), Boolean.TRUE.equals(spec.getPublishNotReadyAddresses())));
    return before
        .filter(target -> !led && target.alone() && request.routes().next().isPresent())
        .orElseGet(() -> new Target(request.labels().selector(Route.READWRITE), false));
  }

  private void service(Request request, Route route, Target target, List<String> problems) {
    int port = request.endpoints().getFirst().port();
    Optional<Service> known =
        caches.service(request.namespace(), Children.serviceName(request.name(), route));
    if (route == Route.READONLY && !request.readonly()) {
      known
          .filter(service -> Owners.controls(request.owner(), service))
          .ifPresent(service -> attempt(problems, () -> client.resource(service).delete()));
      return;
    }
    Service desired = request.children().service(route, request.services().type(), port, target);
    attempt(problems, () -> applier.apply(desired, known.orElse(null)));
  }

  /** Reduces the read-write slices to the addresses that had writes before and keep them. */
  private void withdrawWrites(
      Request request,
      List<EndpointSlice> existing,
      EnumMap<Route, List<Member>> members,
      List<String> problems) {
    Set<String> before =
        existing.stream()
            .filter(slice -> Children.leadsTo(slice, writes(request)))
            .flatMap(slice -> slice.getEndpoints().stream())
            .flatMap(endpoint -> endpoint.getAddresses().stream())
            .collect(Collectors.toSet());
    List<Member> wanted = members.getOrDefault(Route.READWRITE, List.of());
    List<Member> kept =
        wanted.stream().filter(member -> before.contains(member.address())).toList();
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
        request.children().slices(route, members.getOrDefault(route, List.of()))) {
      EndpointSlice known =
          slices(request).stream()
              .filter(slice -> name(slice).equals(name(desired)))
              .findFirst()
              .orElse(null);
      attempt(problems, () -> applier.apply(desired, known));
    }
  }

  private void deleteSlices(
      Request request,
      List<EndpointSlice> existing,
      EnumMap<Route, List<Member>> members,
      List<String> problems) {
    var wanted = new HashSet<String>();
    members.forEach((route, ofRoute) ->
        request.children().slices(route, ofRoute).forEach(slice -> wanted.add(name(slice))));
    for (EndpointSlice slice : existing) {
      if (!wanted.contains(name(slice))) {
        attempt(problems, () -> client.resource(slice).delete());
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

  private static void attempt(List<String> problems, Runnable write) {
    try {
      write.run();
    } catch (ForeignObjectException | KubernetesClientException e) {
      LOG.debug("a routing update failed", e);
      problems.add(String.valueOf(e.getMessage()));
    }
  }
}
