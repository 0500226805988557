package io.upm.hub.engines.database;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.view.identity.OwnerCandidates;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks the names in a new declaration against the set's other ones. The webhook can't, because
 * manifests may be applied in any order.
 */
record DeclarationCheck(RequestedSet set) {
  /** Anything else is a pattern, or names something other than a database. */
  private static final String PLAIN_NAME = "[\\p{L}\\p{N}_$.-]+";

  /** Refuses the spec of a Database that would not get the owner that it names. */
  void requireUsableOwner(JsonNode spec) {
    if (!spec.has("owner")) {
      return;
    }
    String owner = spec.path("owner").asText();
    List<DatabaseUser> namesakes =
        ProvisionRoutes.declared(set, DatabaseUser.class)
            .filter(user -> ProvisionRoutes.inEngine(user).equals(owner))
            .toList();
    if (new OwnerCandidates(namesakes).conflicting().isPresent()) {
      throw ApiProblem.invalid(
          "owner",
          "UPM has created %1$s as the owner of another database. Choose another owner. For one owner of several databases, first create the user %1$s yourself."
              .formatted(owner));
    }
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
