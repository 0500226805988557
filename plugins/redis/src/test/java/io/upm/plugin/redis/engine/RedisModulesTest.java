package io.upm.plugin.redis.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisInstances;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedisModulesTest {
  @TempDir Path root;
  @TempDir Path folder;

  private Instance with(String modules) throws IOException {
    Map<String, String> settings = modules.isEmpty() ? Map.of() : Map.of("REDIS_MODULES", modules);
    Instance instance = RedisInstances.anInstance().root(root).settings(settings).build();
    Files.createDirectories(RedisDataLayout.of(instance).server());
    return instance;
  }

  /**
   * An existing set keeps running without modules, as its servers couldn't read module data from
   * others.
   */
  @Test
  void loadsThoseOfTheImageWhereTheyAreWanted() throws IOException {
    Files.writeString(folder.resolve("rejson.so"), "x");
    Files.writeString(folder.resolve("redisearch.so"), "x");
    Files.writeString(folder.resolve("redistimeseries.so"), "");
    Files.writeString(folder.resolve("LICENSE"), "x");
    for (String name : List.of("rejson.so", "redisearch.so", "redistimeseries.so")) {
      Files.setPosixFilePermissions(
          folder.resolve(name), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    var modules = new RedisModules(folder);

    assertThat(modules.lines(with(""))).isEmpty();
    assertThat(modules.lines(with("image")))
        .containsExactly(
            "loadmodule " + folder.resolve("redisearch.so"),
            "loadmodule " + folder.resolve("rejson.so"));
    assertThatThrownBy(() -> modules.lines(with("")))
        .as("a replica would leave out what it doesn't understand")
        .hasMessageContaining("set it to \"image\" again");
    assertThat(modules.lines(with("none"))).isEmpty();
    assertThat(modules.lines(with(""))).isEmpty();
  }

  @Test
  void saysThatTheImageHasNone() {
    assertThatThrownBy(() -> new RedisModules(folder).lines(with("image")))
        .hasMessageContaining("spec.env.REDIS_MODULES: the image has no modules");
  }
}
