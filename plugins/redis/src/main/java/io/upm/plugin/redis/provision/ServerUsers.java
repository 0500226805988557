package io.upm.plugin.redis.provision;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.account.AclFile;
import io.upm.plugin.redis.account.HelloChannel;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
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
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ActionContext context;
  private final Instance instance;

  ServerUsers(ActionContext context) {
    this.context = context;
    this.instance = context.instance();
  }

  ActionResult apply(ApplyAclUser.Parameters parameters, Password password) {
    String user = parameters.name();
    String currentDigest = AclFile.digest(password);
    synchronized (AclFile.class) {
      try (RedisSession session = open(RedisEngine.port(instance))) {
        Optional<String> before = line(session, user);
        Set<String> digests = new LinkedHashSet<>(List.of(currentDigest));
        if (!parameters.discardsPrevious()) {
          before.ifPresent(line -> digests.addAll(AclFile.digests(line)));
        }
        // ACL SETUSER is atomic, and doesn't disturb connections that are logged in.
        setUser(session, user, digests, HelloChannel.deny(parameters.rules()));
        String after = line(session, user).orElseThrow(() -> removedConcurrently(user));
        AclFile.of(instance).put(user, after);
        if (RedisEngine.hasSentinels(instance.mode())) {
          atSentinel(sentinel -> setUser(sentinel, user, digests, AclFile.sentinelRules()));
        }
        Map<String, String> values = new HashMap<>();
        values.put("rules", AclFile.rules(after));
        if (digests.size() > 1) {
          values.put(ProvisionDescriptor.FORMER_KEPT, "true");
        }
        String outcome =
            before.isEmpty()
                ? "was created"
                : before.get().equals(after) ? "is unchanged" : "was updated";
        return new ActionResult(
            "user %s %s%s".formatted(user, outcome, parameters.warning()), values);
      } catch (RedisFailure e) {
        throw failure(e);
      }
    }
  }

  ActionResult drop(String user) {
    synchronized (AclFile.class) {
      try (RedisSession session = open(RedisEngine.port(instance))) {
        session.call("ACL", "DELUSER", user);
        AclFile.of(instance).remove(user);
        if (RedisEngine.hasSentinels(instance.mode())) {
          atSentinel(sentinel -> sentinel.call("ACL", "DELUSER", user));
        }
        return new ActionResult("there is no user " + user, Map.of());
      } catch (RedisFailure e) {
        throw failure(e);
      }
    }
  }

  private static void setUser(
      RedisSession session, String user, Set<String> digests, List<String> rules)
      throws RedisFailure {
    var words = new ArrayList<>(List.of("ACL", "SETUSER", user, "reset", "on"));
    digests.forEach(digest -> words.add("#" + digest));
    words.addAll(rules);
    session.call(words.toArray(String[]::new));
  }

  /** The user's line, as Redis would write it to the ACL file. */
  private static Optional<String> line(RedisSession session, String user) throws RedisFailure {
    return session.pipeline(List.of(List.of("ACL", "LIST"))).getFirst().stream()
        .map(line -> new String(line, StandardCharsets.UTF_8))
        .filter(line -> line.startsWith("user %s ".formatted(user)))
        .findFirst();
  }

  private interface Command {
    void run(RedisSession session) throws RedisFailure;
  }

  /**
   * A Sentinel that is starting may already have read its ACL file, so the action fails and is
   * retried until it is up.
   */
  private void atSentinel(Command change) throws RedisFailure {
    try (RedisSession session = open(RedisEngine.sentinelPort(instance))) {
      change.run(session);
    }
  }

  private RedisSession open(int port) throws RedisFailure {
    return RedisSession.open(
        RedisLogin.administrator(instance, context.accounts()).withPort(port), TIMEOUT);
  }

  private static PluginException removedConcurrently(String user) {
    return PluginException.retryable("user %s was removed concurrently".formatted(user), null);
  }

  private static PluginException failure(RedisFailure e) {
    return e.kind() == RedisFailure.Kind.REFUSED && !e.isTransient()
        ? PluginException.user("the server rejected the change: " + e.message())
        : e.toRetryable("server");
  }
}
