package io.upm.plugin.redis.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisInstances;
import io.upm.plugin.redis.RedisPlugin;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import io.upm.testkit.IdleAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InterruptedRestoreTest {
  @TempDir private Path root;
  private final EngineLifecycle lifecycle =
      new RedisPlugin().lifecycle(new IdleAgent(user -> Optional.empty()));
  private Instance instance;
  private RedisDataLayout layout;
  private Path volume;

  @BeforeEach
  void make() {
    instance = RedisInstances.anInstance().root(root).build();
    layout = RedisDataLayout.of(instance);
    volume = instance.layout().data();
  }

  /** Otherwise the unit would wait for its lost data or a backup, although the data are there. */
  @ParameterizedTest
  @ValueSource(strings = {".restore-1/redis", "restored"})
  void findsDataThatACrashKeptFromTakingTheirPlace(String made) throws IOException {
    assertThat(lifecycle.isInitialized(instance)).isFalse();
    snapshot(made, "new");
    snapshot("replaced-now/redis", "old");
    Files.writeString(volume.resolve("replacement"), made + "\nreplaced-now\n");

    assertThat(lifecycle.isInitialized(instance)).isTrue();

    assertThat(volume.resolve("redis/dump.rdb")).hasContent("new");
    assertThat(volume.resolve("replaced-now/redis/dump.rdb")).hasContent("old");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void finishesWhatAnOlderVersionLeftBetweenItsRenames(boolean byRestore) throws IOException {
    snapshot("restored", "new");
    snapshot("replaced-20261122T101500.123Z", "old");

    if (byRestore) {
      InterruptedRestore.cleanUp(layout);
    } else {
      assertThat(lifecycle.isInitialized(instance)).isTrue();
    }

    assertThat(volume.resolve("redis/dump.rdb")).hasContent("new");
    assertThat(volume.resolve("replaced-20261122T101500.123Z/dump.rdb")).hasContent("old");
  }

  @Test
  void keepsDataThatAnOlderVersionHadNotMovedYet() throws IOException {
    snapshot("restored", "new");
    snapshot("redis", "old");

    assertThat(lifecycle.isInitialized(instance)).isTrue();
    InterruptedRestore.cleanUp(layout);

    assertThat(volume.resolve("redis/dump.rdb")).hasContent("old");
    assertThat(volume.resolve("restored")).doesNotExist();
  }

  /**
   * A directory blocks writing the marker file, which is the last step before the data are moved.
   */
  @Test
  void anOlderVersionFindsNewDataFromBeforeThePresentOnesAreMoved() throws IOException {
    snapshot("redis", "old");
    DataExchange.Filler filler =
        (made, staging) -> {
          snapshot(made.toString(), "new");
          snapshot("replacement", "in the way");
          return new ActionResult("done", Map.of());
        };

    assertThatThrownBy(
            () -> layout.exchange().replace(DataExchange.REPLACED, 0, Instant::now, filler))
        .isInstanceOf(PluginException.class);

    assertThat(volume.resolve("restored/dump.rdb")).hasContent("new");
    assertThat(volume.resolve("redis/dump.rdb")).hasContent("old");
  }

  @Test
  void aRestoreThatEndsLeavesNothingForAnOlderVersion() throws IOException {
    snapshot("redis", "old");

    layout
        .exchange()
        .replace(
            DataExchange.REPLACED,
            0,
            () -> Instant.EPOCH,
            (made, staging) -> {
              snapshot(made.toString(), "new");
              return new ActionResult("done", Map.of());
            });

    assertThat(volume.resolve("redis/dump.rdb")).hasContent("new");
    assertThat(volume.toFile().list())
        .containsExactlyInAnyOrder("redis", "replaced-19700101T000000Z");
  }

  private void snapshot(String folder, String content) throws IOException {
    Files.writeString(Files.createDirectories(volume.resolve(folder)).resolve("dump.rdb"), content);
  }
}
