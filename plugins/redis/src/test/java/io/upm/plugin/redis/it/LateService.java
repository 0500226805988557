package io.upm.plugin.redis.it;

import java.time.Duration;
import java.time.Instant;

/** Routes writers like a read-write Service whose updates take a while to arrive. */
final class LateService {
  private final RedisLoop loop;
  private volatile Route route;

  private record Route(RedisUnit previous, RedisUnit next, Instant changesAt) {}

  LateService(RedisLoop loop) {
    this.loop = loop;
    this.route = new Route(loop.source(), loop.source(), Instant.MIN);
  }

  RedisUnit target() {
    Route current = route;
    return Instant.now().isBefore(current.changesAt) ? current.previous : current.next;
  }

  /** Runs the loop until another source is recorded, and routes to it after the delay. */
  void awaitNewSource(Duration delay) {
    RedisUnit previous = route.next;
    loop.until(_ -> !loop.source().equals(previous));
    route = new Route(previous, loop.source(), Instant.now().plus(delay));
  }

  /** Starts a switchover, and returns when its target is recorded as the source. */
  void startSwitchover(Duration delay) {
    loop.relieve(loop.source().endpoint().name());
    awaitNewSource(delay);
  }
}
