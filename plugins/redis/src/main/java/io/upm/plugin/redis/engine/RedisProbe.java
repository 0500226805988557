package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.Info;
import io.upm.plugin.redis.client.RedisFailure;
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
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private static final Duration GLANCE = Duration.ofMillis(200);

  private static final String PING = "repl-ping-replica-period";

  private final RedisKeptSession session;
  private final Persistence persistence;
  private final SourceSilence silence = new SourceSilence(System::nanoTime);

  RedisProbe(Accounts accounts, Persistence persistence) {
    this.session = new RedisKeptSession(accounts);
    this.persistence = persistence;
  }

  Health run(Instance instance) {
    try {
      boolean single = instance.mode().equals(RedisEngine.STANDALONE);
      Info info = session.info(instance, LIMIT);
      Health health = RedisHealthFacts.of(info, !single);
      Health kept = info.is("loading", "0") ? keep(instance, info, health) : health;
      if (instance.mode().equals(RedisEngine.REPLICATION_MODE) && misses(instance, info)) {
        kept = kept.withFact(RedisHealthFacts.SOURCE_HEARD, "no");
      }
      RedisDataLayout layout = RedisDataLayout.of(instance);
      String until = info.isPlaced() ? "" : readUntil(layout);
      return (until.isEmpty() ? kept : kept.withFact(RedisHealthFacts.DATA_UNTIL, until))
          .withFact(RedisHealthFacts.VOLUME, volume(layout));
    } catch (RedisFailure e) {
      return unanswered(e);
    }
  }

  private static String readUntil(RedisDataLayout layout) {
    try {
      return Instant.parse(Files.readString(layout.readUntil())).toString();
    } catch (IOException | DateTimeParseException e) {
      // An older plugin version did not record it, or the volume was full.
      return "";
    }
  }

  private static String volume(RedisDataLayout layout) {
    if (Files.exists(layout.newVolume())) {
      return "new";
    }
    return Files.exists(layout.outdated()) ? RedisHealthFacts.OLD : RedisHealthFacts.USED;
  }

  /**
   * Watches a replica until it misses a ping, receives one again, or the time is up. Clients can't
   * write until a failed source is detected, so the change is reported at once.
   */
  boolean awaitSilence(Instance instance, Duration limit) {
    boolean before = silence.isMissed();
    try {
      for (long left = limit.dividedBy(GLANCE); left > 0 && silence.isLinked(); left--) {
        Thread.sleep(GLANCE);
        if (left > 1 && misses(instance, session.info(instance, LIMIT, "replication")) != before) {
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

  private boolean misses(Instance instance, Info info) {
    return silence.note(
        info,
        () ->
            Duration.ofSeconds(
                Long.parseLong(ConfFile.in(instance.layout().config()).find(PING).orElse("10"))));
  }

  private Health keep(Instance instance, Info info, Health health) {
    try {
      persistence.keep(instance, info);
      AnnouncedAddress.keep(instance);
      return health;
    } catch (RedisFailure e) {
      return health.withFact("persistence", "not as configured: " + e.sentence());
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
  static Health unanswered(RedisFailure failure) {
    String reason = failure.sentence();
    return switch (failure.kind()) {
      case LOGIN, REFUSED ->
          new Health(true, true, "", reason, Map.of(RedisHealthFacts.PROBE, reason), Map.of());
      case SILENT -> Health.down(reason);
      case ABSENT ->
          new Health(false, false, "", reason, Map.of(RedisHealthFacts.LISTENING, "no"), Map.of());
    };
  }
}
