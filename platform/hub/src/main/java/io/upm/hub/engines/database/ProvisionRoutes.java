package io.upm.hub.engines.database;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.CustomResource;
import io.upm.api.BindingStatus;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Database;
import io.upm.api.DatabaseSpec;
import io.upm.api.DatabaseUser;
import io.upm.api.DatabaseUserSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ProvisionSpec;
import io.upm.api.ProvisionStatus;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.EditedObject;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.operation.DeclaredName;
import io.upm.operations.operation.Patches;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The declared databases and users of a UnitSet. */
public record ProvisionRoutes(RequestedSet.Finder sets) {
  private static final String DATABASES = ClusterRoutes.UNIT_SET + "/databases";
  private static final String USERS = ClusterRoutes.UNIT_SET + "/database-users";

  private record DatabaseItem(
      String name,
      String inEngine,
      @Nullable String owner,
      Map<String, String> options,
      boolean ready,
      String message,
      boolean dropsOnDelete,
      boolean deleting) {}

  private record UserItem(
      String etag,
      String name,
      String inEngine,
      @Nullable String host,
      List<DatabaseUserSpec.GrantSpec> grants,
      Map<String, String> options,
      boolean ready,
      String message,
      @Nullable String connectionSecret,
      @Nullable String ownerOf,
      boolean dropsOnDelete,
      boolean deleting) {}

  public void addTo(ClusterRoutes routes) {
    var deletions = new ProvisionDeletions(sets);
    routes.get(
        DATABASES,
        call ->
            ApiReply.items(
                declared(sets.of(call), Database.class)
                    .map(ProvisionRoutes::databaseItem)
                    .toList()));
    routes.post(DATABASES, this::createDatabase);
    routes.delete(DATABASES + "/{id}", call -> deletions.delete(call, Database.class, "database"));
    routes.get(
        USERS,
        call ->
            ApiReply.items(
                declared(sets.of(call), DatabaseUser.class)
                    .map(ProvisionRoutes::userItem)
                    .toList()));
    routes.post(USERS, this::createUser);
    routes.post(USERS + "/{id}/password", this::rotatePassword);
    routes.patch(USERS + "/{id}", this::changeUser);
    routes.delete(USERS + "/{id}", call -> deletions.delete(call, DatabaseUser.class, "user"));
    routes.delete(ClusterRoutes.UNIT_SET + "/declarations", deletions::deleteLeftovers);
  }

  static <T extends CustomResource<? extends ProvisionSpec, ProvisionStatus>> Stream<T> declared(
      RequestedSet set, Class<T> type) {
    return set.cluster().reader(set.project()).declaredFor(set.name(), type);
  }

  private static DatabaseItem databaseItem(Database database) {
    DatabaseSpec spec = database.getSpec();
    return new DatabaseItem(
        database.getMetadata().getName(),
        inEngine(database),
        spec.owner(),
        spec.options(),
        problem(database).isEmpty(),
        problem(database).orElse(""),
        spec.dropsOnDelete(),
        database.isMarkedForDeletion());
  }

  private static UserItem userItem(DatabaseUser user) {
    DatabaseUserSpec spec = user.getSpec();
    return new UserItem(
        edited(user).etag(),
        user.getMetadata().getName(),
        inEngine(user),
        spec.host(),
        spec.grants(),
        spec.options(),
        problem(user).isEmpty(),
        problem(user).orElse(""),
        Optional.ofNullable(user.getStatus())
            .map(ProvisionStatus::binding)
            .map(BindingStatus::name)
            .orElse(null),
        Owners.controllerOf(user).map(OwnerReference::getName).orElse(null),
        spec.dropsOnDelete(),
        user.isMarkedForDeletion());
  }

  private static EditedObject edited(DatabaseUser user) {
    return EditedObject.ofSpec(
        user, () -> ObjectVersion.fieldsOf(userItem(user), "grants", "options"));
  }

  static String inEngine(CustomResource<? extends ProvisionSpec, ProvisionStatus> object) {
    return Objects.requireNonNullElse(object.getSpec().name(), object.getMetadata().getName());
  }

  private static Optional<String> problem(
      CustomResource<? extends ProvisionSpec, ProvisionStatus> object) {
    ProvisionStatus status = object.getStatus();
    if (status == null
        || !Objects.equals(status.observedGeneration(), object.getMetadata().getGeneration())) {
      return Optional.of(
          object.isMarkedForDeletion() ? "It is being deleted." : "It is being applied.");
    }
    return Conditions.isTrue(status.conditions(), ConditionTypes.READY)
        ? Optional.empty()
        : Optional.of(
            Conditions.find(status.conditions(), ConditionTypes.READY)
                .map(Condition::getMessage)
                .orElse("It is being applied."));
  }

  static ObjectNode manifest(
      Class<? extends HasMetadata> type, String project, String set, String nameInEngine) {
    ObjectNode manifest =
        ResourcePath.of(type).manifest(project, DeclaredName.of(set, nameInEngine));
    manifest.putObject("spec").put("unitSet", set).put("name", nameInEngine);
    return manifest;
  }

  private PlannedChange createDatabase(ApiCall call) {
    RequestFields fields = call.fields("name", "owner", "options");
    return create(
        sets.of(call),
        fields,
        Database.class,
        "database",
        spec -> fields.text("owner").ifPresent(owner -> spec.put("owner", owner)));
  }

  private PlannedChange createUser(ApiCall call) {
    RequestFields fields = call.fields("name", "host", "grants", "options");
    return create(
        sets.of(call),
        fields,
        DatabaseUser.class,
        "user",
        spec -> {
          fields.text("host").ifPresent(host -> spec.put("host", host));
          if (!fields.objects("grants").isEmpty()) {
            spec.set("grants", grants(fields));
          }
        });
  }

  private static PlannedChange create(
      RequestedSet set,
      RequestFields fields,
      Class<? extends HasMetadata> type,
      String noun,
      Consumer<ObjectNode> ownFields) {
    String name = fields.requiredText("name");
    ObjectNode manifest = manifest(type, set.project(), set.name(), name);
    String objectName = manifest.at("/metadata/name").asText();
    // Names that differ only in case or punctuation would get the same object.
    set.cluster()
        .findJson(ResourcePath.of(type).object(set.project(), objectName))
        .filter(other ->
            !other.at("/spec/name").asText(objectName).equals(name)
                || !other.at("/spec/unitSet").asText().equals(set.name()))
        .ifPresent(_ ->
            manifest
                .withObjectProperty("metadata")
                .put("name", DeclaredName.distinct(set.name(), name)));
    ObjectNode spec = manifest.withObjectProperty("spec");
    ownFields.accept(spec);
    String declared = manifest.at("/metadata/name").asText();
    if (type == DatabaseUser.class) {
      new AdoptedPasswords(set).requireNoAdoption(declared);
    } else if (spec.has("owner")) {
      new AdoptedPasswords(set).requireNoAdoption(Names.owner(declared));
    }
    fields
        .textMap("options")
        .forEach((key, value) -> spec.withObjectProperty("options").put(key, value));
    var check = new DeclarationCheck(set);
    PlannedChange change =
        set.change(noun.equals("user") ? "database-user.create" : "database.create");
    if (type == DatabaseUser.class) {
      change.explain(List.of(check.reviewUser(name)));
      check.referenceWarnings(name).forEach(change::warn);
      check
          .optionWarnings(name, /* before= */ Map.of(), fields.textMap("options"))
          .forEach(change::warn);
    } else if (spec.has("owner")) {
      change.explain(List.of(check.reviewOwner(name, spec.path("owner").asText())));
      check.referenceWarnings(spec.path("owner").asText()).forEach(change::warn);
    }
    check.grantWarnings(spec.path("grants")).forEach(change::warn);
    return change
        .write(ClusterWrite.create(type, manifest))
        .takingTime()
        .blame("spec.", "")
        .blame("metadata.name", "name")
        .describe(
            "Create the %s %s in %s.".formatted(noun, name, set.name()),
            ShellCommand.applyManifest());
  }

  private static ArrayNode grants(RequestFields fields) {
    ArrayNode grants = HubJson.MAPPER.createArrayNode();
    for (RequestFields grant : fields.objects("grants")) {
      ObjectNode item =
          grants
              .addObject()
              .put("database", grant.only("database", "privileges").requiredText("database"));
      grant.texts("privileges").forEach(item.putArray("privileges")::add);
    }
    return grants;
  }

  /** The runtime generates the password, so neither the hub nor a ticket ever has it. */
  private PlannedChange rotatePassword(ApiCall call) {
    RequestedSet set = sets.of(call);
    String name = call.path("id");
    DatabaseUser user = find(set, DatabaseUser.class, name);
    requireNotDeleted(user);
    String secret =
        Optional.ofNullable(user.getSpec().secretRef())
            .map(DatabaseUserSpec.PasswordReference::name)
            .orElse(Names.userPasswordSecret(name));
    if (user.getSpec().secretRef() != null
        || (set.may(HubPermission.DEVELOP)
            && set.cluster()
                .find(Secret.class, set.project(), secret)
                .filter(found -> !AdoptedPasswords.isGenerated(found))
                .isPresent())) {
      throw ApiProblem.conflict(
          "UPM didn't generate the password of %s. Change it in Secret %s."
              .formatted(inEngine(user), secret));
    }
    ObjectNode patch = Patches.passwordRotation(Instant.now());
    return set.change("database-user.rotate-password")
        .write(ClusterWrite.merge(DatabaseUser.class, set.project(), name, patch))
        .varies("metadata.annotations")
        .takingTime()
        .describe(
            "Rotate the password of %s in %s.".formatted(inEngine(user), set.name()),
            ShellCommand.patch("databaseuser", name, patch).in(set.project()));
  }

  private PlannedChange changeUser(ApiCall call) {
    RequestFields fields = call.fields("grants", "options");
    if (!fields.has("grants")) {
      throw fields.missing("grants");
    }
    RequestedSet set = sets.of(call);
    DatabaseUser user = editable(set, DatabaseUser.class, call.path("id"));
    requireNotDeleted(user);
    // A merge patch replaces the whole list, with the fields that only a newer version knows.
    ObjectNode spec = HubJson.object().set("grants", grants(fields));
    ObjectNode patch = Patches.specField("grants", user.unknownSpec().addTo(spec).get("grants"));
    if (fields.has("options")) {
      ObjectNode options = patch.withObject("/spec/options");
      user.getSpec().options().keySet().forEach(options::putNull);
      fields.textMap("options").forEach(options::put);
    }
    PlannedChange change = set.change("database-user.change");
    var check = new DeclarationCheck(set);
    check.grantWarnings(spec.path("grants")).forEach(change::warn);
    check
        .optionWarnings(inEngine(user), user.getSpec().options(), fields.textMap("options"))
        .forEach(change::warn);
    return change
        .editing(edited(user))
        .write(ClusterWrite.merge(DatabaseUser.class, set.project(), call.path("id"), patch))
        .takingTime()
        .blame("spec.", "")
        .describe(
            "Change the privileges of %s in %s.".formatted(inEngine(user), set.name()),
            ShellCommand.patch("databaseuser", call.path("id"), patch).in(set.project()));
  }

  static void requireNotDeleted(CustomResource<? extends ProvisionSpec, ProvisionStatus> object) {
    if (object.isMarkedForDeletion()) {
      throw ApiProblem.conflict("%s is being deleted already.".formatted(inEngine(object)));
    }
  }

  private static <T extends CustomResource<? extends ProvisionSpec, ProvisionStatus>> T find(
      RequestedSet set, Class<T> type, String name) {
    return set.cluster()
        .find(type, set.project(), name)
        .filter(one -> one.getSpec().unitSet().equals(set.name()))
        .orElseThrow(() -> ApiProblem.notFound(HasMetadata.getKind(type), name));
  }

  static <T extends CustomResource<? extends ProvisionSpec, ProvisionStatus>> T editable(
      RequestedSet set, Class<T> type, String name) {
    T object = find(set, type, name);
    Owners.controllerOf(object)
        .ifPresent(owner -> {
          throw ApiProblem.conflict(
              "%s belongs to %s %s, which would revert this change."
                  .formatted(name, owner.getKind(), owner.getName()));
        });
    return object;
  }
}
