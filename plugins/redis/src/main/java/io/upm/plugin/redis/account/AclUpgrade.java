package io.upm.plugin.redis.account;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Updates the users of processes that an older plugin has started, because an upgrade restarts
 * none, and a unit that was stopped starts with the plugin on its volume, whatever its age. It adds
 * the {@link SentinelAccount}, and revokes what lets an application steer Sentinels. Each probe
 * tries that until it has succeeded once.
 */
public final class AclUpgrade {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final Accounts accounts;
  private volatile boolean serverIsCurrent;
  private volatile boolean sentinelIsCurrent;

  public AclUpgrade(Accounts accounts) {
    this.accounts = accounts;
  }

  /** Records that the server starts with this plugin's ACL file. */
  public void onServerStart() {
    serverIsCurrent = true;
  }

  /** Records that the Sentinel starts with this plugin's ACL file. */
  public void onSentinelStart() {
    sentinelIsCurrent = true;
  }

  /** Updates a server and the Sentinel in its Pod, and adds {@link SentinelAccount#FACT}. */
  public Health onServerProbe(Instance instance, Health health) {
    if (!RedisEngine.hasSentinels(instance.mode())) {
      sentinelIsCurrent = true;
    }
    return upgrade(instance, health);
  }

  /** Like {@link #onServerProbe}, for a Sentinel that is its own Unit. */
  public Health onSentinelProbe(Instance instance, Health health) {
    serverIsCurrent = true;
    return upgrade(instance, health);
  }

  private Health upgrade(Instance instance, Health health) {
    if (!health.facts().containsKey(Health.RUNNING_VERSION)) {
      return health;
    }

    try {
      if (!serverIsCurrent) {
        synchronized (AclFile.class) {
          upgradeServer(instance);
        }
        serverIsCurrent = true;
      }
      if (!sentinelIsCurrent) {
        upgradeSentinel(instance);
        sentinelIsCurrent = true;
      }
    } catch (RedisFailure | IOException | PluginException e) {
      return health.withFact(SentinelAccount.FACT, "not created: " + e.getMessage());
    }
    return health.withFact(SentinelAccount.FACT, "true");
  }

  private void upgradeServer(Instance instance) throws RedisFailure, IOException {
    AclFile file = AclFile.of(instance);
    try (RedisSession session = open(instance, RedisEngine.port(instance))) {
      for (String line : listUsers(session)) {
        List<String> before = HelloChannel.arguments(line);
        List<String> after = HelloChannel.deny(before);
        if (!after.equals(before)) {
          setUser(session, AclFile.user(line), Stream.concat(Stream.of("reset"), after.stream()));
        }
      }
      addSentinelAccount(instance, session, SentinelAccount.ON_SERVER);
      // Otherwise ACL LOAD would undo the changes.
      file.lines().forEach(line -> file.put(AclFile.user(line), HelloChannel.denyInLine(line)));
      listUsers(session).stream()
          .filter(line -> AclFile.user(line).equals(SentinelAccount.USER))
          .forEach(line -> file.put(SentinelAccount.USER, line));
    }
  }

  private void upgradeSentinel(Instance instance) throws RedisFailure {
    try (RedisSession session = open(instance, RedisEngine.sentinelPort(instance))) {
      for (String line : listUsers(session)) {
        String user = AclFile.user(line);
        if (!session.call("ACL", "DRYRUN", user, "ACL", "SETUSER", user).equals("OK")) {
          setUser(session, user, Stream.of(ManagedUsers.NO_CLIENT_CONTROL.split(" ")));
        }
      }
      addSentinelAccount(instance, session, SentinelAccount.ON_SENTINEL);
    }
  }

  private void addSentinelAccount(Instance instance, RedisSession session, String permissions)
      throws RedisFailure {
    Password password =
        SentinelAccount.password(RedisLogin.administrator(instance, accounts).password());
    String rules = "on #%s %s".formatted(AclFile.digest(password), permissions);
    setUser(session, SentinelAccount.USER, Stream.of(rules.split(" ")));
  }

  private static List<String> listUsers(RedisSession session) throws RedisFailure {
    return session.list("ACL", "LIST").stream().map(String::valueOf).toList();
  }

  private static void setUser(RedisSession session, String user, Stream<String> rules)
      throws RedisFailure {
    session.call(Stream.concat(Stream.of("ACL", "SETUSER", user), rules).toArray(String[]::new));
  }

  private RedisSession open(Instance instance, int port) throws RedisFailure {
    return RedisSession.open(RedisLogin.administrator(instance, accounts).withPort(port), TIMEOUT);
  }
}
