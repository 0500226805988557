package io.upm.operations.identity;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.Owners;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether an existing user can be the owner that a Database names. It does no I/O.
 *
 * @param users the set's DatabaseUsers with the owner's name, without the Database's own
 */
public record OwnerCandidates(List<DatabaseUser> users) {
  public OwnerCandidates {
    users = users.stream().filter(user -> !user.isMarkedForDeletion()).toList();
  }

  /** Returns the Database that has created a user. */
  public static Optional<OwnerReference> creatorOf(DatabaseUser user) {
    return Owners.controllerOf(user)
        .filter(owner -> owner.getKind().equals(HasMetadata.getKind(Database.class)));
  }

  /** Returns the user that is declared by itself, and so may own several databases. */
  public Optional<DatabaseUser> declared() {
    return users.stream().filter(user -> creatorOf(user).isEmpty()).findFirst();
  }

  /** Returns the user that takes the name for another Database, which would drop it. */
  public Optional<DatabaseUser> conflicting() {
    return users.stream().findFirst().filter(_ -> declared().isEmpty());
  }
}
