package io.upm.plugin.redis.assumption;

import io.upm.plugin.redis.RedisImages;
import io.upm.testkit.engine.EngineBox;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A container of one release series. Its servers have only the settings that a test gives them. */
final class RedisContainerFixture implements AutoCloseable {
  private static final int FIRST_PORT = 7001;

  private final EngineBox box;
  private int servers;
  private @Nullable AskedRedis shared;

  private RedisContainerFixture(String image) {
    this.box = new EngineBox(image, "redis-server", 512, 0);
  }

  /** Returns a fixture for each release series that has an image. */
  static Stream<RedisContainerFixture> all() {
    return RedisImages.all().stream().map(RedisContainerFixture::new);
  }

  EngineBox box() {
    return box;
  }

  /** Returns the server that is shared by tests that leave it unchanged. */
  AskedRedis shared() {
    AskedRedis server = shared;
    if (server == null) {
      server = start();
      shared = server;
    }
    return server;
  }

  /** Starts another server, with its own directory. */
  AskedRedis start(String... settings) {
    Path directory = box.root().resolve("DATA_MOUNT").resolve(String.valueOf(servers));
    var server = new AskedRedis(box, FIRST_PORT + servers, directory);
    servers++;
    server.start(settings);
    return server;
  }

  @Override
  public void close() {
    box.close();
  }

  @Override
  public String toString() {
    return box.image();
  }
}
