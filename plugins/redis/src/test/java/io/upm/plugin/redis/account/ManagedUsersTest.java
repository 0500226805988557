package io.upm.plugin.redis.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.RedisInstances;
import io.upm.spi.Password;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManagedUsersTest {
  private static ManagedUsers of(Map<String, String> secret) {
    return new ManagedUsers(
        RedisInstances.anInstance().build(),
        user -> Optional.ofNullable(secret.get(user)).map(Password::of));
  }

  /** Redis creates a new user disabled and without permissions. */
  @Test
  void anAccountThatComesLaterIsLetInWithItsRights() {
    List<String> rule =
        of(Map.of("admin", "a", "replication", "r"))
            .rules(false)
            .getOrDefault("replication", List.of());

    assertThat(rule)
        .startsWith("on", "#" + AclFile.digest(Password.of("r")))
        .endsWith("-@all", "+psync", "+replconf", "+ping");
  }

  /** Clients log in to the Sentinel with the same credentials as to the server. */
  @Test
  void aSentinelKnowsWhoMayLogInAtItsServer(@TempDir Path root) throws IOException {
    Instance instance = RedisInstances.anInstance().root(root).build();
    var users = new ManagedUsers(instance, user -> Optional.of(Password.of(user)));
    AclFile.of(instance).put("shop", "user shop on sanitize-payload #12 #34 ~shop:* +@all");
    AclFile.of(instance).put("gone", "user gone off #56 ~* +@all");

    assertThat(users.ofSentinel())
        .contains("user shop on #12 #34 " + ManagedUsers.SENTINEL_DISCOVERY)
        .noneMatch(line -> line.startsWith("user gone "));

    AclFile.of(instance).remove("shop");
    assertThat(users.ofSentinel()).noneMatch(line -> line.startsWith("user shop "));
  }

  @Test
  void theNamelessHaveTheAdministratorsPasswordUntilThereIsOneForApplications() {
    assertThat(of(Map.of("admin", "a")).passwords()).containsEntry("default", Password.of("a"));
    assertThat(of(Map.of("admin", "a", "default", "d")).passwords())
        .containsEntry("default", Password.of("d"));
  }
}
