package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.kube.Indexes;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.kube.LegacyOperator;
import io.upm.runtime.kube.ReducedItemStore;
import io.upm.runtime.topology.history.FailoverRecordWriter;
import io.upm.runtime.topology.routing.RoutePlan.LabelledPod;
import io.upm.runtime.topology.routing.TopologyServices;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Informer caches of the Units, Pods, Services, EndpointSlices and GrpcCalls that the topology
 * reconcilers read. For Units and Pods, only names, labels, the certificate's Secret and whether
 * the Pod has started are kept.
 */
final class ClusterCaches implements AutoCloseable {
  /** Callbacks for changes of cached objects. */
  record Listener(Consumer<UnitKey> unitOrPod, Consumer<HasMetadata> child) {}

  /** Marks a Unit of unit-operator. This label exists only in the cache. */
  private static final String LEGACY_LABEL = "former";

  /** Marks a Unit that is stopped or hibernates. This label exists only in the cache too. */
  private static final String STOPPED_LABEL = "stopped";

  private static final String LOSS_ACCEPTED_LABEL = "loss-accepted";

  private final SharedIndexInformer<Unit> units;
  private final SharedIndexInformer<Pod> pods;
  private final SharedIndexInformer<Service> services;
  private final SharedIndexInformer<EndpointSlice> slices;
  private final SharedIndexInformer<GrpcCall> calls;
  private final FailoverRecordWriter records;

  ClusterCaches(KubernetesClient client, Listener listener) {
    units = Informers.create(client.resources(Unit.class).inAnyNamespace());
    units.itemStore(new ReducedItemStore<>(ClusterCaches::trimmed));
    units.addEventHandler(
        new FilteringEventHandler<>(
            unit -> listener.unitOrPod().accept(UnitKey.of(unit)), (before, after) -> false));
    pods = Informers.create(client.pods().inAnyNamespace().withLabel(Names.LABEL_UNIT));
    pods.itemStore(new ReducedItemStore<>(ClusterCaches::trimmed));
    pods.addEventHandler(
        new FilteringEventHandler<>(
            pod -> listener.unitOrPod().accept(UnitKey.of(pod)),
            ClusterCaches::labelsOrUidChanged));
    services =
        Informers.create(client.services().inAnyNamespace().withLabel(TopologyServices.LABEL_NAME));
    services.addEventHandler(
        new FilteringEventHandler<>(listener.child(), (before, after) -> true));
    slices =
        Informers.create(
            client
                .discovery()
                .v1()
                .endpointSlices()
                .inAnyNamespace()
                .withLabel(TopologyServices.LABEL_SLICE, TopologyServices.SLICES_MANAGED_BY));
    slices.addEventHandler(new FilteringEventHandler<>(listener.child(), (before, after) -> true));
    calls =
        Informers.create(
            client
                .resources(GrpcCall.class)
                .inAnyNamespace()
                .withLabel(TopologyServices.LABEL_NAME));
    calls.addEventHandler(new FilteringEventHandler<>(listener.child(), (before, after) -> true));
    records = new FailoverRecordWriter(client);
  }

  /** Starts the informers and waits until they have synced. */
  void start() throws InterruptedException {
    for (var informer : List.of(units, pods, services, slices, calls)) {
      Informers.start(informer);
    }
    records.start();
  }

  FailoverRecordWriter records() {
    return records;
  }

  boolean hasUnit(String namespace, String name) {
    return units.getIndexer().getByKey(Cache.namespaceKeyFunc(namespace, name)) != null;
  }

  /** Whether a Unit has a Pod in which a container has started. */
  boolean hasRunningPod(String namespace, String name) {
    Pod pod = pods.getIndexer().getByKey(Cache.namespaceKeyFunc(namespace, name));
    return pod != null && pod.getStatus() != null;
  }

  Optional<CertificateMount> certificate(String namespace, String name) {
    String key = Cache.namespaceKeyFunc(namespace, name);
    return Optional.ofNullable(units.getIndexer().getByKey(key))
        .flatMap(unit -> CertificateMount.of(unit, pods.getIndexer().getByKey(key)));
  }

  /** Whether a Unit belongs to the legacy unit-operator. */
  boolean isLegacyUnit(String namespace, String name) {
    return unitHasLabel(namespace, name, LEGACY_LABEL);
  }

  /** Whether the user has accepted the loss of a Unit's data, and it has no new data yet. */
  boolean hasAcceptedDataLoss(String namespace, String name) {
    return unitHasLabel(namespace, name, LOSS_ACCEPTED_LABEL);
  }

  boolean isStopped(String namespace, String name) {
    return unitHasLabel(namespace, name, STOPPED_LABEL);
  }

  private boolean unitHasLabel(String namespace, String name, String label) {
    Unit unit = units.getIndexer().getByKey(Cache.namespaceKeyFunc(namespace, name));
    return unit != null && unit.getMetadata().getLabels().containsKey(label);
  }

  /** Returns the Pods of all Units in a namespace. */
  List<LabelledPod> pods(String namespace) {
    return Indexes.in(pods, namespace).stream().map(ClusterCaches::labelled).toList();
  }

  Optional<Service> service(String namespace, String name) {
    return Optional.ofNullable(
        services.getIndexer().getByKey(Cache.namespaceKeyFunc(namespace, name)));
  }

  /** Returns the EndpointSlices that UPM created in a namespace. */
  List<EndpointSlice> slices(String namespace) {
    return Indexes.in(slices, namespace);
  }

  /** Returns the GrpcCalls that a topology object controls. */
  List<GrpcCall> calls(HasMetadata owner) {
    return Indexes.in(calls, owner.getMetadata().getNamespace()).stream()
        .filter(call -> Owners.controls(owner, call))
        .toList();
  }

  @Override
  public void close() {
    List.of(units, pods, services, slices, calls).forEach(SharedIndexInformer::stop);
    records.close();
  }

  static LabelledPod labelled(Pod pod) {
    var labels = pod.getMetadata().getLabels();
    return new LabelledPod(
        pod.getMetadata().getName(),
        pod.getMetadata().getUid(),
        labels == null ? Map.of() : labels);
  }

  private static boolean labelsOrUidChanged(Pod before, Pod after) {
    return !labelled(before).equals(labelled(after));
  }

  private static Unit trimmed(Unit unit) {
    var copy = new Unit();
    copy.setMetadata(
        new ObjectMetaBuilder()
            .withName(unit.getMetadata().getName())
            .withNamespace(unit.getMetadata().getNamespace())
            .withUid(unit.getMetadata().getUid())
            .withResourceVersion(unit.getMetadata().getResourceVersion())
            .withAnnotations(CertificateMount.cachedAnnotations(unit.getSpec()))
            .withLabels(LegacyOperator.manages(unit) ? Map.of(LEGACY_LABEL, "") : Map.of())
            .addToLabels(
                unit.getSpec() != null && !unit.getSpec().running()
                    ? Map.of(STOPPED_LABEL, "")
                    : Map.of())
            .addToLabels(isLossAccepted(unit) ? Map.of(LOSS_ACCEPTED_LABEL, "") : Map.of())
            .build());
    return copy;
  }

  private static boolean isLossAccepted(Unit unit) {
    Map<String, String> annotations = unit.getMetadata().getAnnotations();
    String accepted = annotations == null ? null : annotations.get(Names.ANNOTATION_GIVEN_UP);
    return accepted != null
        && unit.getStatus() != null
        && accepted.equals(unit.getStatus().dataClaim());
  }

  private static Pod trimmed(Pod pod) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(pod.getMetadata().getName())
        .withNamespace(pod.getMetadata().getNamespace())
        .withUid(pod.getMetadata().getUid())
        .withResourceVersion(pod.getMetadata().getResourceVersion())
        .withLabels(pod.getMetadata().getLabels())
        .withAnnotations(CertificateMount.cachedAnnotations(pod.getSpec()))
        .endMetadata()
        .withStatus(hasStarted(pod) ? new PodStatus() : null)
        .build();
  }

  /** A Pod stays Pending until all of its containers have started, so check the containers too. */
  private static boolean hasStarted(Pod pod) {
    PodStatus status = pod.getStatus();
    return status != null
        && (!"Pending".equals(status.getPhase())
            || status.getContainerStatuses().stream()
                .anyMatch(one -> one.getState() != null && one.getState().getRunning() != null));
  }
}
