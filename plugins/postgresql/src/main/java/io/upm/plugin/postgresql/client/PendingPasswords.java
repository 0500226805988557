package io.upm.plugin.postgresql.client;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.Password;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The passwords that a unit was last asked to change to. They are saved in its run directory for
 * actions, because the agent gives actions only the passwords in effect.
 */
public final class PendingPasswords {
  private PendingPasswords() {}

  /**
   * Saves the passwords of the superuser and the replication user. They must have no line breaks.
   */
  public static void write(Instance instance, Accounts pending) {
    List<String> lines =
        Stream.of(PostgresEngine.ADMIN, PostgresEngine.REPLICATION)
            .map(instance::user)
            .flatMap(
                user -> pending.password(user).map(secret -> user + ":" + secret.reveal()).stream())
            .toList();
    FileWork.run(
        "the Secret's passwords can't be saved", () -> OwnerOnly.write(file(instance), lines));
  }

  /**
   * Returns the passwords by user, or none if no change was requested since the container started.
   */
  public static Map<String, Password> read(Instance instance) {
    Path file = file(instance);
    var passwords = new HashMap<String, Password>();
    if (Files.exists(file)) {
      for (String line :
          FileWork.get("the Secret's passwords can't be read", () -> Files.readAllLines(file))) {
        int colon = line.indexOf(':');
        passwords.put(line.substring(0, colon), Password.of(line.substring(colon + 1)));
      }
    }
    return passwords;
  }

  private static Path file(Instance instance) {
    return instance.layout().run().resolve("pending-passwords");
  }
}
