package io.upm.plugin.redis.account;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.config.ConfWord;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The ACL users that UPM manages. The ACL file contains only password hashes. */
public final class ManagedUsers {
  private static final String ALL_PERMISSIONS = "~* &* +@all";

  /** These are in {@code @connection}. A paused Sentinel would not vote for a failover. */
  static final String NO_CLIENT_CONTROL =
      "-client|kill -client|pause -client|unpause -client|unblock";

  /** The commands and channels that clients need to discover the source through a Sentinel. */
  static final String SENTINEL_DISCOVERY =
      "resetkeys &* -@all +@connection "
          + NO_CLIENT_CONTROL
          + " +command +role +subscribe +psubscribe"
          + " +unsubscribe +punsubscribe +sentinel|get-master-addr-by-name +sentinel|master"
          + " +sentinel|masters +sentinel|myid +sentinel|replicas +sentinel|sentinels"
          + " +sentinel|slaves";

  /**
   * The user of clients that send no user name. It needs no password unless the ACL file defines
   * it.
   */
  private static final String DEFAULT_USER = "default";

  /** The rule that disables a user. */
  static final List<String> OFF = List.of("off");

  private static final Map<Account, String> PERMISSIONS =
      Map.of(
          RedisEngine.ADMIN,
          ALL_PERMISSIONS,
          RedisEngine.APPLICATION,
          "~* &* +@all -@admin -@dangerous +info +role +keys +sort +sort_ro +flushdb",
          RedisEngine.REPLICATION,
          "resetkeys resetchannels -@all +psync +replconf +ping",
          RedisEngine.MONITOR,
          "resetkeys resetchannels -@all +ping +info +role +dbsize +slowlog|len +latency|latest"
              + " +latency|histogram");

  /**
   * The permissions on a Sentinel, which has other commands. The replication user has no access.
   */
  private static final Map<Account, String> SENTINEL_PERMISSIONS =
      Map.of(
          RedisEngine.ADMIN,
          ALL_PERMISSIONS,
          RedisEngine.APPLICATION,
          SENTINEL_DISCOVERY,
          RedisEngine.MONITOR,
          "resetkeys resetchannels -@all +ping +info +role +sentinel|master +sentinel|masters");

  private final Instance instance;
  private final Accounts accounts;

  public ManagedUsers(Instance instance, Accounts accounts) {
    this.instance = instance;
    this.accounts = accounts;
  }

  /**
   * Rewrites the ACL file and the replication credentials. Other saved users are kept.
   *
   * @throws PluginException of kind USER if the administrator has no password
   */
  public void write() {
    FileWork.run(AclFile.WRITE_FAILED, () -> write(RedisDataLayout.of(instance)));
  }

  private void write(RedisDataLayout layout) throws IOException {
    Map<String, String> managed = serverLines();
    var lines = new ArrayList<>(managed.values());
    lines.addAll(unmanagedLines(managed));
    OwnerOnly.write(layout.users(), lines);
    RedisLogin replica = replicaLogin();
    OwnerOnly.write(
        layout.login(),
        List.of(
            "masteruser " + ConfWord.of(replica.user()),
            "masterauth " + ConfWord.of(replica.password().reveal())));
  }

  /**
   * The lines of a Sentinel's ACL file. Clients log in there with the same credentials as on the
   * server.
   */
  public List<String> ofSentinel() throws IOException {
    Map<String, String> managed = sentinelLines();
    var lines = new ArrayList<>(managed.values());
    // Filter by the server's managed users, so that the replication user isn't copied as an
    // ordinary user.
    for (String line : unmanagedLines(serverLines())) {
      List<String> digests = AclFile.digests(line);
      if (line.split(" ")[2].equals("on") && !digests.isEmpty()) {
        lines.add(
            "user %s on #%s %s"
                .formatted(AclFile.user(line), String.join(" #", digests), SENTINEL_DISCOVERY));
      }
    }
    return lines;
  }

  /** The users that were declared or created manually. */
  private List<String> unmanagedLines(Map<String, String> managed) throws IOException {
    return AclFile.of(instance).lines().stream()
        .filter(line -> !managed.containsKey(AclFile.user(line)))
        .map(HelloChannel::denyInLine)
        .toList();
  }

  /**
   * The credentials that replicas use. They are valid on every server, because all share the
   * Secret.
   */
  RedisLogin replicaLogin() {
    String user = instance.user(RedisEngine.REPLICATION);
    return accounts
        .password(user)
        .map(password -> RedisLogin.local(instance, user, password))
        .orElseGet(() -> RedisLogin.administrator(instance, accounts));
  }

  /** The accounts that have a password, the administrator first. */
  List<Account> accountsWithPassword() {
    return RedisEngine.DESCRIPTOR.accounts().stream()
        .filter(account -> accounts.password(instance.user(account)).isPresent())
        .toList();
  }

  /** Each user's arguments for {@code ACL SETUSER}, on the server or on its Sentinel. */
  Map<String, List<String>> rules(boolean sentinel) {
    var rules = new LinkedHashMap<String, List<String>>();
    (sentinel ? sentinelLines() : serverLines())
        .forEach((user, line) -> rules.put(user, HelloChannel.arguments(line)));
    return rules;
  }

  /** The password of each managed user, including {@code default}. */
  Map<String, Password> passwords() {
    var passwords = new LinkedHashMap<String, Password>();
    accounts
        .password(instance.user(RedisEngine.ADMIN))
        .filter(administrator -> !hasApplication())
        .ifPresent(administrator -> passwords.put(DEFAULT_USER, administrator));
    for (Account account : accountsWithPassword()) {
      String user = instance.user(account);
      accounts.password(user).ifPresent(password -> passwords.put(user, password));
    }
    accounts
        .password(instance.user(RedisEngine.ADMIN))
        .map(SentinelAccount::password)
        .ifPresent(derived -> passwords.put(SentinelAccount.USER, derived));
    return passwords;
  }

  private boolean hasApplication() {
    return accounts.password(instance.user(RedisEngine.APPLICATION)).isPresent();
  }

  private Map<String, String> serverLines() {
    Map<String, String> lines = lines(PERMISSIONS, SentinelAccount.ON_SERVER);
    lines.replaceAll((_, line) -> HelloChannel.denyInLine(line));
    return lines;
  }

  private Map<String, String> sentinelLines() {
    return lines(SENTINEL_PERMISSIONS, SentinelAccount.ON_SENTINEL);
  }

  private Map<String, String> lines(Map<Account, String> permissions, String ofSentinelAccount) {
    Password administrator = RedisLogin.requirePassword(instance.user(RedisEngine.ADMIN), accounts);
    var lines = new LinkedHashMap<String, String>();
    lines.put(
        DEFAULT_USER,
        hasApplication() ? "user default off" : line(DEFAULT_USER, administrator, ALL_PERMISSIONS));
    lines.put(
        SentinelAccount.USER,
        line(SentinelAccount.USER, SentinelAccount.password(administrator), ofSentinelAccount));
    // Two accounts may share a user, and then the more privileged one wins.
    for (Account account : accountsWithPassword().reversed()) {
      String user = name(account);
      Optional<Password> password = accounts.password(user);
      if (permissions.containsKey(account)) {
        lines.put(user, line(user, password.orElseThrow(), permissions.getOrDefault(account, "")));
      }
    }
    return lines;
  }

  private String name(Account account) {
    String user = instance.user(account);
    if (!user.matches("[^\\s\\x00-\\x20]{1,128}")) {
      throw PluginException.user(
          "%s: \"%s\" is not allowed: a user name without spaces"
              .formatted(account.variable(), user));
    }
    return user;
  }

  private static String line(String user, Password password, String permissions) {
    return "user %s on #%s %s".formatted(user, AclFile.digest(password), permissions);
  }
}
