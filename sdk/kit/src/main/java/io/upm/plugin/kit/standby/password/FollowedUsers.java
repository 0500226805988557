package io.upm.plugin.kit.standby.password;

import io.upm.plugin.kit.PropertyFiles;
import io.upm.records.standby.PasswordQuery;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps on the volume which declared users a standby has seen in its data. That distinguishes a
 * user that the source has dropped from a new one, also if its password was never published.
 */
final class FollowedUsers {
  private FollowedUsers() {}

  static synchronized boolean contains(PasswordHolder unit, PasswordQuery user) {
    return read(unit).containsKey(keyOf(user));
  }

  /** Notes that the data has a user. Once the set is the primary, that user is its own. */
  static synchronized void onFound(PasswordHolder unit, PasswordQuery user) {
    var users = new HashMap<>(read(unit));
    boolean hasChanged =
        unit.hasStandbyRole()
            ? users.put(keyOf(user), "seen") == null
            : users.remove(keyOf(user)) != null;
    if (hasChanged) {
      PropertyFiles.write(file(unit), users);
    }
  }

  private static String keyOf(PasswordQuery user) {
    return user.user() + "@" + user.host();
  }

  private static Map<String, String> read(PasswordHolder unit) {
    return Files.exists(file(unit)) ? PropertyFiles.read(file(unit)) : Map.of();
  }

  private static Path file(PasswordHolder unit) {
    return unit.instance().layout().data().resolve("standby-users.properties");
  }
}
