package io.upm.hub.engines.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.DatabaseUser;
import io.upm.api.DefaultsStatus;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.SecretSpec;
import io.upm.api.UnitSet;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.Snapshot;
import io.upm.operations.backup.SetDefinition;
import io.upm.operations.backup.SpecFields;
import io.upm.spi.action.BackupDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The manifests of a UnitSet and its objects in the project that it moves to. It does no I/O.
 *
 * @param source the objects of the set that moves
 * @param origin that set, as {@code CLUSTER/PROJECT/NAME}
 * @param engine the engine in the target cluster
 * @param store the BackupStore in the target project
 * @param storageClass replaces the storage classes of the source
 * @param deferSafeguards whether the workflow adds them later, which that of 0.3.0 doesn't
 */
record MovedObjects(
    Snapshot source,
    String origin,
    String project,
    EngineSpec engine,
    String store,
    Optional<String> storageClass,
    boolean deferSafeguards) {
  /** These annotations describe the state of the original object. */
  private static final List<String> LOCAL_ANNOTATIONS =
      List.of("upm.io/", "unit-operator/", "kubectl.kubernetes.io/", "meta.helm.sh/");

  private UnitSet set() {
    return source.set().orElseThrow();
  }

  /** Returns the UnitSet as a standby of the source, whose backups are in this folder. */
  ObjectNode standbySet(String sourceFolder) {
    ObjectNode manifest = emptySet();
    manifest.withObject("/spec/standbyOf").put("source", sourceFolder);
    return manifest;
  }

  /**
   * Returns the UnitSet, which starts from the source's backup and logs.
   *
   * @param until where the recovery ends
   */
  ObjectNode restoredSet(String backupLocation, String until) {
    ObjectNode manifest = emptySet();
    manifest
        .withObject("/spec/restoreFrom")
        .put("store", store)
        .putObject("parameters")
        .put(BackupDescriptor.SOURCE, backupLocation)
        .put("until", until);
    return manifest;
  }

  /**
   * Returns the fields in which an existing standby differs from a new one. Volumes may grow by
   * themselves, so their sizes don't count.
   */
  List<String> differingFields(UnitSet standby) {
    JsonNode desired = emptySet().path("spec");
    JsonNode actual = UserCluster.toJson(standby).path("spec");
    return Stream.concat(
            Stream.of("version", "image", "units", "resources", "parameters", "env", "proxy")
                .filter(field -> !desired.path(field).equals(actual.path(field))),
            Stream.of("storageClassName")
                .filter(field -> !desired.findValues(field).equals(actual.findValues(field))))
        .toList();
  }

  /** Returns the source's safeguards against deletion, if it has any. */
  Optional<ObjectNode> safeguards() {
    return Optional.of(UserCluster.toJson(set().getSpec()).retain(SpecFields.SAFEGUARD.names()))
        .filter(fields -> !fields.isEmpty());
  }

  private ObjectNode emptySet() {
    ObjectNode manifest = copyOf(set());
    manifest.withObject("/metadata/annotations").put(Names.ANNOTATION_MOVED_FROM, origin);
    SetDefinition.of(set(), List.of()).addDefaultsTo(manifest.withObjectProperty("metadata"));
    ObjectNode spec = SpecFields.keptBy(SpecFields.Purpose.MOVE, manifest.path("spec"));
    manifest.set("spec", deferSafeguards ? spec.remove(SpecFields.SAFEGUARD.names()) : spec);
    pinDefaults(spec);
    storageClass.ifPresent(name -> {
      if (spec.has("storageSize")) {
        spec.put("storageClassName", name);
      }
      spec.path("storages").forEach(one -> ((ObjectNode) one).put("storageClassName", name));
    });
    spec.withObjectProperty("backup").put("store", store);
    return manifest;
  }

  /** The target cluster may have other defaults than those that the source was created with. */
  private void pinDefaults(ObjectNode spec) {
    ObjectNode effective =
        UserCluster.toJson(set().copyWith(set().effectiveSpec())).withObjectProperty("spec");
    Stream.of("version", "resources")
        .filter(effective::has)
        .forEach(field -> spec.set(field, effective.get(field)));
    DefaultsStatus defaults = set().recordedDefaults().orElse(DefaultsStatus.NONE);
    if (defaults.networkPolicy() != null) {
      spec.set("networkPolicy", effective.get("networkPolicy"));
    }
    if (!defaults.volumeSizes().isEmpty()) {
      SetDefinition.useGrownSizes(spec, set().effectiveSpec().storages());
    }
    if (defaults.tls() != null
        && !spec.has("certificateSecret")
        && !spec.has("certificateProfile")) {
      spec.withObjectProperty("tls").putIfAbsent("enabled", spec.booleanNode(defaults.tls()));
    }
    // A set without a mode of its own changes it when it is scaled, and should keep doing so.
    boolean getsDefaultMode = spec.has("storageSize") || !spec.has("secret");
    Optional<String> usualMode =
        Optional.ofNullable(engine.defaults())
            .filter(_ -> getsDefaultMode)
            .map(one -> set().getSpec().units() == 1 ? one.singleUnitMode() : one.replicatedMode());
    Optional.ofNullable(effective.at("/topology/mode").textValue())
        .filter(mode -> !usualMode.equals(Optional.of(mode)))
        .ifPresent(mode -> spec.withObjectProperty("topology").put("mode", mode));
  }

  /** Returns a UnitSet with one unit that restores all that is archived so far. */
  ObjectNode testSet(String name, String backupLocation) {
    JsonNode restored = restoredSet(backupLocation, "latest").path("spec");
    ObjectNode spec = SpecFields.keptBy(SpecFields.Purpose.MOVE_TEST, restored);
    spec.set("restoreFrom", restored.path("restoreFrom"));
    spec.put("units", 1)
        .putObject("persistentVolumeClaimRetentionPolicy")
        .put("whenDeleted", "Delete");
    ObjectNode manifest = ResourcePath.of(UnitSet.class).manifest(project, name);
    manifest
        .withObject("/metadata/labels")
        .put(Names.LABEL_MOVE_TEST, set().getMetadata().getName());
    manifest.withObject("/metadata/annotations").put(Names.ANNOTATION_MOVED_FROM, origin);
    return manifest.set("spec", spec);
  }

  /**
   * Returns the DatabaseUsers and Databases. Users come first, because a Database creates its owner
   * unless that is declared.
   */
  List<HasMetadata> declarations() {
    return declarationsOf(source);
  }

  static List<HasMetadata> declarationsOf(Snapshot set) {
    return Stream.<HasMetadata>concat(
            set.related().users().stream().filter(user -> Owners.controllerOf(user).isEmpty()),
            set.related().databases().stream())
        .filter(object -> !object.isMarkedForDeletion())
        .toList();
  }

  /** Returns the names of the Secrets with the passwords of UPM's accounts and of all users. */
  SortedSet<String> passwordSecrets() {
    var names = new TreeSet<String>();
    Optional<SecretSpec> accounts = Optional.ofNullable(set().effectiveSpec().secret());
    accounts.map(SecretSpec::name).ifPresent(names::add);
    accounts.map(SecretSpec::cipher).map(SecretSpec.CipherSpec::name).ifPresent(names::add);
    for (DatabaseUser user : source.related().users()) {
      if (!user.isMarkedForDeletion()) {
        names.add(user.passwordReference().name());
      }
    }
    return names;
  }

  /** Returns the names of the other Secrets that the Pods need. They are not copied. */
  SortedSet<String> requiredSecrets() {
    JsonNode spec = UserCluster.toJson(set()).path("spec");
    var names = new TreeSet<String>();
    Stream.of(
            spec.findValues("secretKeyRef"),
            spec.path("extraVolume").findValues("secret"),
            spec.path("imagePullSecrets").valueStream().toList(),
            List.of(spec.path("certificateSecret")))
        .flatMap(List::stream)
        .filter(reference -> !reference.path("optional").asBoolean())
        .map(reference -> reference.path("secretName").asText(reference.path("name").asText()))
        .filter(name -> !name.isEmpty())
        .forEach(names::add);
    names.removeAll(passwordSecrets());
    return names;
  }

  /** Returns a Secret with its values. Its label lets the runtime adopt a generated one. */
  ObjectNode secret(Secret original) {
    ObjectNode manifest = copyOf(original).put("type", original.getType());
    original.getData().forEach(manifest.putObject("data")::put);
    return manifest;
  }

  /** Returns a Secret with its keys only, for a plan. */
  ObjectNode secretWithoutValues(Secret original) {
    ObjectNode manifest = secret(original);
    original.getData().keySet().forEach(key -> manifest.withObjectProperty("data").put(key, ""));
    return manifest;
  }

  /** Returns an object with its name, labels, annotations and spec in the target project. */
  ObjectNode copyOf(HasMetadata original) {
    ObjectNode manifest =
        ResourcePath.of(original.getClass()).manifest(project, original.getMetadata().getName());
    original
        .getMetadata()
        .getLabels()
        .forEach((key, value) -> manifest.withObject("/metadata/labels").put(key, value));
    // The annotations of a Secret may repeat its values.
    if (!(original instanceof Secret)) {
      original
          .getMetadata()
          .getAnnotations()
          .forEach((key, value) -> {
            if (LOCAL_ANNOTATIONS.stream().noneMatch(key::startsWith)) {
              manifest.withObject("/metadata/annotations").put(key, value);
            }
          });
      manifest.set("spec", UserCluster.toJson(original).path("spec"));
    }
    return manifest;
  }
}
