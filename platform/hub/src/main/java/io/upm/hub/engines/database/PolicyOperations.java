package io.upm.hub.engines.database;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.DefaultsStatus;
import io.upm.api.EngineTraits;
import io.upm.api.Names;
import io.upm.api.SecretSpec;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.planner.KnownEngine;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The operations for a UnitSet's safeguards. A field that a request omits keeps its value. */
record PolicyOperations(RequestedSet set) {
  private static final String TURN_OFF = "turnOff";

  List<SetOperation> all() {
    // A proxy's spec is derived from its database's.
    return SetEdit.databaseOf(set.set()).isPresent()
        ? List.of()
        : List.of(
            storagePolicy(), protection(), disposable(), maintenanceWindow(), rotatePassword());
  }

  private SetOperation storagePolicy() {
    OperationForm form =
        new OperationForm()
            .text("growUpTo", "Each volume grows by itself up to this size, such as 500Gi.")
            .integer(
                "minFreePercent", 5, 75, "A volume grows when less than this percentage is free.")
            .integer("stepPercent", 10, 100, "By which percentage it grows at a time.")
            .flag(
                "allowReplacement",
                "Allows smaller volumes or another storage class, by re-cloning one replica at a time.")
            .advanced();
    return ofSpecField(
        "storage-policy",
        "storagePolicy",
        "Sets whether volumes grow by themselves.",
        form,
        (fields, policy) -> {
          NewSetRequest.size(fields, "growUpTo")
              .ifPresent(size -> policy.put("growUpTo", requireGrowth(size, fields)));
          fields
              .integer("minFreePercent", 5, 75)
              .ifPresent(percent -> policy.put("minFreePercent", percent));
          fields
              .integer("stepPercent", 10, 100)
              .ifPresent(percent -> policy.put("stepPercent", percent));
          fields
              .flag("allowReplacement")
              .ifPresent(allowed -> policy.put("allowReplacement", allowed));
        });
  }

  private String requireGrowth(String limit, RequestFields fields) {
    if (set.spec().storages().stream()
        .allMatch(volume -> new Quantity(volume.size()).compareTo(new Quantity(limit)) >= 0)) {
      throw ApiProblem.notAllowed(
          fields.path("growUpTo"), limit, "more than the current size of a volume");
    }
    return limit;
  }

  private SetOperation maintenanceWindow() {
    OperationForm form =
        new OperationForm()
            .text("schedule", "When it opens, as a cron schedule such as 0 2 * * SUN.")
            .text("duration", "How long it stays open, such as 90m or 4h.")
            .text("timeZone", "Such as Europe/Berlin or UTC. A new window uses UTC by default.");
    List<String> names = List.of(form.names());
    return ofSpecField(
        "maintenance-window",
        "maintenanceWindow",
        "Sets when changes may restart Pods. Failovers never wait.",
        form,
        (fields, window) ->
            names.forEach(name -> fields.text(name).ifPresent(text -> window.put(name, text))));
  }

  private SetOperation protection() {
    OperationForm form =
        new OperationForm()
            .flag(
                "deletionProtection",
                "Refuses to delete the database, its volumes and its project.")
            .flag(
                "finalBackup", "A deletion waits for a last backup. This needs scheduled backups.")
            .withDefaultsFrom(UserCluster.toJson(set.spec()));
    return operation(
        "deletion-protection",
        "Sets what happens if someone deletes the database.",
        form,
        Optional.empty(),
        fields -> {
          ObjectNode spec = HubJson.object();
          // False is the default, so it removes the field. Approved tickets cover this patch.
          Stream.of(form.names())
              .forEach(name ->
                  fields
                      .flag(name)
                      .ifPresent(
                          on -> spec.set(name, on ? BooleanNode.TRUE : NullNode.getInstance())));
          requireChange(spec, form, fields);
          return change(
                  "deletion-protection",
                  "Change the deletion protection",
                  HubJson.object().set("spec", spec))
              .blame("spec.", "parameters.");
        });
  }

  private SetOperation disposable() {
    OperationForm form =
        new OperationForm()
            .flag("disposable", "Losing the data is acceptable.")
            .withDefaultsFrom(UserCluster.toJson(set.spec()));
    return operation(
        "disposable",
        "Sets whether missing backups cause a warning and an alert.",
        form,
        Optional.empty(),
        fields -> {
          boolean on =
              fields
                  .flag("disposable")
                  .orElseThrow(
                      () -> ApiProblem.invalid(fields.path("disposable"), "Give true or false."));
          return change(
              "disposable",
              on ? "Accept the loss of the data" : "Expect backups",
              Patches.specField("disposable", on ? BooleanNode.TRUE : NullNode.getInstance()));
        });
  }

  private SetOperation rotatePassword() {
    String secret = Optional.ofNullable(set.spec().secret()).map(SecretSpec::name).orElse("");
    String foreign = "UPM didn't generate the password. Change it in Secret %s.".formatted(secret);
    Optional<String> obstacle =
        SetOperation.when(secret.isEmpty(), "It has no password.")
            .or(() ->
                SetOperation.when(
                    set.knownEngine()
                        .flatMap(KnownEngine::traits)
                        .filter(EngineTraits::fixedPasswords)
                        .isPresent(),
                    "Its plugin can't rotate passwords."))
            .or(() ->
                SetOperation.when(
                    !set.set()
                        .recordedDefaults()
                        .map(DefaultsStatus::secret)
                        .equals(Optional.of(secret)),
                    foreign))
            .or(() ->
                SetOperation.when(
                    set.spec().pause() || set.spec().hibernate(), "It is paused or hibernated."));
    return operation(
        "rotate-password",
        "Replaces the administrator's password.",
        new OperationForm(),
        obstacle,
        _ -> {
          if (set.may(HubPermission.OWN)
              && set.cluster()
                  .find(Secret.class, set.project(), secret)
                  .filter(
                      found -> !found.getMetadata().getLabels().containsKey(Names.LABEL_GENERATED))
                  .isPresent()) {
            throw ApiProblem.conflict(foreign);
          }
          return change(
                  "rotate-password",
                  "Rotate the administrator's password",
                  Patches.passwordRotation(Instant.now()))
              .varies("metadata.annotations")
              .warn(
                  "The Secret has the new password at once, and the engine within two minutes. An engine that supports two passwords also accepts the old one during its overlap period. Open sessions stay connected.");
        });
  }

  private SetOperation ofSpecField(
      String id,
      String field,
      String description,
      OperationForm form,
      BiConsumer<RequestFields, ObjectNode> reader) {
    JsonNode current = UserCluster.toJson(set.spec()).path(field);
    form.withDefaultsFrom(current)
        .flag(TURN_OFF, "Removes all of these settings.")
        .with("x-hidden", current.isMissingNode());
    return operation(
        id,
        description,
        form,
        Optional.empty(),
        fields -> {
          String noun = id.replace('-', ' ');
          if (fields.flag(TURN_OFF).orElse(false)) {
            return change(
                id, "Remove the " + noun, Patches.specField(field, NullNode.getInstance()));
          }
          ObjectNode value = HubJson.object();
          reader.accept(fields, value);
          requireChange(value, form, fields);
          return change(id, "Change the " + noun, Patches.specField(field, value))
              .blame("spec." + field + ".", "parameters.");
        });
  }

  private static void requireChange(ObjectNode values, OperationForm form, RequestFields fields) {
    if (values.isEmpty()) {
      throw ApiProblem.invalid(fields.path(form.names()[0]), "Change at least one of the fields.");
    }
  }

  private PlannedChange change(String id, String summary, ObjectNode patch) {
    return set.change("operation." + id)
        .write(set.patch(patch))
        .takingTime()
        .describe(
            "%s of %s.".formatted(summary, set.name()),
            ShellCommand.patch("unitset", set.name(), patch).in(set.project()));
  }

  private static SetOperation operation(
      String id,
      String description,
      OperationForm form,
      Optional<String> obstacle,
      Function<RequestFields, PlannedChange> planner) {
    return new SetOperation(
        id,
        SetOperation.Group.POLICY,
        HubPermission.OWN,
        description,
        /* mayLoseData= */ false,
        form,
        obstacle,
        planner);
  }
}
