package io.upm.plugin.redis.account;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.Map;

/**
 * Notices that {@code ACL SETUSER} has changed the administrator's password. Open connections stay
 * logged in, so nothing else would show it before UPM has to reconnect.
 */
public record AdministratorLoginCheck(Instance instance, Accounts accounts) {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** Returns a warning keyed by its topic, or an empty map. */
  public Map<String, String> run() {
    RedisLogin login = RedisLogin.administrator(instance, accounts);
    try (RedisSession _ = RedisSession.open(login, TIMEOUT)) {
      return Map.of();
    } catch (RedisFailure e) {
      if (e.kind() != RedisFailure.Kind.LOGIN) {
        throw e.toRetryable("server");
      }
      return Map.of(
          "administrator",
          ("Redis refuses the Secret's password for user \"%s\", so backups, parameter changes and switchovers can fail."
                  + " Set the Secret's key \"%1$s\" to the password that ACL SETUSER has set")
              .formatted(login.user()));
    }
  }
}
