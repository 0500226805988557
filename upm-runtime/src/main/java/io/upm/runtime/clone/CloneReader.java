package io.upm.runtime.clone;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupSpec;
import io.upm.api.Clone;
import io.upm.api.CloneStatus.Phase;
import io.upm.api.CloneStatus.Step;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ProvisionStatus;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UpmResource;
import io.upm.operations.NamespaceReader;
import io.upm.operations.backup.PrimaryCall;
import io.upm.operations.backup.Retention;
import io.upm.operations.backup.SetDefinition;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.identity.Namesakes;
import io.upm.operations.status.ServiceRows;
import io.upm.runtime.backup.TemporarySet;
import io.upm.runtime.connection.GeneratedSecrets;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.snapshot.SnapshotState;
import io.upm.runtime.snapshot.SnapshotSupport;
import io.upm.runtime.snapshot.VolumeSnapshot;
import io.upm.runtime.snapshot.VolumeSnapshotContent;
import io.upm.runtime.steps.Write;
import io.upm.runtime.steps.Write.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads what the current step of a Clone needs, and has that step decided. Copies are rare, so
 * everything comes from the API server.
 */
final class CloneReader {
  private final KubernetesClient client;
  private final EngineRegistry engines;
  private final Clone resource;
  private final NamespaceReader own;
  private final NamespaceReader source;

  CloneReader(KubernetesClient client, EngineRegistry engines, Clone resource) {
    this.client = client;
    this.engines = engines;
    this.resource = resource;
    this.own = new NamespaceReader(client, resource.getMetadata().getNamespace());
    this.source = new NamespaceReader(client, resource.sourceNamespace());
  }

  Optional<UnitSet> ownSet() {
    return own.find(UnitSet.class, name()).filter(set -> Owners.controls(resource, set));
  }

  CloneDecision decide(CloneRun run) {
    var replacement = new DecideReplacement(run);
    CloneObjects objects = run.objects();
    return switch (run.attempt().step()) {
      case SOURCE -> decideSource(run);
      case STAGING ->
          replacement.stage(
              TemporarySet.read(source, objects.staging()),
              volumeError(source, objects.staging()),
              sourceSet());
      case SNAPSHOTS -> decideSnapshots(run);
      case REMOVAL ->
          replacement.remove(
              TemporarySet.read(own, name()),
              own.list(PersistentVolumeClaim.class, Map.of(Names.LABEL_SET, name())),
              secrets(run));
      case RESTORE ->
          replacement.restore(
              TemporarySet.read(own, name()),
              volumeError(own, name()),
              sourceSet().or(() -> source.find(UnitSet.class, objects.staging())));
      case RESTORE_IN_PLACE ->
          ownSet()
              .flatMap(this::engineOf)
              .map(engine ->
                  replacement.restoreInPlace(
                      TemporarySet.read(own, name()),
                      engine,
                      own.find(Backup.class, String.valueOf(run.restoreFrom().backup())),
                      own.find(GrpcCall.class, objects.named("restore")),
                      own.find(GrpcCall.class, objects.named("discard"))))
              .orElseGet(() -> run.fail("UnitSet %s or its plugin is gone.".formatted(name())));
      case USERS ->
          replacement.applyUsers(
              sourceSet().map(set -> SetDefinition.read(client, set)),
              Stream.<UpmResource<?, ProvisionStatus>>concat(
                      own.declaredFor(name(), Database.class),
                      own.declaredFor(name(), DatabaseUser.class))
                  .toList());
      case CLEANUP -> {
        CloneDecision decision = replacement.finish(TemporarySet.read(own, name()), this::isRouted);
        yield decision.attempt().step() == Step.DONE ? decision.with(cleanup(run)) : decision;
      }
      case DONE -> run.stay("");
    };
  }

  private boolean isRouted() {
    String service = Names.readWriteService(name());
    return !ServiceRows.endpoints(
            own.list(EndpointSlice.class, Map.of(ServiceRows.SERVICE_NAME, service)), service)
        .isEmpty();
  }

  /** A provisioner reports its errors only as Events. */
  private Optional<String> volumeError(NamespaceReader cluster, String set) {
    return cluster.list(PersistentVolumeClaim.class, Map.of(Names.LABEL_SET, set)).stream()
        .filter(claim -> claim.getSpec().getVolumeName() == null)
        .flatMap(claim ->
            client
                .v1()
                .events()
                .inNamespace(cluster.namespace())
                .withFields(
                    Map.of(
                        "involvedObject.uid",
                        claim.getMetadata().getUid(),
                        "reason",
                        "ProvisioningFailed"))
                .list()
                .getItems()
                .stream())
        .map(event -> event.getMessage())
        .reduce((_, later) -> later);
  }

  private CloneDecision decideSource(CloneRun run) {
    String sourceName = resource.getSpec().unitSet();
    UnitSet set = sourceSet().orElse(null);
    if (set == null) {
      // Another namespace must not learn which sets exist.
      return run.fail(
          resource.crossesNamespaces()
              ? "Namespace %s has no masked Clone %s whose spec.allowedNamespaces has %s. If it has that Clone, ask its owner to run: upm clone %2$s --allow-namespace %3$s -n %1$s"
                  .formatted(source.namespace(), sourceName, own.namespace())
              : "There is no UnitSet %s in namespace %s.".formatted(sourceName, own.namespace()));
    }
    Engine engine = engineOf(set).orElse(null);
    Optional<Clone> asClone = cloneOf(set);
    if (engine == null) {
      return run.stay("the plugin of %s is not active yet".formatted(set.getSpec().type()));
    }
    if (asClone
        .map(one -> one.getStatus() == null || one.getStatus().phase() == Phase.CREATING)
        .orElse(false)) {
      return run.stay("the clone %s is not ready yet".formatted(sourceName));
    }
    List<Unit> units = source.list(Unit.class, Map.of(Names.LABEL_SET, sourceName));
    List<Backup> all = source.list(Backup.class, Map.of());
    List<Backup> ofSet =
        all.stream().filter(one -> CatalogCodec.setOf(one).equals(sourceName)).toList();
    var observed =
        new CloneSource(
            set,
            asClone,
            engine,
            units,
            Namesakes.of(set, units, ofSet).withoutEarlier(ofSet),
            support(source, set, PrimaryCall.primaryOf(set)));
    Optional<Backup> lost =
        ofSet.stream()
            .filter(one ->
                one.getMetadata().getName().equals(run.spec().backup())
                    && one.getSpec().takesSnapshot())
            .filter(one ->
                CatalogCodec.fromObject(one).isPresent()
                    && SnapshotState.find(source, one.getMetadata().getName()).isEmpty())
            .findFirst();
    if (lost.isPresent()) {
      return run.fail(
          "VolumeSnapshot %s was deleted, so its Backup can't be cloned."
              .formatted(resource.getSpec().backup()));
    }
    String taken = run.objects().named("source");
    return new DecideCloneSource(
            run,
            observed,
            run.data().isPresent()
                && support(own, set, Names.unit(name(), 0)) instanceof SnapshotSupport.Available,
            all.stream().filter(one -> one.getMetadata().getName().equals(taken)).findFirst(),
            own.find(GrpcCall.class, run.objects().named("flush")),
            source
                .find(BackupSchedule.class, Names.logSchedule(sourceName))
                .filter(one -> !Retention.isSuperseded(one)))
        .decide();
  }

  private CloneDecision decideSnapshots(CloneRun run) {
    CloneObjects objects = run.objects();
    UnitSet template =
        sourceSet().or(() -> source.find(UnitSet.class, objects.staging())).orElse(null);
    if (template == null) {
      return run.fail("The staging set %s was deleted.".formatted(objects.staging()));
    }
    var needed =
        new ArrayList<>(
            List.of(needed(source, objects.newSnapshot(), template, objects.staging())));
    run.data()
        .ifPresent(_ -> needed.add(needed(own, objects.previousSnapshot(), template, name())));
    Optional<SnapshotState> shared =
        needed.getFirst().state().filter(_ -> resource.crossesNamespaces());
    return new DecideReplacement(run)
        .takeSnapshots(
            needed,
            shared
                .flatMap(SnapshotState::content)
                .map(content ->
                    client.resources(VolumeSnapshotContent.class).withName(content).get()),
            shared.flatMap(_ -> SnapshotState.find(own, objects.newSnapshot())));
  }

  private DecideReplacement.NeededSnapshot needed(
      NamespaceReader cluster, String snapshot, UnitSet template, String set) {
    Optional<SnapshotState> state = SnapshotState.find(cluster, snapshot);
    return new DecideReplacement.NeededSnapshot(
        cluster.namespace(),
        snapshot,
        state,
        state.isPresent()
            ? Optional.empty()
            : Optional.of(support(cluster, template, Names.unit(set, 0))));
  }

  private SnapshotSupport support(NamespaceReader cluster, UnitSet template, String unit) {
    return engineOf(template)
        .map(engine ->
            SnapshotSupport.read(
                cluster,
                engine,
                unit,
                BackupSpec.snapshotOf(template, unit, /* verify= */ null).snapshotClass()))
        .orElse(new SnapshotSupport.Missing("its plugin is not installed"));
  }

  /** Returns the source, if this namespace may copy it. */
  private Optional<UnitSet> sourceSet() {
    return source
        .findIfReadable(UnitSet.class, resource.getSpec().unitSet())
        .filter(set ->
            !resource.crossesNamespaces() || CloneSource.allows(cloneOf(set), own.namespace()));
  }

  private Optional<Clone> cloneOf(UnitSet set) {
    return source
        .find(Clone.class, set.getMetadata().getName())
        .filter(one -> Owners.controls(one, set));
  }

  private Optional<Engine> engineOf(UnitSet set) {
    return engines.find(set.getSpec().type());
  }

  private List<Secret> secrets(CloneRun run) {
    return run.data().isEmpty()
        ? List.of()
        : Stream.of(
                Names.passwordSecret(name()),
                Names.adminConnectionSecret(name()),
                Names.caSecret(name()),
                Names.caCertificateSecret(name()),
                Names.serverCertificateSecret(name()))
            .flatMap(secret -> own.find(Secret.class, secret).stream())
            .filter(GeneratedSecrets::isGenerated)
            .toList();
  }

  /** A set whose restore has failed may have unmasked data on its volume. */
  private List<Write> cleanup(CloneRun run) {
    var writes = new ArrayList<>(temporaryObjects());
    if (run.data().isEmpty()) {
      ownSet().ifPresent(set -> writes.add(new Write(Verb.DELETE, set)));
      writes.removeIf(
          write -> write.object().getMetadata().getName().equals(run.objects().previousSnapshot()));
    }
    return writes;
  }

  /** Returns the writes that delete what a clone keeps across refreshes, other than its Secrets. */
  List<Write> keptObjects() {
    Map<String, String> labels = new CloneObjects(resource, /* attempt= */ 0).labels();
    return Stream.of(Database.class, DatabaseUser.class, VolumeSnapshot.class, Service.class)
        .<HasMetadata>flatMap(type -> listIfReadable(own, type, labels).stream())
        .filter(object -> Owners.controls(resource, object))
        .map(object -> new Write(Verb.DELETE, object))
        .toList();
  }

  /** Returns the writes that delete what any attempt has left. */
  List<Write> temporaryObjects() {
    Map<String, String> labels = new CloneObjects(resource, /* attempt= */ 0).labels();
    var objects = new ArrayList<HasMetadata>(own.list(GrpcCall.class, labels));
    objects.addAll(
        listIfReadable(source, UnitSet.class, labels).stream()
            .filter(set -> set.getMetadata().getLabels().containsKey(Names.LABEL_TRIAL))
            .toList());
    objects.addAll(listIfReadable(own, VolumeSnapshot.class, labels));
    if (resource.crossesNamespaces()) {
      objects.addAll(
          NamespaceReader.ifReadable(() ->
                  client
                      .resources(VolumeSnapshotContent.class)
                      .withLabels(labels)
                      .list()
                      .getItems())
              .orElse(List.of()));
      objects.addAll(listIfReadable(source, VolumeSnapshot.class, labels));
    }
    var writes =
        new ArrayList<>(objects.stream().map(object -> new Write(Verb.DELETE, object)).toList());
    for (Backup backup : listIfReadable(source, Backup.class, labels)) {
      var discarded = new Backup();
      discarded.setMetadata(
          new ObjectMetaBuilder()
              .withName(backup.getMetadata().getName())
              .withNamespace(source.namespace())
              .withLabels(labels)
              .build());
      discarded.setSpec(backup.getSpec().withDiscard());
      writes.add(new Write(Verb.UPDATE, discarded));
    }
    return writes;
  }

  private static <T extends HasMetadata> List<T> listIfReadable(
      NamespaceReader cluster, Class<T> type, Map<String, String> labels) {
    return NamespaceReader.ifReadable(() -> cluster.list(type, labels)).orElse(List.of());
  }

  private String name() {
    return resource.getMetadata().getName();
  }
}
