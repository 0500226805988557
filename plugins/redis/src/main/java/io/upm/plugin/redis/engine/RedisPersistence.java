package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Ensures that a server loads its latest data at each start, whether that is in an RDB snapshot or
 * in the AOF. The server is started with the newer one, and then switched to the configured one
 * with CONFIG SET. That is the only safe way in Redis (see "appendonly" in redis.conf).
 */
final class RedisPersistence {
  private static final String SETTING = "appendonly";
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The file that Redis appends to until its first AOF rewrite is complete. */
  private static final String TEMP_AOF = "temp-appendonly.aof.incr";

  /** The offset that a replica reports before it has ever had a source. */
  private static final int INITIAL_OFFSET = 1;

  private final Accounts accounts;
  private final InstantSource clock;
  private final DatabaseCountGuard databases;

  RedisPersistence(Accounts accounts, InstantSource clock, DatabaseCountGuard databases) {
    this.accounts = accounts;
    this.clock = clock;
    this.databases = databases;
  }

  /** The lines for the start file, which override the configuration. */
  List<String> lines(Instance instance) throws IOException {
    RedisDataLayout layout = RedisDataLayout.of(instance);
    LatestDataFile latest = LatestDataFile.latest(layout);
    Files.deleteIfExists(layout.switchingMarker());
    if (latest == LatestDataFile.NOTHING) {
      if (Files.isDirectory(layout.server())) {
        Files.write(layout.newVolumeMarker(), List.of());
      }
      return List.of();
    }
    recordLastWrite(layout);
    boolean loadsAof = latest == LatestDataFile.AOF;
    if (!loadsAof) {
      layout.markOutdated();
    }
    if (loadsAof == isAofConfigured(instance)) {
      return List.of();
    }
    Files.write(layout.switchingMarker(), List.of());
    return List.of(SETTING + " " + yesOrNo(loadsAof));
  }

  private static void recordLastWrite(RedisDataLayout layout) throws IOException {
    Optional<Instant> until = LatestDataFile.lastDataChange(layout);
    if (until.isPresent() && !Files.exists(layout.readUntilMarker())) {
      try {
        Files.writeString(layout.readUntilMarker(), until.get().toString());
      } catch (IOException e) {
        // A full volume must not prevent the start.
      }
    }
  }

  private static boolean isAofConfigured(Instance instance) {
    return ConfFile.readFrom(instance.layout().config())
        .find(SETTING)
        .filter("yes"::equals)
        .isPresent();
  }

  private static String yesOrNo(boolean value) {
    return value ? "yes" : "no";
  }

  /** Updates the marker files. Called after each probe of a server that has loaded its data. */
  void maintain(Instance instance, RedisInfo info) throws RedisFailure, IOException {
    databases.recordRequired(instance, info);
    if (info.hasRole()) {
      maintainWithRole(instance, info);
    } else {
      markAofAsLatest(instance, info);
    }
    // This comes last, because it fails on a full volume.
    NewerFormatFiles.recordWriter(instance, info, clock.instant());
  }

  /**
   * While the AOF is active, a newer snapshot is only from a backup or a full sync, so the AOF is
   * marked as the latest data.
   */
  private void markAofAsLatest(Instance instance, RedisInfo info) throws IOException {
    RedisDataLayout layout = RedisDataLayout.of(instance);
    if (isAofActive(info)
        && Files.exists(layout.manifest())
        && LatestDataFile.latest(layout) == LatestDataFile.SNAPSHOT) {
      LatestDataFile.markAofUsed(layout, clock.instant());
    }
  }

  /**
   * Maintains a server that has a role or is standalone. Until then it keeps the persistence that
   * it was started with, because that shows which server has the latest data.
   */
  private void maintainWithRole(Instance instance, RedisInfo info)
      throws RedisFailure, IOException {
    RedisDataLayout layout = RedisDataLayout.of(instance);
    NewVolume.endOnceFilled(instance, accounts, info);
    Files.deleteIfExists(layout.readUntilMarker());
    if (info.is("master_link_status", "up")) {
      NewerFormatFiles.deleteAfterResync(instance, accounts, info);
    }
    if (info.is("aof_enabled", "0")) {
      layout.markOutdated();
    } else if (isAofActive(info)) {
      Files.deleteIfExists(layout.outdatedMarker());
    }
    if (Files.exists(layout.switchingMarker())) {
      String desiredAppendOnly = desiredAppendOnly(instance);
      if (!desiredAppendOnly.equals("yes")) {
        layout.markOutdated();
      }
      try (RedisSession session =
          RedisSession.open(RedisLogin.administrator(instance, accounts), TIMEOUT)) {
        session.call("CONFIG", "SET", SETTING, desiredAppendOnly);
      }
      Files.delete(layout.switchingMarker());
    } else {
      markAofAsLatest(instance, info);
    }
  }

  /** A value that a user has set since the start overrides the configuration. */
  static String desiredAppendOnly(Instance instance) throws IOException {
    String override = Files.readString(RedisDataLayout.of(instance).switchingMarker()).strip();
    return override.isEmpty() ? yesOrNo(isAofConfigured(instance)) : override;
  }

  private static boolean isAofActive(RedisInfo info) {
    return info.is("aof_enabled", "1")
        && info.is("aof_rewrite_in_progress", "0")
        && info.is("aof_rewrite_scheduled", "0")
        && info.is("aof_last_bgrewrite_status", "ok");
  }

  /**
   * Whether it loaded an AOF and has not replicated since. A snapshot at shutdown would have no
   * replication offset, and would hide that the AOF is complete.
   */
  static boolean hasOnlyLoadedAof(RedisInfo info) {
    return info.is("aof_enabled", "1")
        && !info.hasRole()
        && info.number("slave_repl_offset") <= INITIAL_OFFSET;
  }

  /**
   * Makes the server write a snapshot at shutdown if its next start would otherwise lack data.
   * During its first AOF rewrite it would even refuse to stop, and with its AOF temporarily
   * disabled it would lose the writes since then.
   */
  void beforeStop(Instance instance) {
    try (RedisSession session =
        RedisSession.open(RedisLogin.administrator(instance, accounts), TIMEOUT)) {
      RedisInfo info = session.info();
      if (info.is("loading", "0")) {
        databases.recordRequired(instance, info);
        NewerFormatFiles.recordWriter(instance, info, clock.instant());
      }
      Path incomplete =
          RedisDataLayout.of(instance)
              .server()
              .resolve(RedisDataLayout.APPEND_ONLY)
              .resolve(TEMP_AOF);
      boolean firstRewrite = !isAofActive(info) && Files.exists(incomplete);
      boolean aofDisabled = info.is("aof_enabled", "0") && isAofConfigured(instance);
      if (firstRewrite || aofDisabled) {
        session.call("CONFIG", "SET", SETTING, "no", "save", "3600 1");
        LatestDataFile.markAofUnused(RedisDataLayout.of(instance), clock.instant());
      } else if (hasOnlyLoadedAof(info)) {
        session.call("CONFIG", "SET", "save", "");
      }
    } catch (RedisFailure | IOException e) {
      // It is stopped anyway, and keeps what is in its files.
    }
  }
}
