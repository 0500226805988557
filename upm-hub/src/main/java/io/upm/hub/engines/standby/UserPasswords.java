package io.upm.hub.engines.standby;

import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.DatabaseUser;
import io.upm.api.DatabaseUserSpec.PasswordReference;
import io.upm.hub.engines.set.RequestedSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares the passwords of two sets' DatabaseUsers. A promoted standby applies its own, which can
 * undo a rotation.
 */
record UserPasswords(RequestedSet source, RequestedSet standby) {
  /** A standby may have the Secret of a Database's owner before it has that DatabaseUser. */
  List<String> warnings() {
    Map<String, PasswordReference> declared = referencesOf(standby);
    var warnings = new ArrayList<String>();
    referencesOf(source)
        .forEach((user, current) -> {
          PasswordReference next = declared.getOrDefault(user, current);
          Optional<String> password = read(standby, next);
          if (password.isPresent() && !password.equals(read(source, current))) {
            warnings.add(
                "The password of DatabaseUser %s changes, because Secret %s in %s/%s has another one. To keep it, first copy the source's password into that Secret."
                    .formatted(user, next.name(), standby.cluster().name(), standby.project()));
          }
        });
    return warnings;
  }

  private static Map<String, PasswordReference> referencesOf(RequestedSet set) {
    var references = new TreeMap<String, PasswordReference>();
    set.cluster().list(DatabaseUser.class, set.project()).stream()
        .filter(user -> user.getSpec().unitSet().equals(set.name()))
        .forEach(user -> references.put(user.getMetadata().getName(), user.passwordReference()));
    return references;
  }

  private static Optional<String> read(RequestedSet set, PasswordReference reference) {
    return set.cluster()
        .find(Secret.class, set.project(), reference.name())
        .map(secret -> secret.getData().get(reference.key()));
  }
}
