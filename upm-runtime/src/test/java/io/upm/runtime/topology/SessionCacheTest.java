package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Endpoint;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class SessionCacheTest {
  private static final Endpoint A = new Endpoint("a", "a.db", 1);
  private static final Endpoint B = new Endpoint("b", "b.db", 1);

  private final SessionCache shelf = new SessionCache();

  private record Line(CompletableFuture<Boolean> closed) implements AutoCloseable {
    Line() {
      this(new CompletableFuture<>());
    }

    @Override
    public void close() {
      closed.complete(true);
    }
  }

  @Test
  void givesASessionToOneWhoAsksForThatAddress() {
    var line = new Line();
    assertThat(shelf.put(A, line)).isTrue();
    assertThat(shelf.put(A, new Line())).isFalse();

    assertThat(shelf.take(new Endpoint("a", "moved.db", 1), Line.class)).isEmpty();
    assertThat(shelf.take(A, SessionCache.class)).isEmpty();
    assertThat(shelf.take(A, Line.class)).containsSame(line);
    assertThat(shelf.take(A, Line.class)).isEmpty();
    assertThat(line.closed()).isNotDone();
  }

  @Test
  void closesAllWithoutWaitingForOneThatHangs() {
    var hanging = new CountDownLatch(1);
    var line = new Line();
    shelf.put(A, hanging::await);
    shelf.put(B, line);

    shelf.close();

    assertThat(line.closed()).succeedsWithin(Duration.ofMinutes(1));
    assertThat(shelf.take(B, Line.class)).isEmpty();
    assertThat(shelf.put(B, new Line())).isFalse();
    hanging.countDown();
  }
}
