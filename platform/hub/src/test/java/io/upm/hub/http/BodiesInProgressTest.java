package io.upm.hub.http;

import static io.upm.hub.http.BodiesInProgress.MAX_BYTES_PER_CLIENT;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.hub.api.TooManyRequests;
import java.util.List;
import org.junit.jupiter.api.Test;

class BodiesInProgressTest {
  private final BodiesInProgress bodies = new BodiesInProgress();

  @Test
  void aClientWaitsOnlyForItsOwnRequests() {
    BodiesInProgress.Reservation first = bodies.reserve("ann", MAX_BYTES_PER_CLIENT);

    assertThatThrownBy(() -> bodies.reserve("ann", 100)).isInstanceOf(TooManyRequests.class);
    bodies.reserve("ann", 0).close();
    bodies.reserve("bob", MAX_BYTES_PER_CLIENT).close();
    first.close();
    bodies.reserve("ann", MAX_BYTES_PER_CLIENT).close();
  }

  @Test
  void aBusyHubStillAcceptsSmallBodies() {
    List.of("a", "b", "c", "d").forEach(client -> bodies.reserve(client, MAX_BYTES_PER_CLIENT));

    assertThatThrownBy(() -> bodies.reserve("e", 100_000)).hasMessageContaining("busy");
    bodies.reserve("e", 1000).close();
  }
}
