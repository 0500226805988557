package io.upm.plugin.redis.it;

import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.Password;
import io.upm.spi.capability.ImportParameters;
import io.upm.spi.instance.ProcessSpec;
import io.upm.testkit.engine.EngineBox;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A server that UPM doesn't manage, with data of every type. */
final class ForeignServer implements AutoCloseable {
  static final String PASSWORD = "source's \"ü\" secret";
  static final Map<String, String> SECRET = Map.of("password", PASSWORD, "scheme", "redis");
  static final String EXPIRY = "4102444800123";

  private static final String FILL =
      """
      for i = 1, 700 do
        redis.call('SET', 'string:' .. i, i, 'EX', 100000)
        redis.call('RPUSH', 'list', 'element' .. i)
        redis.call('SADD', 'set', 'member' .. i)
        redis.call('HSET', 'hash', 'field' .. i, i)
        redis.call('ZADD', 'zset', i / 10, 'member' .. i)
        redis.call('XADD', 'stream', '*', 'number', i)
      end
      redis.call('SET', 'long', string.rep('x', 200000))
      redis.call('SET', '\\255\\0\\r\\n', '\\0\\254')
      redis.call('SADD', 'small-set', 'a', string.rep('b', 1000))
      redis.call('HSET', 'small-hash', 'a', 1, 'b', 2)
      redis.call('PFADD', 'visitors', 'a', 'b')
      """;

  private final EngineBox box;

  /**
   * @param options further arguments of the server
   */
  ForeignServer(EngineBox box, String... options) throws RedisFailure {
    this.box = box;
    String program = RedisImages.edition(box.image()).id() + "-server";
    var command = new ArrayList<>(List.of(program, "--port", String.valueOf(box.port())));
    command.addAll(List.of("--requirepass", PASSWORD, "--dir", box.root().toString()));
    command.addAll(List.of("--repl-diskless-sync-delay", "0", "--rename-command", "FLUSHALL", ""));
    command.addAll(List.of(options));
    box.start(new ProcessSpec(command, Map.of(), box.root()));
    await().atMost(RedisUnit.PATIENCE).ignoreExceptions().until(() -> call("PING").equals("PONG"));
    try (RedisSession session = session()) {
      session.call("EVAL", FILL, "0");
      session.call("SET", "expiring", "1", "PXAT", EXPIRY);
      session.call("XGROUP", "CREATE", "stream", "workers", "0");
      session.call(
          "XREADGROUP", "GROUP", "workers", "ann", "COUNT", "150", "STREAMS", "stream", ">");
      session.call("FUNCTION", "LOAD", library("shop"));
      session.call("SELECT", "5");
      session.call("SET", "elsewhere", "5");
    }
  }

  static EngineBox box(String image) {
    return new EngineBox(image, RedisImages.edition(image).id() + "-server", 256, 0);
  }

  static String library(String name) {
    return "#!lua name=%1$s\nredis.register_function('%1$s', function() return 7 end)"
        .formatted(name);
  }

  ImportParameters parameters(String id, String user) {
    return parameters(id, user, box.port(), null);
  }

  ImportParameters parameters(String id, String user, int port, @Nullable String tls) {
    return new ImportParameters(
        id, box.address(), port, user, null, null, tls, 30, null, null, null);
  }

  Path snapshot() {
    call("SAVE");
    return box.root().resolve("dump.rdb");
  }

  RedisSession session() throws RedisFailure {
    return RedisSession.open(
        new RedisLogin(box.address(), box.port(), "default", Password.of(PASSWORD)),
        Duration.ofSeconds(20));
  }

  String call(String... words) {
    try (RedisSession session = session()) {
      return session.call(words);
    } catch (RedisFailure e) {
      throw new IllegalStateException(words[0] + ": " + e.message(), e);
    }
  }

  @Override
  public void close() {
    box.close();
  }
}
