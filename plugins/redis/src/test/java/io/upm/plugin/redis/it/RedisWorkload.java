package io.upm.plugin.redis.it;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.Password;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Instance;
import io.upm.testkit.capability.ActivityWorkload;
import io.upm.testkit.capability.ImportWorkload;
import io.upm.testkit.engine.TestUnit;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Each record is a key, which the applications' user writes. */
final class RedisWorkload implements ActivityWorkload, ImportWorkload {
  private static final String PREFIX = "record:";

  @Override
  public void write(TestUnit unit, int number) throws RedisFailure {
    try (RedisSession session = open(unit, RedisEngine.APPLICATION)) {
      session.call("SET", PREFIX + number, "written");
    }
  }

  @Override
  public List<Integer> read(TestUnit unit) throws RedisFailure {
    try (RedisSession session = open(unit, RedisEngine.ADMIN)) {
      return session.list("KEYS", PREFIX + "*").stream()
          .map(key -> Integer.valueOf(key.toString().substring(PREFIX.length())))
          .toList();
    }
  }

  @Override
  public Session openSession(TestUnit unit, String literal) throws RedisFailure {
    RedisSession session = open(unit, RedisEngine.APPLICATION);
    // Only the slow log shows commands. It would also have the logins of the meantime.
    try (RedisSession admin = open(unit, RedisEngine.ADMIN)) {
      admin.call("CONFIG", "SET", "slowlog-log-slower-than", "0");
      session.call("SET", "key", literal);
      admin.call("CONFIG", "SET", "slowlog-log-slower-than", "-1");
    }
    return new Client(session.call("CLIENT", "ID"), session);
  }

  @Override
  public Map<String, ?> prepareImport(TestUnit source, TestUnit target) {
    return Map.of("user", source.instance().user(RedisEngine.ADMIN));
  }

  @Override
  public List<Object> describeSource(TestUnit source) throws RedisFailure {
    try (RedisSession session = open(source, RedisEngine.ADMIN)) {
      return List.of(
          session.pairs("CONFIG", "GET", "*"),
          session.list("ACL", "LIST"),
          session.info().get("role"),
          session.list("KEYS", "*").stream()
              .filter(key -> !key.toString().startsWith(PREFIX))
              .toList());
    }
  }

  private static RedisSession open(TestUnit unit, Account account) throws RedisFailure {
    Instance instance = unit.instance();
    return RedisSession.open(
        RedisLogin.local(instance, instance.user(account), Password.of(unit.password())),
        Duration.ofSeconds(20));
  }

  private record Client(String id, RedisSession session) implements Session {
    @Override
    public boolean isConnected() {
      try {
        return session.call("PING").equals("PONG");
      } catch (RedisFailure e) {
        return false;
      }
    }

    @Override
    public void close() {
      session.close();
    }
  }
}
