package io.upm.operations.planner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Backup;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.Names;
import io.upm.api.SetBackupSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ShellWords;
import io.upm.operations.ViewException;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.backup.RestoreManifest;
import io.upm.operations.backup.SetDefinition;
import io.upm.operations.backup.SpecFields;
import io.upm.operations.catalog.DataOrigin;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.identity.Namesakes;
import io.upm.operations.plan.Risk;
import io.upm.records.catalog.OmittedRows;
import io.upm.records.time.TypedTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans a UnitSet that starts from a backup, which was found in a bucket or among the Backup
 * objects.
 */
public final class RestorePlanner {
  /**
   * The user's choices.
   *
   * @param store empty for a backup that was taken without one
   * @param manifest the UnitSet that the user wrote, instead of one like the original
   * @param target what the user has named
   * @param continueBackups by default, only the replacement of a set that had backups gets them
   * @param copyDeclared by default, only a replacement without a manifest gets the databases and
   *     users
   * @param omit the kinds of data that a copy may lack
   */
  public record Request(
      String store,
      Optional<ObjectNode> manifest,
      Target target,
      Optional<Integer> units,
      Optional<String> storageSize,
      CreatePlanner.Tuning tuning,
      Optional<Boolean> continueBackups,
      Optional<Boolean> copyDeclared,
      List<String> omit) {
    public Request {
      List<String> kinds =
          Stream.of(OmittedRows.Kind.values()).map(OmittedRows.Kind::word).toList();
      for (String kind : omit) {
        if (!kinds.contains(kind)) {
          throw new ViewException(
              ViewException.Kind.INVALID,
              "A restore can't omit \"%s\". The kinds are %s."
                  .formatted(kind, String.join(", ", kinds)));
        }
      }
    }
  }

  /** What the user has named. */
  public enum Target {
    /** Only the set's name. */
    LATEST,
    /** A time, which selects the database that had the name then. */
    TIME,
    /** A backup or a transaction, which belongs to one database. */
    EXACT;

    /** Takes the arguments of {@link RestoreChoice#of}. */
    public static Target of(String backup, String until) {
      if (!backup.isBlank()) {
        return EXACT;
      }
      return TypedTime.parse(until.strip()).isPresent() ? TIME : LATEST;
    }
  }

  private final RestoreTarget target;
  private final RestoreSource source;
  private final Request request;
  private final Optional<KnownEngine> engine;
  private final Optional<SetDefinition> stored;
  private final Optional<SetDefinition> definition;
  private final Namesakes namesakes;

  /**
   * @throws ViewException if several databases could be meant
   */
  public RestorePlanner(
      RestoreTarget target, RestoreSource source, Request request, Optional<KnownEngine> engine) {
    this.target = target;
    this.source = source;
    this.request = request;
    this.engine = engine;
    NamespaceReader cluster = target.cluster();
    Optional<UnitSet> withName =
        source
            .original()
            .filter(set ->
                source.set().namespace().equals(cluster.namespace())
                    && !set.getMetadata().getName().equals(target.name()));
    namesakes = Namesakes.of(source.set(), withName.map(set -> originOf(set, cluster)));
    if (request.target() == Target.LATEST) {
      namesakes.requireUnambiguous(source.choice().base(), /* target= */ Optional.empty());
    } else {
      TypedTime.parse(source.choice().until())
          .ifPresent(
              time -> namesakes.requireUnambiguous(source.choice().base(), Optional.of(time)));
    }
    // A later set of that name says nothing about who may reach these data.
    Optional<UnitSet> live =
        withName.filter(_ -> !namesakes.isOfEarlierDatabase(source.choice().base()));
    stored = live.isPresent() ? Optional.empty() : source.storedDefinition(cluster);
    definition =
        stored.or(() ->
            request.copyDeclared().orElse(false)
                ? live.map(set -> SetDefinition.read(cluster.client(), set))
                : source.original().map(set -> SetDefinition.of(set, List.of())));
  }

  private static DataOrigin originOf(UnitSet set, NamespaceReader cluster) {
    Map<String, String> own = Map.of(Names.LABEL_SET, set.getMetadata().getName());
    return DataOrigin.of(
        set, NamespaceReader.ifReadable(() -> cluster.list(Unit.class, own)).orElse(List.of()));
  }

  /**
   * Plans the restore.
   *
   * @param failed the result of {@link RestoreTarget#requireNoData}
   */
  public OperationPlan plan(Optional<UnitSet> failed) {
    var plan = new OperationPlan();
    ObjectNode manifest = manifest();
    ObjectNode spec = manifest.withObjectProperty("spec");
    failed.ifPresentOrElse(
        set -> target.addRetry(plan, set, spec.deepCopy().retain(requestedFields(set))),
        () -> plan.write(ObjectWrite.create(UnitSet.class, manifest)));
    source.omittedRows(target.cluster()).forEach(rows -> checkOmittedRows(plan, rows));
    addDeclared(plan);
    warnOfSource(plan);
    if (request.manifest().isEmpty()) {
      warnOfInheritance(plan, spec);
    } else {
      warnOfOmittedParameters(plan, spec);
    }
    if (stored.isPresent() && source.bucket().isPresent()) {
      listUnauthenticated(plan);
    }
    if (!spec.has("backup") && failed.map(set -> set.getSpec().backup()).isEmpty()) {
      plan.warn("The new database has no scheduled backups.", backupAdvice());
    }
    if (request.continueBackups().isEmpty() && continuesBackups()) {
      plan.warn(
          "It continues the backups of %s.".formatted(source.set().path()),
          " For a rehearsal while that still runs, add --continue-backups=false.");
    }
    return plan;
  }

  /** Returns the UnitSet's manifest. */
  public ObjectNode manifest() {
    ObjectNode given =
        request
            .manifest()
            .map(ObjectNode::deepCopy)
            .orElseGet(() -> JsonNodeFactory.instance.objectNode().set("spec", inheritedFields()));
    ObjectNode fields =
        request.tuning().addTo(given.withObjectProperty("spec"), /* engine= */ Optional.empty());
    request.units().ifPresent(units -> fields.put("units", units));
    request
        .storageSize()
        .ifPresent(size -> {
          if (!fields.has("storageSize")) {
            fields.remove("storages");
          }
          fields.put("storageSize", size);
        });
    if (continuesBackups()) {
      backupObstacle()
          .ifPresent(reason -> {
            throw new ViewException(
                ViewException.Kind.INVALID,
                "--continue-backups: %s Schedule backups after the restore.".formatted(reason));
          });
      if (!fields.has("backup")) {
        fields.setAll(backupPolicy());
      }
      fields.withObjectProperty("backup").put("store", request.store());
    }
    ObjectNode metadata =
        given
            .withObjectProperty("metadata")
            .retain("labels", "annotations")
            .put("name", target.name())
            .put("namespace", target.cluster().namespace());
    definition.ifPresent(original -> original.addDefaultsTo(metadata));
    if (isReplacement()
        && !omittedByOriginal().isEmpty()
        && !metadata.path("annotations").has(Names.ANNOTATION_OMIT)) {
      metadata
          .withObjectProperty("annotations")
          .put(Names.ANNOTATION_OMIT, String.join(",", omittedByOriginal()));
    }
    if (!isReplacement() && originalSpec().has("networkPolicy")) {
      fields.putIfAbsent("networkPolicy", originalSpec().get("networkPolicy"));
    }
    RestoreChoice choice = source.choice();
    ObjectNode manifest =
        RestoreManifest.build(metadata, fields, request.store(), source.set(), choice);
    if (source.bucket().isEmpty()) {
      // The Backup knows its store or its Secret, and the runtime knows the action that restores
      // it.
      ObjectNode from =
          manifest
              .withObjectProperty("spec")
              .putObject("restoreFrom")
              .put(
                  choice.base().content() == StoredBackup.Content.SNAPSHOT ? "snapshot" : "backup",
                  choice.base().id());
      if (!choice.until().isEmpty()) {
        from.putObject("parameters").put("until", choice.until());
      }
    }
    snapshot().ifPresent(one -> manifest.withObject("/spec/restoreFrom").put("snapshot", one.id()));
    String omitted =
        OmittedRows.allIn(choice.base().position()).stream()
            .map(rows -> rows.kind().word())
            .filter(this::mayOmit)
            .collect(Collectors.joining(","));
    if (!omitted.isEmpty()) {
      manifest.withObject("/spec/restoreFrom/parameters").put(OmittedRows.PARAMETER, omitted);
    }
    return manifest;
  }

  /** Returns the snapshot from which the restore starts instead of its backup, if it can. */
  public Optional<StoredBackup> snapshot() {
    NamespaceReader cluster = target.cluster();
    return source.set().namespace().equals(cluster.namespace())
        ? NamespaceReader.ifReadable(() -> cluster.list(Backup.class, Map.of()))
            .flatMap(backups -> source.choice().snapshotAmong(backups, source.set().name()))
        : Optional.empty();
  }

  /**
   * Returns the manifests of the original's Databases and DatabaseUsers, if the new set gets them.
   */
  public List<ObjectNode> declared() {
    if (!request
        .copyDeclared()
        .orElse(request.manifest().isEmpty() && definition.isPresent() && isReplacement())) {
      return List.of();
    }
    return definition
        .orElseThrow(() ->
            new ViewException(
                ViewException.Kind.REFUSED,
                "--copy-declared: the original set is gone, and this backup doesn't list its databases and users. Omit the option, and add them after the restore."))
        .declaredFor(target.cluster().namespace(), target.name());
  }

  private boolean isReplacement() {
    return source.set().name().equals(target.name());
  }

  /**
   * By default, a set that replaces a lost one is backed up unless that is known to have had no
   * backups. The backup policy of the user's own manifest stays as it is.
   */
  private boolean continuesBackups() {
    return request
        .continueBackups()
        .orElseGet(() ->
            isReplacement()
                && backupObstacle().isEmpty()
                && !manifestHasBackups()
                && (!knowsPolicies() || originalSpec().has("backup")));
  }

  private boolean manifestHasBackups() {
    return request.manifest().filter(given -> given.path("spec").has("backup")).isPresent();
  }

  /** Whether the original's policies are recorded, and need not be estimated. */
  public boolean knowsPolicies() {
    return definition.filter(SetDefinition::recordsPolicies).isPresent();
  }

  private ObjectNode originalSpec() {
    return definition
        .map(original -> original.specFor(target.name()))
        .orElseGet(JsonNodeFactory.instance::objectNode);
  }

  /** Omits the backup policy, which a set gets only if it continues the original's backups. */
  private ObjectNode inheritedFields() {
    StoredBackup base = source.choice().base();
    RestoreManifest.requireNoObstacle(base);
    ObjectNode fields = originalSpec().remove(List.of("backup", "finalBackup"));
    return engine
        .map(known ->
            RestoreManifest.withEdition(
                fields, known.editionNames(), known.editionOf(base.version())))
        .orElse(fields);
  }

  /** Returns the fields of the spec that turn backups on. */
  private ObjectNode backupPolicy() {
    ObjectNode fields = originalSpec().retain("backup", "finalBackup");
    if (request.manifest().isPresent()) {
      // The other settings may not suit the spec that the user wrote.
      fields
          .retain("backup")
          .forEach(
              policy -> policy.properties().removeIf(field -> !field.getKey().equals("keepFor")));
    }
    ObjectNode backup =
        (fields.get("backup") instanceof ObjectNode policy ? policy : fields.putObject("backup"))
            .put("store", request.store());
    if (isReplacement()) {
      source
          .recordedRetention(target.cluster())
          .or(() -> source.evidentRetention().filter(_ -> !knowsPolicies()))
          .ifPresent(period -> backup.put("keepFor", period));
    }
    return fields;
  }

  /** Returns why the restore's store can't take the new set's backups. */
  public Optional<String> backupObstacle() {
    return Optional.of("The backup was taken without a backup store.")
        .filter(_ -> request.store().isEmpty())
        .or(() ->
            source
                .bucket()
                .filter(store -> store.getSpec().asOf() != null)
                .map(_ -> "BackupStore %s has asOf and is read-only.".formatted(request.store())));
  }

  /** The policy may come from a bucket, so it must not end the shell's quotes. */
  private String backupAdvice() {
    if (request.store().isEmpty()) {
      return "";
    }
    ObjectNode policy = backupPolicy();
    boolean isReadOnly = backupObstacle().isPresent();
    if (isReadOnly) {
      policy.withObjectProperty("backup").put("store", "STORE");
    }
    return " To change that, run%s: kubectl patch unitset %s -n %s --type merge -p %s"
        .formatted(
            isReadOnly ? " with a writable STORE" : "",
            target.name(),
            target.cluster().namespace(),
            ShellWords.quote("{\"spec\":%s}".formatted(policy)));
  }

  /** Returns the fields that a second attempt changes. */
  private List<String> requestedFields(UnitSet failed) {
    var fields = new ArrayList<>(List.of("restoreFrom", "version"));
    request.units().ifPresent(_ -> fields.add("units"));
    request.storageSize().ifPresent(_ -> fields.add("storageSize"));
    request
        .tuning()
        .addTo(JsonNodeFactory.instance.objectNode(), Optional.empty())
        .forEachEntry((field, _) -> fields.add(field));
    if (request
        .continueBackups()
        .orElseGet(() -> failed.getSpec().backup() == null && continuesBackups())) {
      fields.addAll(List.of("backup", "finalBackup"));
    }
    return fields;
  }

  /**
   * A lost set's rows are gone anyway, so only a copy is refused. This throws, because a plan's
   * refusal gives way to a confirmation that doesn't name what is left out.
   */
  private void checkOmittedRows(OperationPlan plan, OmittedRows rows) {
    String kind = rows.kind().word();
    if (mayOmit(kind)) {
      plan.warn("The new set lacks %s.".formatted(rows.describe()));
      return;
    }
    String cause =
        "The copy would lack %s. To keep them, %s and take a new backup. To restore without them, "
            .formatted(rows.describe(), rows.kind().remedy());
    throw new ViewException(
        ViewException.Kind.REFUSED,
        cause
            + "add --omit %s, or annotate the original with %s=%1$s."
                .formatted(kind, Names.ANNOTATION_OMIT),
        cause + "choose to omit %s.".formatted(kind));
  }

  private boolean mayOmit(String kind) {
    String ofManifest =
        request
            .manifest()
            .map(given ->
                given.at("/spec/restoreFrom/parameters").path(OmittedRows.PARAMETER).asText())
            .orElse("");
    return isReplacement()
        || request.omit().contains(kind)
        || omittedByOriginal().contains(kind)
        || OmittedRows.parseKinds(ofManifest).contains(kind);
  }

  private List<String> omittedByOriginal() {
    return definition.map(SetDefinition::omittedKinds).orElse(List.of());
  }

  private void addDeclared(OperationPlan plan) {
    List<ObjectNode> manifests = declared();
    var existing = new HashMap<Class<? extends HasMetadata>, Set<String>>();
    for (ObjectNode manifest : manifests) {
      Class<? extends HasMetadata> type =
          manifest.path("kind").asText().equals("Database") ? Database.class : DatabaseUser.class;
      ObjectWrite write = ObjectWrite.create(type, manifest);
      if (!existing.computeIfAbsent(type, this::existingNames).contains(write.name())) {
        plan.write(write);
      }
    }
    plan.warnIf(
        !manifests.isEmpty(),
        "Users whose generated Secrets are gone get new passwords. Their applications must read the new connection Secrets.");
  }

  private Set<String> existingNames(Class<? extends HasMetadata> type) {
    return NamespaceReader.ifReadable(() -> target.cluster().list(type, Map.of())).stream()
        .flatMap(List::stream)
        .map(object -> object.getMetadata().getName())
        .collect(Collectors.toSet());
  }

  private void warnOfSource(OperationPlan plan) {
    StoredSet set = source.set();
    StoredBackup base = source.choice().base();
    source.choice().warnings(set).forEach(plan::warn);
    plan.warnIf(
        request.target() == Target.LATEST && !namesakes.describe().isEmpty(),
        "It restores the last of these. " + namesakes.describeWithoutOptions());
    plan.warnIf(
        namesakes.isOfEarlierDatabase(base),
        "Backup %s belongs to an earlier database with the name %s, not to the one that had it last."
            .formatted(base.id(), set.path()));
    plan.warnIf(
        source.bucket().isPresent() && source.original().isEmpty(),
        "It gets what the bucket has. If %s still runs, its newest changes may not be archived yet."
            .formatted(set.path()));
    if (encrypts() && base.keyId().isEmpty()) {
      plan.risk(
          Risk.Kind.WIDENS_ACCESS,
          "Backup %s is not encrypted, although BackupStore %s encrypts. Anyone who can write to the bucket could have written it."
              .formatted(base.id(), request.store()));
    }
  }

  private void warnOfOmittedParameters(OperationPlan plan, JsonNode spec) {
    List<String> omitted =
        originalSpec()
            .path("parameters")
            .propertyStream()
            .map(Map.Entry::getKey)
            .filter(name -> !spec.path("parameters").has(name))
            .toList();
    plan.warnIf(
        !omitted.isEmpty(),
        "The manifest omits these parameters of the original: %s. A copy in the original's namespace still gets those that limit logins."
            .formatted(String.join(", ", omitted)));
  }

  private void warnOfInheritance(OperationPlan plan, JsonNode spec) {
    definition.flatMap(SetDefinition::omissions).ifPresent(plan::warn);
    plan.warnIf(
        stored.isPresent(),
        "Its parameters, policies and declared users are those of the backup. Repeat any later changes to them.");
    if (isReplacement()) {
      List<String> lost = definition.map(SetDefinition::fieldsNotKept).orElse(List.of());
      plan.warnIf(
          !lost.isEmpty(),
          "The original also had these fields, which a restore doesn't take: %s. Add those that the new set needs."
              .formatted(String.join(", ", lost)));
      plan.warnIf(
          !knowsPolicies(),
          "Backups of UPM 0.3.0 and earlier don't record a set's policies. The new set has no networkPolicy, deletionProtection or maintenanceWindow%s. Add the original's policies to its spec."
              .formatted(
                  spec.has("backup")
                      ? ", and keeps its new backups for "
                          + spec.at("/backup/keepFor").asText(SetBackupSpec.DEFAULT_KEEP_FOR)
                      : ""));
    }
  }

  private void listUnauthenticated(OperationPlan plan) {
    ObjectNode policies = originalSpec().retain(SpecFields.POLICIES);
    if (request.manifest().isEmpty()) {
      ObjectNode settings =
          originalSpec()
              .retain(Stream.concat(SpecFields.POD.names().stream(), Stream.of("proxy")).toList());
      if (!settings.isEmpty()) {
        warnIfUnauthenticated(plan, source.choice().base(), "Pod settings", settings);
      }
    } else if (continuesBackups() && !manifestHasBackups()) {
      policies =
          policies.get("backup") instanceof ObjectNode backup
              ? backup.retain("keepFor")
              : policies.removeAll();
    } else {
      return;
    }
    // An empty list matters too, because the policies may have been removed.
    if (!policies.isEmpty() || (isReplacement() && knowsPolicies())) {
      warnIfUnauthenticated(plan, source.policySource(target.cluster()), "policies", policies);
    }
  }

  /** With an encryption key the user expects that the bucket can't choose them, so it is a risk. */
  private void warnIfUnauthenticated(
      OperationPlan plan, StoredBackup backup, String subject, JsonNode fields) {
    if (backup.authenticated()) {
      return;
    }
    String message =
        "The manifest of backup %s is not authenticated, so anyone who can write to the bucket could have chosen these %s: %s"
            .formatted(
                backup.id(),
                subject,
                fields
                    .propertyStream()
                    .map(field -> field.getKey() + ": " + field.getValue())
                    .reduce((first, next) -> first + "; " + next)
                    .orElse("none"));
    if (encrypts()) {
      plan.risk(Risk.Kind.WIDENS_ACCESS, message);
    } else {
      plan.warn(message);
    }
  }

  private boolean encrypts() {
    return source.bucket().filter(store -> store.getSpec().encrypts()).isPresent();
  }
}
