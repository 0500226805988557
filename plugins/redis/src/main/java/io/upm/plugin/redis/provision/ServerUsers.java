package io.upm.plugin.redis.provision;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.engine.UsersFile;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.instance.Instance;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Applies declared users to the local server, its Sentinel and its ACL file. This works on replicas
 * as well as on a source.
 */
final class ServerUsers {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final ActionContext context;
  private final Instance instance;

  ServerUsers(ActionContext context) {
    this.context = context;
    this.instance = context.instance();
  }

  ActionResult apply(ApplyAclUser.Wanted wanted, Password password) {
    String user = wanted.name();
    String present = UsersFile.digest(password);
    try (RedisSession session = open(RedisEngine.port(instance))) {
      Optional<String> before = line(session, user);
      Set<String> digests = new LinkedHashSet<>(List.of(present));
      if (!wanted.discardsFormer()) {
        before.ifPresent(line -> digests.addAll(UsersFile.digests(line)));
      }
      // ACL SETUSER is atomic, and doesn't disturb connections that are logged in.
      set(session, user, digests, wanted.rules());
      String after = line(session, user).orElseThrow(() -> gone(user));
      UsersFile.of(instance).put(user, after);
      if (RedisEngine.hasSentinels(instance.mode())) {
        atSentinel(sentinel -> set(sentinel, user, digests, UsersFile.atSentinel()));
      }
      Map<String, String> values = new HashMap<>();
      values.put("rules", UsersFile.rules(after));
      if (digests.size() > 1) {
        values.put(ProvisionDescriptor.FORMER_KEPT, "true");
      }
      String what =
          before.isEmpty()
              ? "was created"
              : before.get().equals(after) ? "is unchanged" : "was updated";
      return new ActionResult("user %s %s".formatted(user, what), values);
    } catch (RedisFailure e) {
      throw failure(e);
    }
  }

  ActionResult drop(String user) {
    try (RedisSession session = open(RedisEngine.port(instance))) {
      session.call("ACL", "DELUSER", user);
      UsersFile.of(instance).remove(user);
      if (RedisEngine.hasSentinels(instance.mode())) {
        atSentinel(sentinel -> sentinel.call("ACL", "DELUSER", user));
      }
      return new ActionResult("there is no user " + user, Map.of());
    } catch (RedisFailure e) {
      throw failure(e);
    }
  }

  private static void set(
      RedisSession session, String user, Set<String> digests, List<String> rules)
      throws RedisFailure {
    var words = new ArrayList<>(List.of("ACL", "SETUSER", user, "reset", "on"));
    digests.forEach(digest -> words.add("#" + digest));
    words.addAll(rules);
    session.call(words.toArray(String[]::new));
  }

  /** The user's line, as Redis would write it to the ACL file. */
  private static Optional<String> line(RedisSession session, String user) throws RedisFailure {
    return session.all(List.of(List.of("ACL", "LIST"))).getFirst().stream()
        .map(line -> new String(line, StandardCharsets.UTF_8))
        .filter(line -> line.startsWith("user %s ".formatted(user)))
        .findFirst();
  }

  private interface Change {
    void at(RedisSession session) throws RedisFailure;
  }

  /**
   * A Sentinel that is starting may already have read its ACL file, so the action fails and is
   * retried until it is up.
   */
  private void atSentinel(Change change) throws RedisFailure {
    try (RedisSession session = open(RedisEngine.sentinelPort(instance))) {
      change.at(session);
    }
  }

  private RedisSession open(int port) throws RedisFailure {
    return RedisSession.open(
        RedisLogin.administrator(instance, context.accounts()).at(port), LIMIT);
  }

  private static PluginException gone(String user) {
    return PluginException.retryable("user %s was removed concurrently".formatted(user), null);
  }

  private static PluginException failure(RedisFailure e) {
    return e.kind() == RedisFailure.Kind.REFUSED && !e.passes()
        ? PluginException.user("the server rejected the change: " + e.sentence())
        : e.unanswered("server");
  }
}
