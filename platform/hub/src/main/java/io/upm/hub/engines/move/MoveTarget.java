package io.upm.hub.engines.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.SecretSpec;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.SetStore;
import io.upm.hub.fleet.ChangePreview;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.Snapshot;
import io.upm.operations.status.UnitSetRole;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The project that a UnitSet moves to. It checks that the set fits there, and plans the creation of
 * its objects. All Secrets are read with the caller's rights.
 */
record MoveTarget(RequestedSet source, UserCluster cluster, MovedObjects objects) {
  /**
   * Finds the engine and the BackupStore in the target.
   *
   * @param fields may have {@code targetStore} and {@code storageClass}
   * @throws ApiProblem if the caller doesn't own both projects, or one of the two is missing
   */
  static MoveTarget of(
      RequestedSet source,
      Snapshot snapshot,
      UserCluster cluster,
      String project,
      RequestFields fields) {
    source.requireOwnerOfBoth("A move", cluster, project);
    if (place(cluster, project).equals(place(source.cluster(), source.project()))) {
      throw ApiProblem.invalid(
          "targetCluster",
          "%s is in %s already. Choose another cluster or project."
              .formatted(source.name(), place(cluster, project)));
    }
    String pinned = source.spec().pluginVersion();
    EngineSpec engine =
        source
            .engines()
            .find(cluster, source.spec().type(), pinned)
            .orElseThrow(() ->
                ApiProblem.conflict(
                    "Cluster %s has no plugin %s. An administrator can install it on the page Plugins."
                        .formatted(cluster.name(), (source.spec().type() + " " + pinned).strip())));
    return new MoveTarget(
        source,
        cluster,
        new MovedObjects(
            snapshot,
            source.qualifiedName(),
            project,
            engine,
            chooseStore(source, cluster, project, fields),
            fields.text("storageClass"),
            fields.flag("deferSafeguards").orElse(false)));
  }

  static String place(UserCluster cluster, String project) {
    return cluster.name() + "/" + project;
  }

  /** Returns the target as {@code CLUSTER/PROJECT}. */
  String place() {
    return place(cluster, objects.project());
  }

  private SetStore store() {
    return SetStore.require(cluster, objects.project(), objects.store());
  }

  private String sourceFolder() {
    return SetStore.require(source).folderOf(source);
  }

  private static String chooseStore(
      RequestedSet source, UserCluster cluster, String project, RequestFields fields) {
    String bucket = SetStore.require(source).spec().bucket();
    List<String> stores =
        cluster.list(BackupStore.class, project).stream()
            .filter(store -> store.getSpec().bucket().equals(bucket))
            .map(store -> store.getMetadata().getName())
            .toList();
    if (stores.isEmpty() && !cluster.cluster().projectNames().contains(project)) {
      throw ApiProblem.invalid(
          "targetProject",
          "Cluster %s has no project %s. Create it first, with a backup store for the bucket %s."
              .formatted(cluster.name(), project, bucket));
    }
    if (stores.isEmpty()) {
      throw ApiProblem.conflict(
          "%s has no backup store for the bucket %s, through which the data moves. Create one there, with the same encryption key and a prefix of its own."
              .formatted(place(cluster, project), bucket));
    }
    return fields
        .choice("targetStore", stores)
        .or(() -> Optional.of(stores.getFirst()).filter(_ -> stores.size() == 1))
        .orElseThrow(() ->
            ApiProblem.invalid(
                "targetStore", "Choose one of %s.".formatted(String.join(", ", stores))));
  }

  /**
   * Checks all that is known without running a Pod in the target.
   *
   * @throws ApiProblem with all obstacles, or with the API server's refusal of an object
   */
  void requireFit(MoveMethod method) {
    requireNoObstacle(method);
    ObjectNode set =
        method == MoveMethod.STANDBY
            ? objects.standbySet(sourceFolder())
            : objects.restoredSet(
                SetStore.require(source).spec().destination() + "backup/", "latest");
    try {
      var _ = ChangePreview.of(creation(set));
    } catch (ApiProblem refusal) {
      throw new ApiProblem(
          refusal.reason(),
          "%s can't be created in %s. %s".formatted(source.name(), place(), refusal.detail()));
    }
  }

  private void requireNoObstacle(MoveMethod method) {
    var obstacles = new ArrayList<String>();
    if (method == MoveMethod.STANDBY) {
      standbyObstacle().ifPresent(obstacles::add);
    }
    checkName(method, obstacles);
    checkStores(obstacles);
    checkStorageClasses(obstacles);
    for (String name : objects.requiredSecrets()) {
      if (cluster.find(Secret.class, objects.project(), name).isEmpty()) {
        obstacles.add(
            "The Pods need Secret %s, which is not copied. Create it in %s."
                .formatted(name, place()));
      }
    }
    if (!obstacles.isEmpty()) {
      throw ApiProblem.conflict(String.join(" ", obstacles));
    }
  }

  /** Returns why the target's plugin rules out a standby. */
  Optional<String> standbyObstacle() {
    return StandbySeeding.pluginObstacle(objects.engine(), cluster);
  }

  /** Whether a standby can start without a new backup. */
  boolean hasSeed(StandbySeeding seeding) {
    return seeding.hasRecentBackup(sourceFolder(), Instant.now())
        && store().hasAllKeysOf(SetStore.require(source));
  }

  /** A move continues with the standby that an earlier one has left. */
  private void checkName(MoveMethod method, List<String> obstacles) {
    Optional<UnitSet> existing = cluster.find(UnitSet.class, objects.project(), source.name());
    if (existing
        .filter(set -> !new UnitSetRole(set).isOrBecomesDetached())
        .map(set -> set.getSpec().standbyOf())
        .filter(field -> field.sourceFolder().equals(sourceFolder()))
        .isPresent()) {
      if (method == MoveMethod.RESTORE
          || !cameFromSource(existing.get())
          || existing.get().getSpec().hibernate()) {
        obstacles.add(
            "%s has a standby of %s already. Start it if it hibernates, and request the workflow switch-over-to-standby. Or delete it with its volumes."
                .formatted(place(), source.name()));
      } else {
        List<String> fields = objects.differingFields(existing.get());
        if (!fields.isEmpty()) {
          obstacles.add(
              "%s has a standby of %s whose spec differs in %s from what this move would create. Make them equal, or delete the standby with its volumes."
                  .formatted(place(), source.name(), String.join(", ", fields)));
        }
      }
    } else if (existing.filter(this::cameFromSource).isPresent()) {
      obstacles.add(
          "%s has already been moved to %s, and may have newer writes there. Check which of the two is current before you delete one."
              .formatted(source.name(), place()));
    } else if (existing.isPresent()
        || !cluster.reader(objects.project()).pvcsOf(source.name()).isEmpty()) {
      obstacles.add(
          "%s has a database %s, or its volumes, and a move never overwrites data. Delete it with its volumes, or choose another project."
              .formatted(place(), source.name()));
    }
  }

  private void checkStores(List<String> obstacles) {
    SetStore sourceStore = SetStore.require(source);
    SetStore targetStore = store();
    BackupStoreSpec from = sourceStore.spec();
    BackupStoreSpec to = targetStore.spec();
    if ((from.keyPrefix() + source.project()).equals(to.keyPrefix() + objects.project())) {
      obstacles.add(
          "Both databases would keep their backups in %s%s/%s/. Give the backup store %s in %s a prefix of its own."
              .formatted(
                  to.destination(), objects.project(), source.name(), objects.store(), place()));
    }
    if (to.requiresAuthentication() && !from.encrypts()) {
      obstacles.add(
          "The backup store %s in %s accepts only authenticated backups, and those of the source are not encrypted. Encrypt the source's backups, or set that store's requireAuthentication to false."
              .formatted(objects.store(), place()));
    }
    if (!targetStore.hasCurrentKeyOf(sourceStore)) {
      obstacles.add(
          "The backup store %s in %s lacks the encryption key of the source's backups. Put it into the store's Secret, as encryptionKey or encryptionKey.1."
              .formatted(objects.store(), place()));
    }
  }

  private void checkStorageClasses(List<String> obstacles) {
    List<String> existing =
        cluster.listJson(ResourcePath.of(StorageClass.class).collection("")).stream()
            .map(one -> one.at("/metadata/name").asText())
            .toList();
    source.spec().storages().stream()
        .map(one ->
            objects.storageClass().orElse(Objects.requireNonNullElse(one.storageClassName(), "")))
        .filter(name -> !name.isEmpty() && !existing.contains(name))
        .distinct()
        .forEach(name ->
            obstacles.add(
                "Cluster %s has no storage class %s. Set storageClass to one of its own: %s."
                    .formatted(
                        cluster.name(),
                        name,
                        existing.isEmpty() ? "none" : String.join(", ", existing))));
  }

  /** Plans the database in the target as a restore. */
  PlannedChange restoreCreation(String backupLocation, String position) {
    if (cluster
        .find(UnitSet.class, objects.project(), source.name())
        .filter(one -> isCopy(one, position))
        .isEmpty()) {
      var obstacles = new ArrayList<String>();
      checkName(MoveMethod.RESTORE, obstacles);
      if (!obstacles.isEmpty()) {
        throw ApiProblem.conflict(obstacles.getFirst());
      }
    }
    return creation(objects.restoredSet(backupLocation, position));
  }

  /**
   * Plans the database in the target as a standby. A repetition adds what the source has got since.
   *
   * @param existing the objects that the target has so far
   */
  PlannedChange standbyCreation(Snapshot existing) {
    requireNoObstacle(MoveMethod.STANDBY);
    for (HasMetadata copy : MovedObjects.declarationsOf(existing)) {
      String name = copy.getMetadata().getName();
      if (objects.declarations().stream()
          .noneMatch(one ->
              one.getKind().equals(copy.getKind()) && one.getMetadata().getName().equals(name))) {
        throw ApiProblem.conflict(
            "%s has a %s %s that the source doesn't have, and would apply it after the switchover. Delete it there."
                .formatted(place(), copy.getKind(), name));
      }
    }
    return creation(objects.standbySet(sourceFolder()));
  }

  private boolean isCopy(UnitSet set, String position) {
    return cameFromSource(set) && recoveryTarget(set).equals(position);
  }

  private boolean cameFromSource(UnitSet set) {
    return objects
        .origin()
        .equals(set.getMetadata().getAnnotations().get(Names.ANNOTATION_MOVED_FROM));
  }

  /** Returns where the restore of a set ends; empty if it wasn't restored to a position. */
  static String recoveryTarget(UnitSet set) {
    return Optional.ofNullable(set.getSpec().restoreFrom())
        .map(from -> from.parameterTree().path("until").asText())
        .orElse("");
  }

  /** Only the prepared change has the passwords. */
  private PlannedChange creation(ObjectNode set) {
    return creation(set, objects::secretWithoutValues)
        .preparedBy(() -> creation(set, objects::secret));
  }

  /** Skips what an interrupted attempt has created. The Secrets precede what reads them. */
  private PlannedChange creation(ObjectNode set, Function<Secret, ObjectNode> secretManifest) {
    var change =
        new PlannedChange(cluster, "move.create", objects.project(), source.name())
            .takingTime()
            .describe(
                "Create %s with the data and passwords of %s."
                    .formatted(source.name(), objects.origin()),
                ShellCommand.applyManifest());
    for (Secret secret : passwordSecrets()) {
      if (isMissing(secret, "data")) {
        change.write(ClusterWrite.create(Secret.class, secretManifest.apply(secret)));
      }
    }
    if (cluster.find(UnitSet.class, objects.project(), source.name()).isEmpty()) {
      change.write(ClusterWrite.create(UnitSet.class, set));
    }
    for (HasMetadata declaration : objects.declarations()) {
      if (isMissing(declaration, "spec")) {
        change.write(ClusterWrite.create(declaration.getClass(), objects.copyOf(declaration)));
      }
    }
    return change;
  }

  /**
   * Whether the target lacks an object.
   *
   * @throws ApiProblem if it has one of that name that differs in this field
   */
  private boolean isMissing(HasMetadata original, String field) {
    String name = original.getMetadata().getName();
    Optional<JsonNode> existing =
        cluster
            .find(original.getClass(), objects.project(), name)
            .map(object -> UserCluster.toJson(object).path(field));
    if (existing
        .filter(value -> !value.equals(UserCluster.toJson(original).path(field)))
        .isPresent()) {
      throw ApiProblem.conflict(
          "%s has a %s %s that differs from the source's. Make them equal, delete it, or choose another project."
              .formatted(place(), original.getKind(), name));
    }
    return existing.isEmpty();
  }

  private List<Secret> passwordSecrets() {
    var secrets = new ArrayList<Secret>();
    objects.passwordSecrets().forEach(name -> secrets.add(sourceSecret(name)));
    String projectKey = SecretSpec.CipherSpec.OF_PROJECT.name();
    if (!objects.passwordSecrets().contains(projectKey)
        && secrets.stream()
            .flatMap(secret -> secret.getData().values().stream())
            .anyMatch(MoveTarget::isEncrypted)) {
      source.cluster().find(Secret.class, source.project(), projectKey).ifPresent(secrets::add);
    }
    return secrets;
  }

  private Secret sourceSecret(String name) {
    return source.cluster().require(Secret.class, source.project(), name);
  }

  /** A password that is encrypted with the key of its Project is not text. */
  private static boolean isEncrypted(String base64) {
    try {
      StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(Base64.getDecoder().decode(base64)));
      return false;
    } catch (CharacterCodingException binary) {
      return true;
    }
  }
}
