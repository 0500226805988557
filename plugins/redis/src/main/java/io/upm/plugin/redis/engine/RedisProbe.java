package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisKeptSession;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;

/** Probes the server's health over a persistent connection. */
final class RedisProbe implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private static final String PING_PERIOD = "repl-ping-replica-period";

  private final RedisKeptSession session;
  private final RedisPersistence persistence;
  private final MemoryWatch memory = new MemoryWatch();
  private final MissedPingDetector pings = new MissedPingDetector(System::nanoTime);

  RedisProbe(Accounts accounts, RedisPersistence persistence) {
    this.session = new RedisKeptSession(accounts);
    this.persistence = persistence;
  }

  Health run(Instance instance) {
    try {
      boolean standalone = instance.mode().equals(RedisEngine.STANDALONE);
      RedisInfo info = session.info(instance, TIMEOUT);
      Health health = RedisHealthFacts.of(info, !standalone);
      Health maintained =
          info.is("loading", "0")
              ? maintainFiles(instance, info, memory.addFacts(instance, info, health))
              : health;
      if (instance.mode().equals(RedisEngine.REPLICATION_MODE) && missesPing(instance, info)) {
        maintained = maintained.withFact(RedisHealthFacts.SOURCE_PINGS, "no");
      }
      RedisDataLayout layout = RedisDataLayout.of(instance);
      String until = info.hasRole() ? "" : readUntil(layout);
      return (until.isEmpty()
              ? maintained
              : maintained.withFact(RedisHealthFacts.DATA_UNTIL, until))
          .withFact(RedisHealthFacts.VOLUME, volume(layout));
    } catch (RedisFailure e) {
      return healthOnFailure(e);
    }
  }

  private static String readUntil(RedisDataLayout layout) {
    try {
      return Instant.parse(Files.readString(layout.readUntilMarker())).toString();
    } catch (IOException | DateTimeParseException e) {
      // An older plugin version did not record it, or the volume was full.
      return "";
    }
  }

  private static String volume(RedisDataLayout layout) {
    if (Files.exists(layout.newVolumeMarker())) {
      return "new";
    }
    return Files.exists(layout.outdatedMarker()) ? RedisHealthFacts.STALE : RedisHealthFacts.USED;
  }

  /**
   * Watches a replica until it misses a ping, receives one again, or the time is up. Clients can't
   * write until a failed source is detected, so the change is reported at once.
   */
  boolean awaitPingChange(Instance instance, Duration limit) {
    boolean before = pings.isMissed();
    try {
      for (long left = limit.dividedBy(POLL_INTERVAL); left > 0 && pings.isLinked(); left--) {
        Thread.sleep(POLL_INTERVAL);
        if (left > 1
            && missesPing(instance, session.info(instance, TIMEOUT, "replication")) != before) {
          return true;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RedisFailure e) {
      // The next probe reports the problem.
      return true;
    }
    return false;
  }

  private boolean missesPing(Instance instance, RedisInfo info) {
    return pings.update(
        info,
        () ->
            Duration.ofSeconds(
                Long.parseLong(
                    ConfFile.readFrom(instance.layout().config()).find(PING_PERIOD).orElse("10"))));
  }

  private Health maintainFiles(Instance instance, RedisInfo info, Health health) {
    try {
      persistence.maintain(instance, info);
      AnnouncedAddress.persist(instance);
      return health;
    } catch (RedisFailure e) {
      return health.withFact("persistence", "not as configured: " + e.message());
    } catch (IOException e) {
      return health.withFact(
          "persistence", "its files can't be read: " + e.getClass().getSimpleName());
    }
  }

  @Override
  public void close() {
    session.close();
  }

  /**
   * A server that rejects the probe still serves its clients, so it stays ready. A monitoring
   * failure must not take a database out of service.
   */
  static Health healthOnFailure(RedisFailure failure) {
    String reason = failure.message();
    return switch (failure.kind()) {
      case LOGIN, REFUSED ->
          new Health(true, true, "", reason, Map.of(RedisHealthFacts.PROBE, reason), Map.of());
      case SILENT -> Health.down(reason);
      case ABSENT ->
          new Health(false, false, "", reason, Map.of(RedisHealthFacts.LISTENING, "no"), Map.of());
    };
  }
}
