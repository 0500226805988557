package io.upm.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Backup;
import io.upm.api.GrpcCallStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TestRestoreLimiterTest {
  private final Map<String, Backup> backups = new TreeMap<>();
  private final TestRestoreLimiter turns =
      new TestRestoreLimiter(
          backup -> backups.values().stream(),
          namespace -> name -> Optional.ofNullable(backups.get(name)));

  @Test
  void oneAtATimeThoughNothingWasWrittenYet() {
    RestoreTestWorld first = world("first");
    RestoreTestWorld second = world("second");

    assertThat(turns.tryAcquire(first.backup)).isEmpty();
    assertThat(turns.tryAcquire(second.backup)).contains("first");
    assertThat(turns.tryAcquire(first.backup)).isEmpty();

    first.reconcile();
    assertThat(turns.tryAcquire(second.backup)).contains("first");
    backups.remove("first");
    assertThat(turns.tryAcquire(second.backup)).isEmpty();
  }

  @Test
  void anotherProcessGoesByWhatIsWritten() {
    RestoreTestWorld first = world("first");
    first.reconcile();
    RestoreTestWorld second = world("second");

    assertThat(turns.tryAcquire(second.backup)).contains("first");
    first.reconcile();
    first.reconcile();
    first.restore(GrpcCallStatus.Phase.FAILED);
    for (int look = 0; look < 3; look++) {
      first.reconcile();
      first.collect();
    }
    assertThat(DecideTestRestore.needsWork(first.backup)).isFalse();
    assertThat(turns.tryAcquire(second.backup)).isEmpty();
    assertThat(List.copyOf(backups.keySet())).containsExactly("first", "second");
  }

  private RestoreTestWorld world(String name) {
    var world = new RestoreTestWorld("verify: {}");
    world.backup.getMetadata().setName(name);
    backups.put(name, world.backup);
    return world;
  }
}
