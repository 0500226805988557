package io.upm.operations.planner;

import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.DatabaseUser;
import io.upm.api.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the DatabaseUsers whose passwords don't follow a switchover by themselves. */
record SwitchoverPasswords(StandbyPlanner.Side source, StandbyPlanner.Side standby) {
  List<String> warnings() {
    Map<String, DatabaseUser> declared = usersOf(standby);
    var warnings = new ArrayList<String>();
    usersOf(source)
        .forEach((name, user) ->
            Optional.ofNullable(declared.get(name))
                .flatMap(next -> warning(user, next))
                .ifPresent(warnings::add));
    return warnings;
  }

  private Optional<String> warning(DatabaseUser current, DatabaseUser next) {
    Optional<String> password = passwordOf(standby, next);
    if (password.isEmpty()
        || password.equals(passwordOf(source, current))
        || follows(current, next)) {
      return Optional.empty();
    }
    return Optional.of(
        "Secret %s of %s has another password for DatabaseUser %s than the source. Copy the source's password into it first. Otherwise %s."
            .formatted(
                next.passwordReference().name(),
                standby.label(),
                next.getMetadata().getName(),
                isGenerated(standby, next)
                    ? "the user gets a new password"
                    : "the user is not applied there"));
  }

  /** The Secret of a standby that lags gets the current password as its data catches up. */
  private boolean follows(DatabaseUser current, DatabaseUser next) {
    return isGenerated(source, current)
        && isGenerated(standby, next)
        && source.store().encrypts()
        && standby.cluster().canDecrypt(standby.store(), source.cluster(), source.store());
  }

  private static boolean isGenerated(StandbyPlanner.Side side, DatabaseUser user) {
    return user.getSpec().secretRef() == null
        && secretOf(side, user)
            .filter(secret -> secret.getMetadata().getLabels().containsKey(Names.LABEL_GENERATED))
            .isPresent();
  }

  private static Optional<String> passwordOf(StandbyPlanner.Side side, DatabaseUser user) {
    return secretOf(side, user).map(secret -> secret.getData().get(user.passwordReference().key()));
  }

  private static Optional<Secret> secretOf(StandbyPlanner.Side side, DatabaseUser user) {
    return side.cluster().find(Secret.class, user.passwordReference().name());
  }

  private static Map<String, DatabaseUser> usersOf(StandbyPlanner.Side side) {
    var users = new TreeMap<String, DatabaseUser>();
    side.cluster().list(DatabaseUser.class, Map.of()).stream()
        .filter(user -> user.getSpec().unitSet().equals(side.set().getMetadata().getName()))
        .forEach(user -> users.put(user.getMetadata().getName(), user));
    return users;
  }
}
