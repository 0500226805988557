package io.upm.runtime.provision;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.DatabaseUser;
import io.upm.api.DatabaseUserSpec;
import io.upm.api.DatabaseUserSpec.GrantSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ProvisionStatus;
import io.upm.operations.identity.OwnerCandidates;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.Adoption;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.RecentResults;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.RefusableWrites;
import io.upm.runtime.kube.SecretKeys;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maintains the DatabaseUser that a Database's {@code spec.owner} stands for.
 *
 * <p>If the user declares a DatabaseUser of that name, that one is the owner, and none is created.
 * A change of the owner never drops the previous one, which may still own tables.
 */
final class DatabaseOwners implements ClientAccess {
  private final KubernetesClient client;
  private final Applier applier;
  private final OwnerIndex index;
  private final RecentResults<Outcome> recent;

  DatabaseOwners(ReconcilerEnvironment environment, OwnerIndex index) {
    this.index = index;
    this.client = environment.client();
    this.applier = new Applier(client, DatabaseReconciler.FIELD_MANAGER);
    this.recent = new RecentResults<>(environment.clock(), SecretKeys.LONG_TTL);
  }

  /**
   * Builds the owner's DatabaseUser; empty if the database declares no owner, or the engine has
   * none.
   */
  static Optional<DatabaseUser> desiredUser(Declaration database, Engine engine) {
    return database
        .owner()
        .flatMap(owner ->
            engine
                .ownership(database.name(), owner)
                .map(ownership -> {
                  List<GrantSpec> grants =
                      new TreeMap<>(ownership.grants())
                          .entrySet().stream()
                              .map(grant -> new GrantSpec(grant.getKey(), grant.getValue()))
                              .toList();
                  var user = new DatabaseUser();
                  user.setMetadata(
                      new ObjectMetaBuilder()
                          .withName(Names.owner(database.meta().getName()))
                          .withNamespace(database.meta().getNamespace())
                          .withOwnerReferences(Owners.controller(database.object()))
                          .build());
                  user.setSpec(
                      new DatabaseUserSpec(
                          database.spec().unitSet(),
                          owner,
                          /* host= */ null,
                          /* secretRef= */ null,
                          database.name(),
                          grants,
                          ownership.userOptions(),
                          database.spec().deletionPolicy()));
                  return user;
                }));
  }

  @Override
  public Outcome complete(Declaration declared, Optional<String> secretVersion, Engine engine) {
    Long generation = declared.meta().getGeneration();
    if (declared.owner().isEmpty() && generation <= 1) {
      return new Outcome(Optional.empty(), Optional.empty());
    }
    List<DatabaseUser> users = index.declaring(declared);
    List<Object> inputs =
        List.of(
            generation,
            Stream.concat(index.generatedFor(declared).stream(), users.stream())
                .map(user ->
                    List.of(
                        user.getMetadata().getUid(),
                        user.getMetadata().getGeneration(),
                        stateOf(user)))
                .collect(Collectors.toSet()));
    return recent
        .find(declared.object(), inputs)
        .orElseGet(() -> {
          Outcome outcome = reconcile(declared, users, engine);
          if (outcome.awaited().isEmpty()) {
            recent.put(declared.object(), inputs, outcome);
          }
          return outcome;
        });
  }

  /**
   * @param users the cached users with the owner's name
   */
  private Outcome reconcile(Declaration database, List<DatabaseUser> users, Engine engine) {
    // An outdated deletion policy could drop the previous owner, so this is not read from the
    // cache.
    Optional<DatabaseUser> generated =
        Optional.ofNullable(
            client
                .resources(DatabaseUser.class)
                .inNamespace(database.meta().getNamespace())
                .withName(Names.owner(database.meta().getName()))
                .get());
    if (new Adoption(client, DatabaseReconciler.FIELD_MANAGER)
        .adoptOrphans(database.object(), generated.stream().toList())) {
      return awaiting("the owner's DatabaseUser is being adopted");
    }
    Optional<DatabaseUser> desired = desiredUser(database, engine);
    Optional<DatabaseUser> own = generated.filter(user -> Owners.controls(database.object(), user));
    var others =
        new OwnerCandidates(
            Stream.concat(
                    generated.stream().filter(user -> isOwnerOf(database, user)),
                    users.stream()
                        .filter(user ->
                            !user.getMetadata()
                                .getName()
                                .equals(Names.owner(database.meta().getName()))))
                .filter(user -> !Owners.controls(database.object(), user))
                .toList());
    Optional<DatabaseUser> declared = others.declared();
    if (own.filter(user -> declared.isPresent() || !isOwnerOf(database, user)).isPresent()) {
      deleteWithoutDrop(own.get());
      return awaiting("the previous owner's DatabaseUser is being deleted");
    }
    if (declared.isPresent()) {
      return stateOf(declared.get());
    }
    if (desired.isEmpty()) {
      return new Outcome(Optional.empty(), Optional.empty());
    }
    // A new owner would cancel that drop, and the dropped user's password would stay valid.
    Optional<DatabaseUser> dropped =
        users.stream().filter(DatabaseOwners::isBeingDropped).findFirst();
    if (own.isEmpty() && dropped.isPresent()) {
      return awaiting(
          "its owner, DatabaseUser %s, is being dropped; UPM then creates one with a new password"
              .formatted(dropped.get().getMetadata().getName()));
    }
    if (own.isEmpty() && others.conflicting().isPresent()) {
      return failed(
          "spec.owner: DatabaseUser %s already declares \"%s\" for another Database; for one owner of several databases, declare a DatabaseUser with that name yourself"
              .formatted(
                  others.conflicting().orElseThrow().getMetadata().getName(),
                  database.owner().orElseThrow()));
    }
    var writes = new RefusableWrites();
    writes.run("the owner's DatabaseUser", () -> applier.apply(desired.get(), own.orElse(null)));
    return writes.failures().stream()
        .findFirst()
        .map(DatabaseOwners::awaiting)
        .or(() -> own.map(DatabaseOwners::stateOf))
        .orElseGet(() -> awaiting("the owner is being created"));
  }

  private static boolean isBeingDropped(DatabaseUser user) {
    return user.isMarkedForDeletion()
        && user.getSpec().dropsOnDelete()
        && OwnerCandidates.creatorOf(user).isEmpty();
  }

  private static boolean isOwnerOf(Declaration database, DatabaseUser user) {
    return user.getSpec() != null
        && user.getSpec().unitSet().equals(database.spec().unitSet())
        && database.owner().equals(Optional.of(Declaration.of(user).name()));
  }

  private void deleteWithoutDrop(DatabaseUser user) {
    if (user.getSpec().dropsOnDelete()) {
      client
          .resource(user)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"deletionPolicy\":\"Retain\"}}");
    }
    client.resource(user).delete();
  }

  static Outcome stateOf(DatabaseUser user) {
    Optional<ProvisionStatus> status = Optional.ofNullable(user.getStatus());
    Optional<Condition> ready =
        status.flatMap(one -> Conditions.find(one.conditions(), ConditionTypes.READY));
    boolean isReady = ready.filter(one -> Conditions.TRUE.equals(one.getStatus())).isPresent();
    return new Outcome(
        status.map(ProvisionStatus::binding),
        isReady
            ? Optional.empty()
            : Optional.of(
                "its owner, DatabaseUser %s, is not ready: %s"
                    .formatted(
                        user.getMetadata().getName(),
                        ready.map(Condition::getMessage).orElse("it was just created"))),
        ready
            .map(Condition::getReason)
            .filter(List.of(DecideProvision.FAILED, DecideProvision.INVALID)::contains)
            .isPresent());
  }

  private static Outcome failed(String reason) {
    return new Outcome(Optional.empty(), Optional.of(reason), /* failed= */ true);
  }

  private static Outcome awaiting(String reason) {
    return new Outcome(Optional.empty(), Optional.of(reason));
  }
}
