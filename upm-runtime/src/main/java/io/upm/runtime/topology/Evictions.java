package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.UnitSet;
import io.upm.operations.operation.BlockedCommits;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.Events.Note;
import io.upm.runtime.kube.EvictionDeadline;
import io.upm.runtime.kube.EvictionReview;
import io.upm.runtime.topology.DecideEviction.Verdict;
import io.upm.runtime.topology.catalog.ManagedTopology;
import io.upm.runtime.topology.catalog.TopologyCatalog;
import io.upm.runtime.topology.catalog.TopologyKind;
import io.upm.runtime.topology.routing.PodPatch;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles Pod evictions, and switches the primary over before its Pod is evicted.
 *
 * <p>The API server may call any runtime replica, so this class needs nothing that only the leader
 * knows. It changes the spec of the set's topology object, and the leader's reconciler does the
 * switchover.
 */
final class Evictions implements EvictionReview {
  private static final Logger LOG = LoggerFactory.getLogger(Evictions.class);

  private final KubernetesClient client;
  private final TopologyCatalog catalog;
  private final Events events;
  private final InstantSource clock;

  /** The current topology object of a Pod's UnitSet. */
  private record SetTopology(ManagedTopology.Kind kind, TopologyResource object) {}

  Evictions(KubernetesClient client, TopologyCatalog catalog, Events events, InstantSource clock) {
    this.client = client;
    this.catalog = catalog;
    this.events = events;
    this.clock = clock;
  }

  @Override
  public Answer review(String namespace, String name, boolean dryRun) {
    Pod pod = client.pods().inNamespace(namespace).withName(name).get();
    if (pod == null) {
      return Answer.ALLOWED;
    }
    Optional<String> lostVolume = dryRun ? Optional.empty() : refusalForTerminatingPvc(pod);
    if (lostVolume.isPresent()) {
      return new Answer(lostVolume, Optional.empty());
    }
    Optional<SetTopology> topology = findTopology(pod);
    Optional<String> warning = topology.flatMap(one -> blockedCommitsWarning(one.object(), name));
    if (dryRun) {
      return new Answer(Optional.empty(), warning);
    }
    Optional<String> refusal =
        topology
            .filter(one -> DecideEviction.mayDelay(one.object(), name))
            .flatMap(one -> refusal(one, pod));
    // A drain repeats a refused eviction every few seconds, which must not cause an Event each.
    if (warning.isPresent() && refusal.isEmpty() && !isRefusedByBudget(pod)) {
      var note = new Note(true, "EvictionBlocksCommits", warning.get());
      events.publish(topology.orElseThrow().object().raw(), List.of(note), clock.instant());
    }
    return new Answer(refusal, warning);
  }

  private static Optional<String> blockedCommitsWarning(TopologyResource topology, String pod) {
    return BlockedCommits.of(topology.raw())
        .warning(List.of(pod), topology.status().path("source").asText(""));
  }

  /** A deleted PVC, and its data, last only as long as the Pod that uses it. */
  private Optional<String> refusalForTerminatingPvc(Pod pod) {
    String namespace = pod.getMetadata().getNamespace();
    Map<String, String> labels = ClusterCaches.labelled(pod).labels();
    return pod.getSpec().getVolumes().stream()
        .filter(_ -> labels.containsKey(Names.LABEL_UNIT))
        .map(Volume::getPersistentVolumeClaim)
        .filter(Objects::nonNull)
        .map(PersistentVolumeClaimVolumeSource::getClaimName)
        .filter(name -> isTerminating(namespace, name))
        .findFirst()
        .map(name ->
            ("PVC %s is being deleted, so evicting the Pod would delete its volume. For"
                    + " next steps, run: upm status %s -n %s")
                .formatted(
                    name,
                    labels.getOrDefault(Names.LABEL_SET, pod.getMetadata().getName()),
                    namespace));
  }

  private boolean isTerminating(String namespace, String name) {
    PersistentVolumeClaim claim =
        client.persistentVolumeClaims().inNamespace(namespace).withName(name).get();
    return claim != null && claim.getMetadata().getDeletionTimestamp() != null;
  }

  private Optional<String> refusal(SetTopology topology, Pod pod) {
    Instant now = clock.instant();
    var view =
        new DecideEviction.View(
            topology.object(), unitPod(pod), otherPods(pod), isRefusedByBudget(pod), now);
    return switch (DecideEviction.decide(view)) {
      case Verdict.Allow _ -> Optional.empty();
      case Verdict.Refuse refuse -> Optional.of(refuse.message());
      case Verdict.Delay delay -> {
        annotateDeadline(pod, delay.deadline());
        delay.spec().ifPresent(spec -> requestSwitchover(topology, spec, delay.message(), now));
        yield Optional.of(delay.message());
      }
    };
  }

  /**
   * Finds the topology object that the Pod's UnitSet owns. One that a user created is ignored,
   * because its spec belongs to that user. The Pod's routing labels can't be used for the search,
   * because they are removed during a change of primary.
   */
  private Optional<SetTopology> findTopology(Pod pod) {
    return Optional.ofNullable(ClusterCaches.labelled(pod).labels().get(Names.LABEL_SET))
        .flatMap(set ->
            catalog.all().values().stream()
                .map(ManagedTopology::kind)
                .flatMap(kind -> find(kind, pod.getMetadata().getNamespace(), set).stream())
                .findFirst());
  }

  private Optional<SetTopology> find(ManagedTopology.Kind kind, String namespace, String name) {
    return Optional.ofNullable(
            client
                .genericKubernetesResources(TopologyKind.context(kind))
                .inNamespace(namespace)
                .withName(name)
                .get())
        .filter(Evictions::isOwnedByUnitSet)
        .map(object -> new SetTopology(kind, new TopologyResource(object)));
  }

  private static boolean isOwnedByUnitSet(HasMetadata topology) {
    return Owners.controllerOf(topology)
        .filter(owner -> HasMetadata.getKind(UnitSet.class).equals(owner.getKind()))
        .isPresent();
  }

  private List<UnitPod> otherPods(Pod pod) {
    return client
        .pods()
        .inNamespace(pod.getMetadata().getNamespace())
        .withLabel(Names.LABEL_SET, pod.getMetadata().getLabels().get(Names.LABEL_SET))
        .list()
        .getItems()
        .stream()
        .filter(other -> !other.getMetadata().getName().equals(pod.getMetadata().getName()))
        .map(this::unitPod)
        .toList();
  }

  private UnitPod unitPod(Pod pod) {
    Optional<Node> node =
        Optional.ofNullable(pod.getSpec().getNodeName())
            .map(name -> client.nodes().withName(name).get());
    return UnitPod.of(pod, node);
  }

  private boolean isRefusedByBudget(Pod pod) {
    return client
        .policy()
        .v1()
        .podDisruptionBudget()
        .inNamespace(pod.getMetadata().getNamespace())
        .list()
        .getItems()
        .stream()
        .filter(budget ->
            budget.getStatus() != null
                && Objects.equals(budget.getStatus().getDisruptionsAllowed(), 0))
        .anyMatch(budget -> selects(budget, pod));
  }

  /** Lets the API server evaluate the budget's selector. */
  private boolean selects(PodDisruptionBudget budget, Pod pod) {
    return budget.getSpec().getSelector() != null
        && !client
            .pods()
            .inNamespace(pod.getMetadata().getNamespace())
            .withLabelSelector(budget.getSpec().getSelector())
            .withField("metadata.name", pod.getMetadata().getName())
            .list()
            .getItems()
            .isEmpty();
  }

  /** Must run before any other change: without the deadline, a drain could be blocked forever. */
  private void annotateDeadline(Pod pod, Instant deadline) {
    if (EvictionDeadline.of(pod).filter(deadline::equals).isEmpty()) {
      client
          .pods()
          .inNamespace(pod.getMetadata().getNamespace())
          .withName(pod.getMetadata().getName())
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              PodPatch.annotation(
                  pod.getMetadata().getUid(),
                  Names.ANNOTATION_EVICTION,
                  Conditions.time(deadline)));
    }
  }

  /** A conflict is ignored, because the client retries a refused eviction. */
  private void requestSwitchover(
      SetTopology topology, Map<String, Object> spec, String reason, Instant now) {
    GenericKubernetesResource object = topology.object().raw();
    GenericKubernetesResource next =
        new GenericKubernetesResourceBuilder(object)
            .addToAdditionalProperties("spec", spec)
            .build();
    try {
      client
          .genericKubernetesResources(TopologyKind.context(topology.kind()))
          .inNamespace(object.getMetadata().getNamespace())
          .resource(next)
          .update();
      LOG.info("delaying an eviction: {}", reason);
      events.publish(object, List.of(new Note(false, "EvictionPutOff", reason)), now);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
      LOG.debug("{} was changed concurrently", topology.object().key());
    }
  }
}
