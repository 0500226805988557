package io.upm.operations.status;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStore;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.CloneLookup;
import io.upm.operations.Fields;
import io.upm.operations.InstalledKinds;
import io.upm.operations.NamespaceReader;
import io.upm.operations.RelatedObjects;
import io.upm.operations.Snapshot;
import io.upm.operations.catalog.DataOrigin;
import io.upm.operations.identity.Namesakes;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads everything from the API server that {@code upm status} needs. */
public final class ClusterReader {
  private static final int MAX_EXCLUDED_SCHEDULES = 200;

  private final KubernetesClient client;

  public ClusterReader(KubernetesClient client) {
    this.client = client;
  }

  /**
   * @throws io.fabric8.kubernetes.client.KubernetesClientException if the API server is unreachable
   *     or rejects a request
   */
  public Snapshot read(String namespace, String name) {
    var kinds = new InstalledKinds(client);
    Optional<UnitSet> set =
        kinds.installed()
            ? Optional.ofNullable(
                client.resources(UnitSet.class).inNamespace(namespace).withName(name).get())
            : Optional.empty();
    List<Unit> units =
        set.isEmpty()
            ? List.of()
            : client
                .resources(Unit.class)
                .inNamespace(namespace)
                .withLabel(Names.LABEL_SET, name)
                .list()
                .getItems();
    List<Pod> pods =
        set.isEmpty()
            ? List.of()
            : client
                .pods()
                .inNamespace(namespace)
                .withLabel(Names.LABEL_SET, name)
                .list()
                .getItems();
    return new Snapshot(
        set,
        units,
        pods,
        topologies(kinds, namespace, name, set, units),
        client.services().inNamespace(namespace).list().getItems(),
        client.discovery().v1().endpointSlices().inNamespace(namespace).list().getItems(),
        podWarnings(namespace, pods),
        relatedObjects(kinds, namespace, name, set, units));
  }

  /**
   * Returns no warnings if the user may not read events, so that the rest of the status is still
   * shown.
   */
  private Map<String, String> podWarnings(String namespace, List<Pod> pods) {
    if (pods.stream().noneMatch(PodWarnings::isStarting)) {
      return Map.of();
    }
    try {
      return PodWarnings.latestByPod(
          pods,
          client
              .v1()
              .events()
              .inNamespace(namespace)
              .withField("type", "Warning")
              .list()
              .getItems());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return Map.of();
    }
  }

  private RelatedObjects relatedObjects(
      InstalledKinds kinds,
      String namespace,
      String name,
      Optional<UnitSet> set,
      List<Unit> units) {
    Set<String> installed = kinds.all().keySet();
    Map<Boolean, List<BackupSchedule>> schedules =
        listIfInstalled(installed, BackupSchedule.class, namespace).stream()
            .collect(
                Collectors.partitioningBy(
                    schedule -> targetsSet(schedule.getSpec().backup(), name, units)));
    List<Backup> backups =
        listBackups(installed, namespace, schedules.getOrDefault(false, List.of())).stream()
            .filter(backup -> targetsSet(backup.getSpec(), name, units))
            .toList();
    Optional<Instant> since = set.flatMap(one -> DataOrigin.of(one, units).since());
    return new RelatedObjects(
        set.map(one -> Namesakes.of(one, units, backups).withoutEarlier(backups)).orElse(backups),
        schedules.getOrDefault(true, List.of()),
        listIfInstalled(installed, Database.class, namespace).stream()
            .filter(database -> database.getSpec().unitSet().equals(name))
            .toList(),
        listIfInstalled(installed, DatabaseUser.class, namespace).stream()
            .filter(user -> user.getSpec().unitSet().equals(name))
            .toList(),
        listIfInstalled(installed, GrpcCall.class, namespace).stream()
            .filter(call -> !call.getMetadata().getLabels().containsKey(Names.LABEL_CHECK_OF))
            .filter(call -> isAmong(units, call.getSpec().targetUnit()))
            .filter(call -> since.filter(time -> endedBefore(call, time)).isEmpty())
            .toList(),
        storesOf(namespace, schedules.getOrDefault(true, List.of())),
        set.flatMap(UnitSet::servedClone)
            .flatMap(_ -> new CloneLookup(new NamespaceReader(client, namespace)).find(name)));
  }

  /**
   * A call names its unit, and outlives it. One that has not ended runs on the unit that has the
   * name now.
   */
  private static boolean endedBefore(GrpcCall call, Instant time) {
    return Optional.ofNullable(call.getStatus())
        .map(GrpcCallStatus::completionTime)
        .map(Instant::parse)
        .filter(time::isAfter)
        .isPresent();
  }

  /** A role that was written for 0.3.0 may not allow reading stores. */
  private List<BackupStore> storesOf(String namespace, List<BackupSchedule> schedules) {
    try {
      return schedules.stream()
          .flatMap(schedule -> Stream.ofNullable(schedule.getSpec().backup().store()))
          .distinct()
          .flatMap(name ->
              Stream.ofNullable(
                  client.resources(BackupStore.class).inNamespace(namespace).withName(name).get()))
          .toList();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return List.of();
    }
  }

  /**
   * Returns an empty list if the CRD is not installed, as with a runtime that is older than this
   * tool.
   */
  private <T extends HasMetadata> List<T> listIfInstalled(
      Set<String> installed, Class<T> kind, String namespace) {
    return installed.contains(HasMetadata.getKind(kind))
        ? client.resources(kind).inNamespace(namespace).list().getItems()
        : List.of();
  }

  /**
   * The API server leaves out the history of other sets. The selector's length is limited, because
   * it is part of a URL.
   */
  private List<Backup> listBackups(
      Set<String> installed, String namespace, List<BackupSchedule> ofOtherSets) {
    return ofOtherSets.isEmpty()
        ? listIfInstalled(installed, Backup.class, namespace)
        : client
            .resources(Backup.class)
            .inNamespace(namespace)
            .withLabelNotIn(
                Names.LABEL_BACKUP_SCHEDULE,
                ofOtherSets.stream()
                    .limit(MAX_EXCLUDED_SCHEDULES)
                    .map(schedule -> schedule.getMetadata().getName())
                    .toArray(String[]::new))
            .list()
            .getItems();
  }

  private static boolean targetsSet(BackupSpec spec, String set, List<Unit> units) {
    return set.equals(spec.unitSet()) || isAmong(units, spec.unit());
  }

  private static boolean isAmong(List<Unit> units, @Nullable String name) {
    return units.stream().anyMatch(unit -> unit.getMetadata().getName().equals(name));
  }

  private List<GenericKubernetesResource> topologies(
      InstalledKinds kinds,
      String namespace,
      String name,
      Optional<UnitSet> set,
      List<Unit> units) {
    Set<String> unitNames =
        units.stream().map(unit -> unit.getMetadata().getName()).collect(Collectors.toSet());
    var found = new ArrayList<GenericKubernetesResource>();
    for (ResourceDefinitionContext kind : kinds.topologies().values()) {
      client.genericKubernetesResources(kind).inNamespace(namespace).list().getItems().stream()
          .filter(object ->
              object.getMetadata().getName().equals(name)
                  || set.filter(owner -> owns(owner, object)).isPresent()
                  || Fields.entries(Fields.at(object, "status", "topology")).keySet().stream()
                      .anyMatch(unitNames::contains))
          .forEach(found::add);
    }
    return found;
  }

  private static boolean owns(HasMetadata owner, HasMetadata object) {
    return object.getMetadata().getOwnerReferences().stream()
        .anyMatch(reference -> reference.getUid().equals(owner.getMetadata().getUid()));
  }
}
