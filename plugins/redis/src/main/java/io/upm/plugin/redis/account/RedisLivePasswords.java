package io.upm.plugin.redis.account;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.Password;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Rotates the passwords of a running server. A user can have several passwords, and users are not
 * replicated, so no server has to wait for another.
 */
public final class RedisLivePasswords implements LiveAccounts {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration LOGIN_CHECK_TIMEOUT = Duration.ofSeconds(1);

  private final Accounts current;

  public RedisLivePasswords(Accounts current) {
    this.current = current;
  }

  /** An existing replication link stays up. The next connection uses the new credentials. */
  @Override
  public Optional<String> change(Instance instance, Accounts desired, Accounts previous) {
    var users = new ManagedUsers(instance, desired);
    RedisLogin.requirePassword(instance.user(RedisEngine.ADMIN), desired);
    synchronized (AclFile.class) {
      try (RedisSession session = open(instance, desired, RedisEngine.port(instance))) {
        applyUsers(session, users.rules(false));
        RedisLogin replica = users.replicaLogin();
        session.call("CONFIG", "SET", "masteruser", replica.user());
        session.call("CONFIG", "SET", "masterauth", replica.password().reveal());
        // Otherwise ACL LOAD would restore the passwords from the start.
        users.write();
        return RedisEngine.hasSentinels(instance.mode())
            ? changeAtLocalSentinel(instance, desired)
            : Optional.empty();
      } catch (RedisFailure e) {
        throw e.toRetryable("server");
      }
    }
  }

  /** Includes the permissions, because a new user would have none. */
  private static void applyUsers(RedisSession session, Map<String, List<String>> rules)
      throws RedisFailure {
    for (var rule : rules.entrySet()) {
      // A user that is to be disabled can still log in until the next start, as with a previous
      // password.
      if (!rule.getValue().equals(ManagedUsers.OFF)) {
        var command = new ArrayList<>(List.of("ACL", "SETUSER", rule.getKey(), "clearselectors"));
        command.addAll(rule.getValue());
        session.call(command.toArray(String[]::new));
      }
    }
  }

  /** Returns the password rotation for a standalone Sentinel. */
  public LiveAccounts ofSentinel() {
    return new LiveAccounts() {
      @Override
      public Optional<String> change(Instance instance, Accounts desired, Accounts previous) {
        try {
          return changeAtSentinel(instance, desired);
        } catch (RedisFailure e) {
          throw e.toRetryable("server");
        }
      }

      @Override
      public Optional<String> settle(Instance instance, Accounts previous) {
        try {
          removePreviousPasswords(instance, previous, RedisEngine.sentinelPort(instance));
          return Optional.empty();
        } catch (RedisFailure e) {
          throw e.toRetryable("server");
        }
      }
    };
  }

  /**
   * A Sentinel logs in to all servers and other Sentinels, and reconnects when its password
   * changes. A source that doesn't accept the new password yet would seem down.
   */
  private Optional<String> changeAtSentinel(Instance instance, Accounts desired)
      throws RedisFailure {
    RedisLogin administrator = RedisLogin.administrator(instance, desired);
    try (RedisSession session = open(instance, desired, RedisEngine.sentinelPort(instance))) {
      applyUsers(session, new ManagedUsers(instance, desired).rules(true));
      RedisLogin login =
          SentinelAccount.isUsedBy(session)
              ? SentinelAccount.insteadOf(administrator)
              : administrator;
      var masters = session.records("SENTINEL", "MASTERS");
      for (var master : masters) {
        Optional<String> rejecting =
            findRejectingPeer(session, master, login.verifyingTlsPeers(instance));
        if (rejecting.isPresent()) {
          return rejecting.map(
              "%s accepts the new password, which the Sentinel logs in with"::formatted);
        }
      }
      SentinelAccount.setPeerLogin(session, login.user(), login.password());
      for (var master : masters) {
        String name = master.getOrDefault("name", "");
        session.call(
            "SENTINEL",
            "SET",
            name,
            "auth-user",
            login.user(),
            "auth-pass",
            login.password().reveal());
      }
    }
    return Optional.empty();
  }

  private Optional<String> changeAtLocalSentinel(Instance instance, Accounts desired)
      throws RedisFailure {
    try {
      return changeAtSentinel(instance, desired);
    } catch (RedisFailure e) {
      // A Sentinel that starts later gets the new passwords.
      if (e.kind() != RedisFailure.Kind.ABSENT) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /**
   * Finds a server or Sentinel that this Sentinel connects to and that rejects the login.
   * Unreachable ones are ignored.
   */
  private static Optional<String> findRejectingPeer(
      RedisSession session, Map<String, String> master, RedisLogin login) throws RedisFailure {
    var all = new ArrayList<>(List.of(master));
    for (String kind : List.of("REPLICAS", "SENTINELS")) {
      all.addAll(session.records("SENTINEL", kind, master.getOrDefault("name", "")));
    }
    for (var peer : all) {
      String host = peer.getOrDefault("ip", "");
      int port = Integer.parseInt(peer.getOrDefault("port", "0"));
      try {
        RedisSession.open(login.at(host, port), LOGIN_CHECK_TIMEOUT).close();
      } catch (RedisFailure e) {
        if (e.kind() == RedisFailure.Kind.LOGIN) {
          return Optional.of("%s port %d".formatted(host, port));
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts previous) {
    try {
      removePreviousPasswords(instance, previous, RedisEngine.port(instance));
      if (RedisEngine.hasSentinels(instance.mode())) {
        removePreviousPasswords(instance, previous, RedisEngine.sentinelPort(instance));
      }
      return Optional.empty();
    } catch (RedisFailure e) {
      throw e.toRetryable("server");
    }
  }

  private void removePreviousPasswords(Instance instance, Accounts previous, int port)
      throws RedisFailure {
    Map<String, Password> currentPasswords = new ManagedUsers(instance, current).passwords();
    synchronized (AclFile.class) {
      try (RedisSession session = open(instance, current, port)) {
        for (var old : new ManagedUsers(instance, previous).passwords().entrySet()) {
          if (Optional.ofNullable(currentPasswords.get(old.getKey()))
              .filter(old.getValue()::equals)
              .isEmpty()) {
            removePassword(session, old.getKey(), old.getValue());
          }
        }
      }
    }
  }

  private static void removePassword(RedisSession session, String user, Password old)
      throws RedisFailure {
    try {
      session.call("ACL", "SETUSER", user, "!" + AclFile.digest(old));
    } catch (RedisFailure e) {
      // The user no longer has this password, as after a restart.
      if (e.kind() != RedisFailure.Kind.REFUSED) {
        throw e;
      }
    }
  }

  /** Logs in with the current password or, if the server has restarted, with the new one. */
  private RedisSession open(Instance instance, Accounts desired, int port) throws RedisFailure {
    try {
      return RedisSession.open(RedisLogin.administrator(instance, current).withPort(port), TIMEOUT);
    } catch (RedisFailure e) {
      if (e.kind() != RedisFailure.Kind.LOGIN) {
        throw e;
      }
      return RedisSession.open(RedisLogin.administrator(instance, desired).withPort(port), TIMEOUT);
    }
  }
}
