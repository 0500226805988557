package io.upm.hub.engines.database;

import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.DatabaseUser;
import io.upm.api.Names;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubPermission;
import io.upm.hub.engines.set.RequestedSet;
import java.util.Optional;

/**
 * Keeps developers from reading a Secret by naming a user after it.
 *
 * <p>A DatabaseUser without {@code secretRef} adopts an existing Secret {@code <name>-password},
 * whose value then appears in its connection Secret. Owners may use that, for example for a
 * standby, because they can mount any Secret of the project anyway.
 */
record AdoptedPasswords(RequestedSet set) {
  /**
   * Refuses a new DatabaseUser of this name if it would adopt a Secret that UPM didn't generate.
   */
  void requireNoAdoption(String user) {
    String secret = Names.userPasswordSecret(user);
    if (!set.may(HubPermission.OWN)
        && findReadable(secret).filter(found -> !isGenerated(found)).isPresent()) {
      throw ApiProblem.conflict(
          "The password would come from Secret %s, which UPM didn't generate. Choose another name, or ask an owner of project %s."
              .formatted(secret, set.project()));
    }
  }

  /** Also covers users that were created before their Secret, or outside of the hub. */
  void requireRevealable(DatabaseUser user) {
    String secret = user.passwordReference().name();
    if (user.getSpec().secretRef() == null
        && !set.may(HubPermission.OWN)
        && findReadable(secret).filter(AdoptedPasswords::isGenerated).isEmpty()) {
      throw new ApiProblem(
          ApiProblem.Reason.FORBIDDEN,
          "Only an owner may reveal this password, because Secret %s is missing or UPM didn't generate it. To share it, name it in spec.secretRef of DatabaseUser %s."
              .formatted(secret, user.getMetadata().getName()));
    }
  }

  /** A role without access to Secrets may still create users, because it can reveal nothing. */
  private Optional<Secret> findReadable(String name) {
    try {
      return set.cluster().find(Secret.class, set.project(), name);
    } catch (ApiProblem problem) {
      if (problem.reason() == ApiProblem.Reason.FORBIDDEN) {
        return Optional.empty();
      }
      throw problem;
    }
  }

  static boolean isGenerated(Secret secret) {
    return secret.getMetadata().getLabels().containsKey(Names.LABEL_GENERATED);
  }
}
