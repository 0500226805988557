package io.upm.hub.engines.database;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.EngineSpec;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.operations.identity.OwnerCandidates;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the names in a new declaration against the set's other ones. The webhook can't, because
 * manifests may be applied in any order.
 */
record DeclarationCheck(RequestedSet set) {
  /** Anything else is a pattern, or names something other than a database. */
  private static final String PLAIN_NAME = "[\\p{L}\\p{N}_$.-]+";

  /** An account or role that an option of a user names. */
  private record Reference(String option, String account) {}

  /**
   * Returns what the review of a new Database must say about its owner.
   *
   * @throws ApiProblem if it would not get that owner
   */
  String reviewOwner(String database, String owner) {
    var candidates = new OwnerCandidates(usersNamed(owner));
    if (candidates.conflicting().isPresent()) {
      throw ApiProblem.invalid(
          "owner",
          "UPM has created %1$s as the owner of another database. Choose another owner. For one owner of several databases, first create the user %1$s yourself."
              .formatted(owner));
    }
    return candidates.declared().isPresent()
        ? "The user %1$s exists, and keeps its password and its grants. UPM adds no grant, so check that %1$s has those that it needs on %2$s."
            .formatted(owner, database)
        : describeAdoption(owner);
  }

  /**
   * Returns what the review of a new user must say about its name.
   *
   * @throws ApiProblem if it would replace a database's owner, with its privileges and Secrets
   */
  String reviewUser(String name) {
    usersNamed(name).stream()
        .flatMap(user -> OwnerCandidates.creatorOf(user).stream())
        .findFirst()
        .ifPresent(database -> {
          throw ApiProblem.invalid(
              "name",
              "%s exists already, as the owner of Database %s. Choose another name."
                  .formatted(name, database.getName()));
        });
    return describeAdoption(name);
  }

  /** The hub can't list the engine's accounts. */
  private static String describeAdoption(String user) {
    return "If the engine already has an account %s, UPM takes it over. It gets the declared password and grants, and may keep other privileges."
        .formatted(user);
  }

  /** Returns a warning for each user whose options name a new user, perhaps by mistake. */
  List<String> referenceWarnings(String newUser) {
    return !usersNamed(newUser).isEmpty()
        ? List.of()
        : ProvisionRoutes.declared(set, DatabaseUser.class)
            .flatMap(user ->
                referencesIn(user.getSpec().options())
                    .filter(reference -> reference.account().equals(newUser))
                    .map(reference ->
                        "The option %s of the user %s names %s, so that user may get its privileges."
                            .formatted(
                                reference.option(), ProvisionRoutes.inEngine(user), newUser)))
            .toList();
  }

  /**
   * Returns a warning for each account or role that a user's options add, unless it is declared.
   */
  List<String> optionWarnings(String user, Map<String, String> before, Map<String, String> after) {
    Set<String> known =
        Stream.concat(
                ProvisionRoutes.declared(set, DatabaseUser.class).map(ProvisionRoutes::inEngine),
                referencesIn(before).map(Reference::account))
            .collect(Collectors.toSet());
    return referencesIn(after)
        .filter(reference -> !known.contains(reference.account()))
        .map(reference ->
            "The option %1$s names %2$s, which is not declared in %3$s. If it doesn't exist in the engine, it will be created, so check its spelling. A later user with the name %2$s gives its privileges to %4$s."
                .formatted(reference.option(), reference.account(), set.name(), user))
        .toList();
  }

  private Stream<Reference> referencesIn(Map<String, String> options) {
    Optional<EngineSpec.Provisioning> users = set.engine().map(EngineSpec::users);
    return new TreeSet<>(options.keySet())
        .stream()
            .filter(option -> users.filter(fields -> fields.namesAccounts(option)).isPresent())
            .flatMap(option ->
                Stream.of(options.getOrDefault(option, "").split(",", -1))
                    .map(String::strip)
                    .filter(account -> !account.isEmpty())
                    .map(account -> new Reference(option, account)))
            .distinct();
  }

  /** Refuses to delete a user that its Database would create again, with all privileges. */
  void requireNotAnOwner(String user) {
    ProvisionRoutes.declared(set, Database.class)
        .filter(one -> user.equals(one.getSpec().owner()) && !one.isMarkedForDeletion())
        .map(ProvisionRoutes::inEngine)
        .findFirst()
        .ifPresent(database -> {
          throw ApiProblem.conflict(
              "%s owns %s, so UPM would create this user again. First delete %2$s, or stop managing it."
                  .formatted(user, database));
        });
  }

  private List<DatabaseUser> usersNamed(String name) {
    return ProvisionRoutes.declared(set, DatabaseUser.class)
        .filter(user -> ProvisionRoutes.inEngine(user).equals(name))
        .toList();
  }

  /** Returns a warning for each grant on a database that is not declared. */
  List<String> grantWarnings(JsonNode grants) {
    if (grants.isEmpty() || set.engine().map(engine -> engine.databases()).isEmpty()) {
      return List.of();
    }
    Set<String> declared =
        ProvisionRoutes.declared(set, Database.class)
            .map(ProvisionRoutes::inEngine)
            .collect(Collectors.toSet());
    return grants
        .valueStream()
        .map(grant -> grant.path("database").asText())
        .filter(name -> name.matches(PLAIN_NAME) && !declared.contains(name))
        .distinct()
        .map(name ->
            "%s is not declared in %s. Check its spelling, unless it was created in the engine itself. The grant also applies to one that gets this name later."
                .formatted(name, set.name()))
        .toList();
  }
}
