package io.upm.hub.engines.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.BackupStoreStatus;
import io.upm.api.Conditions;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.SetBackupSpec;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.EditedObject;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.backup.EncryptionKeyIds;
import io.upm.operations.bucket.BucketReader;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.identity.Namesakes;
import io.upm.operations.operation.Patches;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The buckets of a project. */
public record BackupStoreRoutes(ClusterFleet fleet, EngineCatalog engines, BucketReads buckets) {
  private static final String STORES = ClusterRoutes.PROJECT + "/backup-stores";
  private static final List<String> LOCATION = List.of("bucket", "prefix", "endpoint", "region");

  private record StoreItem(
      String etag,
      String name,
      String bucket,
      @Nullable String prefix,
      @Nullable String endpoint,
      @Nullable String region,
      boolean encrypted,
      boolean agentOptions,
      @Nullable String asOf,
      @Nullable String protection,
      boolean tested,
      @Nullable String problem) {}

  private record StoredItem(
      String path,
      String engine,
      int backups,
      Instant newest,
      boolean pointInTime,
      @Nullable RecoveryWindow recoveryWindow,
      List<Namesakes.Summary> databases,
      List<String> warnings) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(
        STORES,
        call ->
            ApiReply.items(
                fleet.of(call).list(BackupStore.class, call.path("project")).stream()
                    .map(BackupStoreRoutes::item)
                    .toList()));
    routes.post(STORES, this::create);
    routes.patch(STORES + "/{id}", this::change);
    routes.put(STORES + "/{id}/keys", this::replaceKeys);
    routes.get(STORES + "/{id}/content", this::content);
    routes.delete(STORES + "/{id}", this::delete);
  }

  public static List<String> storeNames(UserCluster cluster, String project) {
    return cluster.list(BackupStore.class, project).stream()
        .map(store -> store.getMetadata().getName())
        .toList();
  }

  private static StoreItem item(BackupStore store) {
    BackupStoreSpec spec = store.getSpec();
    BackupStoreStatus status =
        Objects.requireNonNullElse(store.getStatus(), new BackupStoreStatus(List.of()));
    return new StoreItem(
        edited(store).etag(),
        store.getMetadata().getName(),
        spec.bucket(),
        spec.prefix(),
        spec.endpoint(),
        spec.region(),
        spec.encrypts(),
        spec.agentOptions().isPresent(),
        spec.asOf(),
        Stream.of(BackupStoreStatus.VERSIONED, BackupStoreStatus.LOCKED)
            .flatMap(type -> Conditions.find(status.conditions(), type).stream())
            .filter(condition -> !Conditions.UNKNOWN.equals(condition.getStatus()))
            .map(Condition::getMessage)
            .reduce((first, next) -> first + " " + next)
            .orElse(null),
        Conditions.find(status.conditions(), BackupStoreStatus.READABLE)
            .filter(condition -> !Conditions.UNKNOWN.equals(condition.getStatus()))
            .isPresent(),
        Stream.of(
                status.failures(
                    BackupStoreStatus.WRITABLE,
                    BackupStoreStatus.READABLE,
                    BackupStoreStatus.LIFECYCLE_SAFE,
                    BackupStoreStatus.OVERWRITABLE,
                    BackupStoreStatus.DELETABLE),
                status.openChoices().stream().map(Condition::getMessage),
                status.failures(BackupStoreStatus.KEY_SAVED))
            .flatMap(messages -> messages)
            .findFirst()
            .orElse(null));
  }

  private PlannedChange create(ApiCall call) {
    RequestFields fields =
        call.fields(
            "name",
            "bucket",
            "prefix",
            "endpoint",
            "region",
            "accessKey",
            "secretKey",
            "asOf",
            "caCertificate",
            "encryption",
            "encryptionKey",
            "encryptionKeySaved",
            "requireAuthentication");
    UserCluster cluster = fleet.of(call);
    String project = call.path("project");
    String name = ResourcePath.newName(fields, "name", ResourcePath.MAX_NAME_LENGTH);
    if (cluster.find(BackupStore.class, project, name).isPresent()) {
      throw ApiProblem.invalid("name", "%s exists already.".formatted(name));
    }
    ObjectNode store = ResourcePath.of(BackupStore.class).manifest(project, name);
    if (fields.text("bucket").isEmpty()) {
      throw fields.missing("bucket");
    }
    ObjectNode spec = store.putObject("spec").setAll(location(fields));
    spec.removeNulls();
    fields.time("asOf").ifPresent(time -> spec.put("asOf", time.toString()));
    spec.put("encryption", encryption(fields));
    fields
        .flag("requireAuthentication")
        .ifPresent(value -> spec.put("requireAuthentication", value));

    var change =
        new PlannedChange(cluster, "backup-store.create", project, name)
            .blame("spec.", "")
            .blame("metadata.name", "name")
            .describe(
                "Create the backup store %s for the bucket %s."
                    .formatted(name, spec.path("bucket").asText()),
                ShellCommand.applyManifest());
    ObjectNode keys = keys(fields);
    Optional<String> savedKey =
        fields
            .text("encryptionKey")
            .filter(_ -> fields.flag("encryptionKeySaved").orElse(false))
            .flatMap(EncryptionKeyIds::idOf);
    if (!keys.isEmpty()) {
      String secret = freeSecretName(change);
      spec.putObject("secretRef").put("name", secret);
      ObjectNode manifest = ResourcePath.of(Secret.class).manifest(project, secret);
      savedKey.ifPresent(
          id -> manifest.withObject("/metadata/annotations").put(Names.ANNOTATION_SAVED_KEYS, id));
      change.write(ClusterWrite.create(Secret.class, manifest.set("stringData", keys)));
    }
    if (keys.has("encryptionKey") && savedKey.isEmpty()) {
      change.warn(
          "Keep a copy of the encryption key outside of this cluster. Without it, no backup can be restored.");
    }
    change.write(ClusterWrite.create(BackupStore.class, store));
    return new StoreCheck(buckets).addTo(change, spec, textsOf(keys));
  }

  /** The Secret of a deleted store may hold the only key of its backups, so it is never reused. */
  private static String freeSecretName(PlannedChange change) {
    return Stream.iterate(1, number -> number + 1)
        .map(number -> change.object() + "-store" + (number == 1 ? "" : "-" + number))
        .filter(
            candidate -> change.cluster().find(Secret.class, change.project(), candidate).isEmpty())
        .findFirst()
        .orElseThrow();
  }

  /** Returns the fields of the spec that the request names. One that it leaves empty is null. */
  private static ObjectNode location(RequestFields fields) {
    ObjectNode spec = HubJson.object();
    LOCATION.stream()
        .filter(fields::has)
        .forEach(field -> spec.put(field, fields.text(field).orElse(null)));
    fields
        .text("bucket")
        .map(text -> text.replaceFirst("(?i)^s3://", "").split("/", 2))
        .ifPresent(bucketAndFolder -> {
          spec.put("bucket", bucketAndFolder[0]);
          Stream.concat(Stream.of(bucketAndFolder).skip(1), fields.text("prefix").stream())
              .filter(folder -> !folder.isEmpty())
              .reduce((outer, inner) -> outer + "/" + inner)
              .ifPresent(prefix -> spec.put("prefix", prefix));
        });
    return spec;
  }

  private static Map<String, String> textsOf(ObjectNode keys) {
    return keys.propertyStream()
        .collect(Collectors.toMap(Map.Entry::getKey, key -> key.getValue().asText()));
  }

  private static EditedObject edited(BackupStore store) {
    return EditedObject.ofSpec(
        store, () -> ObjectVersion.fieldsOf(item(store), LOCATION.toArray(String[]::new)));
  }

  /** A key alone chooses AES256. Nothing chooses unencrypted backups but the word itself. */
  private static String encryption(RequestFields fields) {
    boolean hasKey = fields.text("encryptionKey").isPresent();
    String choice = fields.text("encryption").orElse(hasKey ? "AES256" : "");
    if (choice.equalsIgnoreCase("none")) {
      return "none";
    }
    if (!choice.equalsIgnoreCase("AES256")) {
      throw ApiProblem.invalid(
          "encryption",
          "Choose AES256 and give an encryption key, or none for backups that any reader of the bucket can read.");
    }
    if (!hasKey) {
      throw ApiProblem.invalid(
          "encryptionKey", "AES256 needs a key, such as the output of: openssl rand -base64 32");
    }
    return "AES256";
  }

  private static ObjectNode keys(RequestFields fields) {
    ObjectNode keys = HubJson.object();
    Stream.of("accessKey", "secretKey", "encryptionKey")
        .forEach(field -> fields.text(field).ifPresent(value -> keys.put(field, value)));
    fields
        .text("caCertificate")
        .ifPresent(value -> keys.put(Names.KEY_CA_CERTIFICATE, value + "\n"));
    if (keys.has("accessKey") != keys.has("secretKey")) {
      throw ApiProblem.invalid(
          keys.has("accessKey") ? "secretKey" : "accessKey",
          "Set both keys, or neither to use the Pods' role.");
    }
    return keys;
  }

  private ApiReply content(ApiCall call) {
    var items = new ArrayList<StoredItem>();
    var unusable = new ArrayList<String>();
    for (StoredSet set :
        new StoreBucket(buckets, fleet.of(call), call.path("project"), call.path("id"))
            .read(/* selector= */ "")) {
      List<StoredBackup> bases = set.bases();
      List<String> warnings = set.skipped().stream().map(StoredSet.Skipped::message).toList();
      if (bases.isEmpty()) {
        unusable.addAll(warnings);
      } else {
        Optional<RecoveryWindow> window = RecoveryWindow.of(set);
        items.add(
            new StoredItem(
                set.path(),
                bases.getLast().type(),
                bases.size(),
                bases.getLast().time(),
                window.isPresent(),
                window.orElse(null),
                Namesakes.of(set).summaries(),
                warnings));
      }
    }
    return ApiReply.ok(Map.of("items", items, "warnings", unusable));
  }

  private PlannedChange replaceKeys(ApiCall call) {
    RequestFields fields = call.fields("accessKey", "secretKey");
    if (fields.text("accessKey").isEmpty()) {
      throw fields.missing("accessKey");
    }
    return change(call);
  }

  private PlannedChange change(ApiCall call) {
    RequestFields fields =
        call.fields(
            "bucket",
            "prefix",
            "endpoint",
            "region",
            "accessKey",
            "secretKey",
            "caCertificate",
            "encryptionKeySaved");
    UserCluster cluster = fleet.of(call);
    String project = call.path("project");
    String name = call.path("id");
    BackupStore store = cluster.require(BackupStore.class, project, name);
    ObjectNode before = UserCluster.toJson(store.getSpec());
    ObjectNode moved = location(fields);
    LOCATION.stream()
        .filter(field -> moved.path(field).asText("").equals(before.path(field).asText("")))
        .forEach(moved::remove);
    ObjectNode keys = keys(fields);
    boolean isKeySaved = fields.flag("encryptionKeySaved").orElse(false);
    if (moved.isEmpty() && keys.isEmpty() && !isKeySaved) {
      throw ApiProblem.invalid("body", "It changes nothing. Change a setting, or give new keys.");
    }
    PlannedChange change =
        new PlannedChange(cluster, "backup-store.change", project, name)
            .editing(edited(store))
            .blame("spec.", "");
    Optional<String> secret = store.getSpec().secretName();
    if (isKeySaved) {
      recordSavedKeys(
          change,
          secret.orElseThrow(
              () -> ApiProblem.invalid("encryptionKeySaved", name + " has no encryption key.")));
    }
    if (!keys.isEmpty() && secret.isPresent()) {
      changeSecret(change, secret.get(), keys);
    } else if (!keys.isEmpty()) {
      String created = freeSecretName(change);
      change.write(
          ClusterWrite.create(
              Secret.class,
              ResourcePath.of(Secret.class).manifest(project, created).set("stringData", keys)));
      moved.putObject("secretRef").put("name", created);
    }
    if (!moved.isEmpty()) {
      changeLocation(change, moved);
    }
    return new StoreCheck(buckets)
        .addTo(change, Patches.mergeInto(before, moved), keysAfter(change, store, keys));
  }

  private static void recordSavedKeys(PlannedChange change, String secret) {
    String ids =
        String.join(
            ",",
            EncryptionKeyIds.in(change.cluster().require(Secret.class, change.project(), secret)));
    ObjectNode patch = HubJson.object();
    patch.withObject("/metadata/annotations").put(Names.ANNOTATION_SAVED_KEYS, ids);
    change
        .write(ClusterWrite.merge(Secret.class, change.project(), secret, patch))
        .warn(
            "Secret %s and its project can then be deleted. Without your copy of the key, no backup could be restored."
                .formatted(secret))
        .describe(
            "Record that the encryption key of %s is saved outside the cluster."
                .formatted(change.object()),
            ShellCommand.patch("secret", secret, patch).in(change.project()));
  }

  /** The Secret is changed in place, because another one would replace the Pods that mount it. */
  private static void changeSecret(PlannedChange change, String secret, ObjectNode keys) {
    ObjectNode patch = HubJson.object().set("stringData", keys);
    if (keys.has("accessKey")) {
      patch.putObject("data").putNull("sessionToken");
      change.warn(
          "Running Pods get the new keys within two minutes. Keep the previous ones valid until then.");
    }
    change
        .write(ClusterWrite.merge(Secret.class, change.project(), secret, patch))
        .describe(
            "Replace the %s of %s."
                .formatted(
                    keys.has("accessKey") ? "access keys" : "CA certificate", change.object()),
            ShellCommand.kubectl("edit", "secret", secret).in(change.project()));
  }

  private void changeLocation(PlannedChange change, ObjectNode moved) {
    ObjectNode patch = HubJson.object().set("spec", moved);
    change
        .write(ClusterWrite.merge(BackupStore.class, change.project(), change.object(), patch))
        .describe(
            "Change the backup store %s.".formatted(change.object()),
            ShellCommand.patch("backupstore", change.object(), patch).in(change.project()));
    findSetsUsing(change.cluster(), change.project(), change.object())
        .filter(set -> archivesLogsContinuously(change.cluster(), set))
        .forEach(set -> change.replacesPodsOf(set.getMetadata().getName()));
    List<String> users = setsUsing(change.cluster(), change.project(), change.object());
    if (!users.isEmpty() && Stream.of("bucket", "prefix", "endpoint").anyMatch(moved::has)) {
      change
          .confirmWith(change.object())
          .warn(
              "%s will back up to the new place, starting with a full backup. Existing backups are not copied. To restore those, create another store with the previous settings."
                  .formatted(String.join(", ", users)));
    }
  }

  private static Map<String, String> keysAfter(
      PlannedChange change, BackupStore store, ObjectNode replaced) {
    var keys = new HashMap<String, String>();
    store
        .getSpec()
        .secretName()
        .filter(_ -> change.cluster().may(HubPermission.OWN, change.project()))
        .flatMap(secret -> change.cluster().find(Secret.class, change.project(), secret))
        .map(BucketReader::keysIn)
        .ifPresent(keys::putAll);
    if (replaced.has("accessKey")) {
      keys.remove("sessionToken");
    }
    keys.putAll(textsOf(replaced));
    return keys;
  }

  /** Such a set has the store's settings in its Pods' environment. */
  private boolean archivesLogsContinuously(UserCluster cluster, UnitSet set) {
    SetBackupSpec backup = set.getSpec().backup();
    return backup != null
        && backup.archivesLogs()
        && new RequestedSet(cluster, set, engines)
            .engine()
            .map(engine -> engine.modes().stream().anyMatch(EngineSpec.Mode::archivesLogs))
            .orElse(true);
  }

  private static List<String> setsUsing(UserCluster cluster, String project, String store) {
    return findSetsUsing(cluster, project, store).map(set -> set.getMetadata().getName()).toList();
  }

  private static Stream<UnitSet> findSetsUsing(UserCluster cluster, String project, String store) {
    return cluster.list(UnitSet.class, project).stream()
        .filter(
            set -> set.getSpec().backup() != null && set.getSpec().backup().store().equals(store));
  }

  private PlannedChange delete(ApiCall call) {
    UserCluster cluster = fleet.of(call);
    String project = call.path("project");
    String name = call.path("id");
    BackupStore store = cluster.require(BackupStore.class, project, name);
    List<String> users = setsUsing(cluster, project, name);
    if (!users.isEmpty()) {
      throw ApiProblem.conflict(
          "The backups of %s go to %s. Change their schedules first."
              .formatted(String.join(", ", users), name));
    }
    return new PlannedChange(cluster, "backup-store.delete", project, name)
        .write(ClusterWrite.delete(store))
        .warn(
            "The bucket's content and the store's Secret are kept. Its backups can be restored again once a store of this name exists."
                + store
                    .getSpec()
                    .secretName()
                    .filter(_ -> store.getSpec().encrypts())
                    .map(
                        " That store needs the same encryption key, which stays in Secret %s."
                            ::formatted)
                    .orElse(""))
        .describe(
            "Delete the backup store %s.".formatted(name),
            ShellCommand.kubectl("delete", "backupstore", name).in(project));
  }
}
