package io.upm.runtime.provision;

import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.Names;
import io.upm.operations.identity.OwnerCandidates;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.kube.UpdateFilters;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the DatabaseUsers that declare a Database's owner, and reconciles the Database when one of
 * them changes. Safe for concurrent use.
 */
final class OwnerIndex {
  private static final String BY_OWNER = "owner";

  private volatile @Nullable InformerEventSource<DatabaseUser, Database> users;

  /** Creates the informer. */
  InformerEventSource<DatabaseUser, Database> watch(EventSourceContext<Database> context) {
    IndexerResourceCache<Database> databases = context.getPrimaryCache();
    databases.addIndexer(
        BY_OWNER,
        database ->
            database.getSpec() == null
                ? List.of()
                : ownerKey(Declaration.of(database)).stream().toList());
    var source =
        new InformerEventSource<>(
            Informers.source(DatabaseUser.class, context)
                .withSecondaryToPrimaryMapper(user -> databasesOf(user, databases))
                // Without this, JOSDK would index the mapper's results, which become outdated.
                .withPrimaryToSecondaryMapper(_ -> Set.of())
                .withOnUpdateFilter((now, before) ->
                    UpdateFilters.isMoreThanStatus(now, before)
                        || !DatabaseOwners.stateOf(now).equals(DatabaseOwners.stateOf(before)))
                .build(),
            context);
    source.addIndexer(BY_OWNER, OwnerIndex::keysOf);
    users = source;
    return source;
  }

  /** Returns the cached users that have the name of a database's owner in its set. */
  List<DatabaseUser> declaring(Declaration database) {
    InformerEventSource<DatabaseUser, Database> source = users;
    return source == null
        ? List.of()
        : ownerKey(database).map(key -> source.byIndex(BY_OWNER, key)).orElse(List.of());
  }

  /** Returns the cached user that has the name of a database's own DatabaseUser. */
  Optional<DatabaseUser> generatedFor(Declaration database) {
    return Optional.ofNullable(users)
        .flatMap(source ->
            source.get(
                new ResourceID(
                    Names.owner(database.meta().getName()), database.meta().getNamespace())));
  }

  private static Set<ResourceID> databasesOf(
      DatabaseUser user, IndexerResourceCache<Database> databases) {
    var ids = new HashSet<ResourceID>();
    OwnerCandidates.creatorOf(user)
        .ifPresent(
            owner -> ids.add(new ResourceID(owner.getName(), user.getMetadata().getNamespace())));
    for (String key : keysOf(user)) {
      databases.byIndex(BY_OWNER, key).forEach(one -> ids.add(ResourceID.fromResource(one)));
    }
    return ids;
  }

  private static Optional<String> ownerKey(Declaration database) {
    return database.owner().map(database::keyOf);
  }

  private static List<String> keysOf(DatabaseUser user) {
    return user.getSpec() == null ? List.of() : List.of(Declaration.of(user).key());
  }
}
