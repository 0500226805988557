package io.upm.runtime.clone;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.Backup;
import io.upm.api.BackupSpec;
import io.upm.api.Clone;
import io.upm.api.CloneStatus.CopiedData;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.RestoreFromSpec;
import io.upm.api.UnitSet;
import io.upm.operations.backup.SetDefinition;
import io.upm.operations.backup.SpecFields;
import io.upm.runtime.backup.TemporarySet;
import io.upm.runtime.snapshot.VolumeSnapshot;
import io.upm.runtime.snapshot.VolumeSnapshotContent;
import io.upm.spi.action.ClonedServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the objects of one attempt of a Clone. Their names follow from its UID and the attempt's
 * number, so each is created once and is found again after any crash. Has no side effects.
 */
record CloneObjects(Clone resource, int attempt) {
  private static final int ID_DIGITS = 12;
  private static final JsonMapper JSON = new JsonMapper();

  Map<String, String> labels() {
    return Map.of(Names.LABEL_CLONE, resource.getMetadata().getUid());
  }

  /** Returns the name of the staging set, which begins all other names. */
  String staging() {
    return "clone-%s-%d"
        .formatted(
            resource.getMetadata().getUid().replace("-", "").substring(0, ID_DIGITS), attempt);
  }

  String named(String purpose) {
    return staging() + "-" + purpose;
  }

  String newSnapshot() {
    return named("new");
  }

  String previousSnapshot() {
    return named("previous");
  }

  /** An owner must be in its object's namespace, so the finalizer deletes those in another one. */
  ObjectMeta metadata(String namespace, String name) {
    var metadata =
        new ObjectMetaBuilder().withName(name).withNamespace(namespace).addToLabels(labels());
    if (namespace.equals(resource.getMetadata().getNamespace())) {
      metadata.withOwnerReferences(Owners.controller(resource));
    }
    return metadata.build();
  }

  /** Builds the set that clients use. */
  UnitSet ownSet(UnitSet source, CopiedData copy, RestoreFromSpec from) {
    UnitSet set =
        set(
            resource.getMetadata().getNamespace(),
            resource.getMetadata().getName(),
            source,
            copy,
            from);
    Optional.ofNullable(resource.getSpec().resources())
        .ifPresent(
            resources -> set.setSpec(set.getSpec().toBuilder().resources(resources).build()));
    set.getMetadata().getAnnotations().put(Names.ANNOTATION_AWAITS_USERS, "true");
    if (resource.crossesNamespaces()) {
      set.setSpec(
          set.getSpec().toBuilder()
              .extraVolume(List.of())
              .env(
                  set.getSpec().env().stream()
                      .filter(variable -> variable.getValueFrom() == null)
                      .toList())
              .build());
    }
    return set;
  }

  /** Builds the set that prepares a copy in the source's namespace. It has no connection Secret. */
  UnitSet stagingSet(UnitSet source, CopiedData copy, RestoreFromSpec from) {
    UnitSet set = set(resource.sourceNamespace(), staging(), source, copy, from);
    set.getMetadata().getLabels().put(Names.LABEL_TRIAL, staging());
    Optional.ofNullable(resource.getSpec().resources())
        .filter(_ -> !resource.crossesNamespaces())
        .ifPresent(
            resources -> set.setSpec(set.getSpec().toBuilder().resources(resources).build()));
    return set;
  }

  private UnitSet set(
      String namespace, String name, UnitSet source, CopiedData copy, RestoreFromSpec from) {
    ObjectNode metadata = JSON.valueToTree(metadata(namespace, name));
    SetDefinition.of(source, List.of()).addDefaultsTo(metadata);
    var set = new UnitSet();
    set.setMetadata(JSON.convertValue(metadata, ObjectMeta.class));
    set.setSpec(
        TemporarySet.singleUnit(
                SpecFields.Purpose.CLONE, source.effectiveSpec(), ClonedServer.SETTING)
            .toBuilder()
            .version(copy.version())
            .disposable(true)
            .restoreFrom(from)
            .build());
    return set;
  }

  /** Builds the Backup that the attempt starts from. Only its discard may delete what it stores. */
  Backup backup(BackupSpec spec) {
    var backup = new Backup();
    backup.setMetadata(
        metadata(resource.sourceNamespace(), named("source"))
            .edit()
            .withOwnerReferences(List.of())
            .build());
    backup.setSpec(spec);
    return backup;
  }

  GrpcCall call(String purpose, GrpcCallSpec spec) {
    var call = new GrpcCall();
    call.setMetadata(metadata(resource.getMetadata().getNamespace(), named(purpose)));
    call.setSpec(spec);
    return call;
  }

  /**
   * Returns the source's Databases and DatabaseUsers for the clone. Their users get new passwords.
   */
  List<HasMetadata> declarations(SetDefinition source) {
    String namespace = resource.getMetadata().getNamespace();
    var objects = new ArrayList<HasMetadata>();
    for (ObjectNode manifest : source.declaredFor(namespace, resource.getMetadata().getName())) {
      manifest.withObjectProperty("spec").remove("deletionPolicy");
      HasMetadata object =
          manifest.path("kind").asText().equals("Database")
              ? JSON.convertValue(manifest, Database.class)
              : JSON.convertValue(manifest, DatabaseUser.class);
      object.setMetadata(metadata(namespace, object.getMetadata().getName()));
      objects.add(object);
    }
    return objects;
  }

  /**
   * Builds the objects through which the clone's namespace can use a snapshot of another one.
   * Deleting them leaves that snapshot alone.
   */
  List<HasMetadata> binding(VolumeSnapshot original, VolumeSnapshotContent content) {
    String namespace = resource.getMetadata().getNamespace();
    VolumeSnapshot bound =
        VolumeSnapshot.of(
            metadata(namespace, newSnapshot())
                .edit()
                .addToAnnotations(original.getMetadata().getAnnotations())
                .build(),
            new VolumeSnapshot.Spec(
                /* volumeSnapshotClassName= */ null,
                new VolumeSnapshot.Source(/* persistentVolumeClaimName= */ null, newSnapshot())));
    return List.of(content.sharedWith(bound), bound);
  }
}
