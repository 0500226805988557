package io.upm.plugin.redis.engine;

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
final class RedisLivePasswords implements LiveAccounts {
  private static final Duration LIMIT = Duration.ofSeconds(3);
  private static final Duration GLANCE = Duration.ofSeconds(1);

  private final Accounts present;

  RedisLivePasswords(Accounts present) {
    this.present = present;
  }

  /** An existing replication link stays up. The next connection uses the new credentials. */
  @Override
  public Optional<String> change(Instance instance, Accounts wanted, Accounts former) {
    var users = new Users(instance, wanted);
    RedisLogin.required(instance.user(RedisEngine.ADMIN), wanted);
    try (RedisSession session = open(instance, wanted, RedisEngine.port(instance))) {
      add(session, users.rules(false));
      RedisLogin replica = users.replicaLogin();
      session.call("CONFIG", "SET", "masteruser", replica.user());
      session.call("CONFIG", "SET", "masterauth", replica.password().reveal());
      // Otherwise ACL LOAD would restore the passwords from the start.
      users.write();
      return RedisEngine.hasSentinels(instance.mode())
          ? changeBeside(instance, wanted)
          : Optional.empty();
    } catch (RedisFailure e) {
      throw e.unanswered("server");
    }
  }

  /** Includes the permissions, because a new user would have none. */
  private static void add(RedisSession session, Map<String, List<String>> rules)
      throws RedisFailure {
    for (var rule : rules.entrySet()) {
      // A user that is to be disabled can still log in until the next start, as with a previous
      // password.
      if (!rule.getValue().equals(Users.OFF)) {
        var command = new ArrayList<>(List.of("ACL", "SETUSER", rule.getKey()));
        command.addAll(rule.getValue());
        session.call(command.toArray(String[]::new));
      }
    }
  }

  /** Returns the password rotation for a standalone Sentinel. */
  LiveAccounts ofSentinel() {
    return new LiveAccounts() {
      @Override
      public Optional<String> change(Instance instance, Accounts wanted, Accounts former) {
        try {
          return changeAtSentinel(instance, wanted);
        } catch (RedisFailure e) {
          throw e.unanswered("server");
        }
      }

      @Override
      public Optional<String> settle(Instance instance, Accounts former) {
        try {
          forgetAt(instance, former, RedisEngine.sentinelPort(instance));
          return Optional.empty();
        } catch (RedisFailure e) {
          throw e.unanswered("server");
        }
      }
    };
  }

  /**
   * A Sentinel logs in to all servers and other Sentinels as the administrator, and reconnects when
   * its password changes. A source that doesn't accept the new password yet would seem down.
   */
  private Optional<String> changeAtSentinel(Instance instance, Accounts wanted)
      throws RedisFailure {
    RedisLogin login = RedisLogin.administrator(instance, wanted);
    try (RedisSession session = open(instance, wanted, RedisEngine.sentinelPort(instance))) {
      add(session, new Users(instance, wanted).rules(true));
      var masters = session.records("SENTINEL", "MASTERS");
      for (var master : masters) {
        Optional<String> late = refusing(session, master, login);
        if (late.isPresent()) {
          return late.map(
              "%s accepts the new password, which the Sentinel logs in with"::formatted);
        }
      }
      session.call("SENTINEL", "CONFIG", "SET", "sentinel-pass", login.password().reveal());
      for (var master : masters) {
        String name = master.getOrDefault("name", "");
        session.call("SENTINEL", "SET", name, "auth-pass", login.password().reveal());
      }
    }
    return Optional.empty();
  }

  private Optional<String> changeBeside(Instance instance, Accounts wanted) throws RedisFailure {
    try {
      return changeAtSentinel(instance, wanted);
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
  private static Optional<String> refusing(
      RedisSession session, Map<String, String> master, RedisLogin login) throws RedisFailure {
    var all = new ArrayList<>(List.of(master));
    for (String kind : List.of("REPLICAS", "SENTINELS")) {
      all.addAll(session.records("SENTINEL", kind, master.getOrDefault("name", "")));
    }
    for (var one : all) {
      String host = one.getOrDefault("ip", "");
      int port = Integer.parseInt(one.getOrDefault("port", "0"));
      try {
        RedisSession.open(new RedisLogin(host, port, login.user(), login.password()), GLANCE)
            .close();
      } catch (RedisFailure e) {
        if (e.kind() == RedisFailure.Kind.LOGIN) {
          return Optional.of("%s port %d".formatted(host, port));
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts former) {
    try {
      forgetAt(instance, former, RedisEngine.port(instance));
      if (RedisEngine.hasSentinels(instance.mode())) {
        forgetAt(instance, former, RedisEngine.sentinelPort(instance));
      }
      return Optional.empty();
    } catch (RedisFailure e) {
      throw e.unanswered("server");
    }
  }

  private void forgetAt(Instance instance, Accounts former, int port) throws RedisFailure {
    Map<String, Password> now = new Users(instance, present).passwords();
    try (RedisSession session = open(instance, present, port)) {
      for (var old : new Users(instance, former).passwords().entrySet()) {
        if (Optional.ofNullable(now.get(old.getKey())).filter(old.getValue()::equals).isEmpty()) {
          forget(session, old.getKey(), old.getValue());
        }
      }
    }
  }

  private static void forget(RedisSession session, String user, Password old) throws RedisFailure {
    try {
      session.call("ACL", "SETUSER", user, "!" + UsersFile.digest(old));
    } catch (RedisFailure e) {
      // The user no longer has this password, as after a restart.
      if (e.kind() != RedisFailure.Kind.REFUSED) {
        throw e;
      }
    }
  }

  /** Logs in with the current password or, if the server has restarted, with the new one. */
  private RedisSession open(Instance instance, Accounts wanted, int port) throws RedisFailure {
    try {
      return RedisSession.open(RedisLogin.administrator(instance, present).at(port), LIMIT);
    } catch (RedisFailure e) {
      if (e.kind() != RedisFailure.Kind.LOGIN) {
        throw e;
      }
      return RedisSession.open(RedisLogin.administrator(instance, wanted).at(port), LIMIT);
    }
  }
}
