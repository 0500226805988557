package io.upm.plugin.redis.assumption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.Password;
import io.upm.spi.instance.ProcessSpec;
import io.upm.testkit.engine.EngineBox;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One of several servers in a container.
 *
 * @param port its port, which is also its password if it requires one
 * @param directory its data directory
 */
record AskedRedis(EngineBox box, int port, Path directory) {
  static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration ANSWER = Duration.ofSeconds(20);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

  /** Starts the server, and returns once it answers. It may still be loading its data. */
  void start(String... settings) {
    var command =
        new ArrayList<>(
            List.of(
                "redis-server",
                "--port",
                String.valueOf(port),
                "--dir",
                directory.toString(),
                "--protected-mode",
                "no",
                "--save",
                ""));
    command.addAll(List.of(settings));
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    box.start(new ProcessSpec(command, Map.of(), directory));
    await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInterval(BETWEEN_LOOKS)
        .untilAsserted(() -> assertThat(answers()).as(box::log).isTrue());
  }

  private boolean answers() {
    try (RedisSession session = session(ANSWER)) {
      return !session.info().get("run_id").isEmpty();
    } catch (RedisFailure e) {
      return false;
    }
  }

  /** Shuts the server down without saving, so unpersisted data are lost. */
  void stop() {
    try (RedisSession session = session(ANSWER)) {
      session.call("SHUTDOWN", "NOSAVE");
    } catch (RedisFailure e) {
      // The server exits without a reply.
    }
    await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInterval(BETWEEN_LOOKS)
        .until(() -> !answers());
  }

  RedisSession session(Duration limit) throws RedisFailure {
    Password password = Password.of(String.valueOf(port));
    return RedisSession.open(new RedisLogin(box.address(), port, "default", password), limit);
  }

  String call(String... words) throws RedisFailure {
    try (RedisSession session = session(ANSWER)) {
      return session.call(words);
    }
  }

  RedisInfo info() throws RedisFailure {
    return RedisInfo.parse(call("INFO"));
  }
}
