package io.upm.hub.engines.database;

import static io.upm.hub.engines.database.ProvisionRoutes.declared;
import static io.upm.hub.engines.database.ProvisionRoutes.editable;
import static io.upm.hub.engines.database.ProvisionRoutes.inEngine;
import static io.upm.hub.engines.database.ProvisionRoutes.requireNotDeleted;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.upm.api.DatabaseUser;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ProvisionSpec;
import io.upm.api.ProvisionStatus;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.operation.Patches;
import io.upm.operations.planner.LeftoverDeclarations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the deletion of declared databases and users, with or without a drop in the engine. */
record ProvisionDeletions(RequestedSet.Finder sets) {

  <T extends CustomResource<? extends ProvisionSpec, ProvisionStatus>> PlannedChange delete(
      ApiCall call, Class<T> type, String noun) {
    RequestedSet set = sets.of(call);
    T object = editable(set, type, call.path("id"));
    if (type == DatabaseUser.class) {
      new DeclarationCheck(set).requireNotAnOwner(inEngine(object));
    }
    boolean drop =
        call.queryParameters().containsKey("drop")
            ? call.flag("drop")
            : object.getSpec().dropsOnDelete();
    // With the other policy, the request cancels a pending drop.
    if (drop == object.getSpec().dropsOnDelete()) {
      requireNotDeleted(object);
    }
    PlannedChange change =
        set.change(noun.equals("user") ? "database-user.delete" : "database.delete").takingTime();
    ShellCommand command =
        ShellCommand.kubectl("delete", HasMetadata.getFullResourceName(type), call.path("id"))
            .in(set.project());
    if (drop != object.getSpec().dropsOnDelete()) {
      ObjectNode patch =
          Patches.specField("deletionPolicy", TextNode.valueOf(drop ? "Delete" : "Retain"));
      if (drop) {
        // The runtime adds the finalizer too late for a deletion that follows at once.
        Stream.concat(object.getFinalizers().stream(), Stream.of(Names.FINALIZER_DROP))
            .distinct()
            .forEach(patch.putObject("metadata").putArray("finalizers")::add);
      }
      change.write(ClusterWrite.merge(type, set.project(), call.path("id"), patch));
      command =
          ShellCommand.patch(HasMetadata.getFullResourceName(type), call.path("id"), patch)
              .in(set.project())
              .then(command);
    }
    if (drop || !object.isMarkedForDeletion()) {
      change.write(ClusterWrite.delete(object));
    }
    generatedOwner(set, object).map(owner -> describeOwner(owner, drop)).ifPresent(change::warn);
    if (drop) {
      change
          .losesData(inEngine(object))
          .describe(
              "Drop the %s %s from %s.".formatted(noun, inEngine(object), set.name()), command);
    } else {
      change.describe("Stop managing the %s %s.".formatted(noun, inEngine(object)), command);
      if (object.isMarkedForDeletion()) {
        change.warn(
            "Its drop begins %d s after its deletion, also while this change waits for an approval. From then on it can't be cancelled."
                .formatted(ProvisionSpec.DROP_DELAY.toSeconds()));
      }
    }
    if (isNeverApplied(object)) {
      return change.warn(describeNeverApplied(noun, object));
    }
    return drop
        ? change.explain(
            List.of(
                "It is dropped %d s after you confirm.%s"
                    .formatted(
                        ProvisionSpec.DROP_DELAY.toSeconds(),
                        type == DatabaseUser.class ? describeLostAccess(set) : "")))
        : change.warn(
            (type == DatabaseUser.class
                    ? "The user stays in %s, and can still sign in with its password and use its privileges. The Secrets that UPM has generated for it are deleted. To end its access, drop it instead."
                    : "The database stays in %s as it is.")
                .formatted(set.name()));
  }

  PlannedChange deleteLeftovers(ApiCall call) {
    UserCluster cluster = sets.fleet().of(call);
    String project = call.path("project");
    String name = call.path("name");
    if (cluster.find(UnitSet.class, project, name).isPresent()) {
      throw ApiProblem.conflict(
          "%s exists, so its databases and users are in use. Delete them one by one."
              .formatted(name));
    }
    var leftovers = LeftoverDeclarations.find(cluster.reader(project), name);
    if (leftovers.objects().isEmpty()) {
      throw ApiProblem.notFound("A Database or DatabaseUser of", name);
    }
    var change = new PlannedChange(cluster, "database.delete-leftovers", project, name);
    var arguments = new ArrayList<>(List.of("delete"));
    for (HasMetadata object : leftovers.objects()) {
      change.write(ClusterWrite.delete(object));
      arguments.add(LeftoverDeclarations.reference(object));
    }
    return change
        .describe(
            "Delete the databases and users that are still declared for %s.".formatted(name),
            ShellCommand.kubectl(arguments.toArray(String[]::new)).in(project))
        .warn(
            "The Secrets that UPM has generated for them are deleted too. Backups and kept volumes of %s still contain these databases and users, but UPM no longer has their passwords."
                .formatted(name));
  }

  private static boolean isNeverApplied(CustomResource<?, ProvisionStatus> object) {
    ProvisionStatus status = object.getStatus();
    return status == null
        || (status.applied() == null
            && status.units().stream().allMatch(unit -> unit.applied() == null));
  }

  /** A call that has failed, or is still running, may have taken effect. */
  private static String describeNeverApplied(
      String noun, CustomResource<? extends ProvisionSpec, ProvisionStatus> object) {
    ProvisionStatus status = object.getStatus();
    boolean wasAttempted =
        status != null
            && (status.call() != null
                || status.units().stream().anyMatch(unit -> unit.call() != null));
    return (wasAttempted
            ? "UPM has never applied the %s %s completely, so it may not exist in the engine. If it does, only a drop removes it."
            : "UPM has never applied the %1$s %2$s, so there is nothing to drop. If the engine has a %1$s with that name, it stays as it is.")
        .formatted(noun, inEngine(object));
  }

  private static Optional<DatabaseUser> generatedOwner(RequestedSet set, HasMetadata database) {
    return declared(set, DatabaseUser.class)
        .filter(user -> Owners.controls(database, user))
        .findFirst();
  }

  private static String describeOwner(DatabaseUser owner, boolean drop) {
    String name = owner.getMetadata().getName();
    if (isNeverApplied(owner)) {
      return describeNeverApplied("user", owner);
    }
    return (drop
            ? "Its owner %s is dropped %d s after the database, and then loses its access."
                .formatted(inEngine(owner), ProvisionSpec.DROP_DELAY.toSeconds())
            : "UPM also stops managing its owner %s, who can still sign in with its password."
                .formatted(inEngine(owner)))
        + " The Secrets %s and %s are deleted, so a Pod that mounts them can't start."
            .formatted(Names.connectionSecret(name), Names.userPasswordSecret(name));
  }

  private static String describeLostAccess(RequestedSet set) {
    boolean hasHosts =
        set.engine().map(EngineSpec::users).filter(EngineSpec.Provisioning::host).isPresent();
    return " Its clients then lose their access to all units. If it owns objects, the engine may keep it without a login."
        + (hasHosts
            ? " An account with this name and another host stays, but its clients may have to reconnect."
            : "");
  }
}
