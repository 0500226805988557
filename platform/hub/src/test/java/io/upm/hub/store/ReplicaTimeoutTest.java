package io.upm.hub.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.TestStore;
import io.upm.hub.api.ChangeFeed;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaTimeoutTest {
  private final HubReplicas observer = new HubReplicas();
  private final HubReplicas other = new HubReplicas();

  @Test
  void onlySilenceWhileTheStoreWorksMakesAReplicaDead(@TempDir Path folder) {
    try (HubDatabase database = TestStore.in(folder).open(new ChangeFeed())) {
      database.change(handle -> other.beat(handle, 0));
      assertThat(isRunningAt(database, 0)).isTrue();
      assertThat(isRunningAt(database, 14)).isTrue();

      database.change(handle -> other.beat(handle, 0));
      assertThat(isRunningAt(database, 20)).isTrue();

      observer.onStoreFailure();
      assertThat(isRunningAt(database, 100)).isTrue();
      assertThat(isRunningAt(database, 115)).isFalse();

      database.change(handle -> other.beat(handle, 0));
      assertThat(isRunningAt(database, 116)).isTrue();
    }
  }

  private boolean isRunningAt(HubDatabase database, int second) {
    long nanos = Duration.ofSeconds(second).toNanos();
    return database.write(handle -> {
      observer.observe(HubReplicas.readHeartbeats(handle), nanos);
      observer.beat(handle, nanos);
      return observer.isRunning(handle, other.self());
    });
  }
}
