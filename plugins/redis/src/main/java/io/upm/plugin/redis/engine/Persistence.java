package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.client.Info;
import io.upm.plugin.redis.client.RedisFailure;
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
final class Persistence {
  private static final String SETTING = "appendonly";
  private static final Duration LIMIT = Duration.ofSeconds(2);

  /** The file that Redis appends to until its first AOF rewrite is complete. */
  private static final String INCOMPLETE = "temp-appendonly.aof.incr";

  /** The offset that a replica reports before it has ever had a source. */
  private static final int NO_PLACE = 1;

  private final Accounts accounts;
  private final InstantSource clock;
  private final Databases databases;

  Persistence(Accounts accounts, InstantSource clock, Databases databases) {
    this.accounts = accounts;
    this.clock = clock;
    this.databases = databases;
  }

  /** The lines for the start file, which override the configuration. */
  List<String> lines(Instance instance) throws IOException {
    RedisDataLayout layout = RedisDataLayout.of(instance);
    Saved latest = Saved.latest(layout);
    Files.deleteIfExists(layout.switching());
    if (latest == Saved.NOTHING) {
      if (Files.isDirectory(layout.server())) {
        Files.write(layout.newVolume(), List.of());
      }
      return List.of();
    }
    noteUntil(layout);
    boolean reads = latest == Saved.APPENDED;
    if (!reads) {
      layout.outdate();
    }
    if (reads == appends(instance)) {
      return List.of();
    }
    Files.write(layout.switching(), List.of());
    return List.of(SETTING + " " + word(reads));
  }

  private static void noteUntil(RedisDataLayout layout) throws IOException {
    Optional<Instant> until = Saved.changed(layout);
    if (until.isPresent() && !Files.exists(layout.readUntil())) {
      try {
        Files.writeString(layout.readUntil(), until.get().toString());
      } catch (IOException e) {
        // A full volume must not prevent the start.
      }
    }
  }

  private static boolean appends(Instance instance) {
    return ConfFile.in(instance.layout().config()).find(SETTING).filter("yes"::equals).isPresent();
  }

  private static String word(boolean truth) {
    return truth ? "yes" : "no";
  }

  /** Updates the marker files. Called after each probe of a server that has loaded its data. */
  void keep(Instance instance, Info info) throws RedisFailure, IOException {
    databases.note(instance, info);
    if (info.isPlaced()) {
      keepPlaced(instance, info);
    } else {
      keepLatest(instance, info);
    }
    // This comes last, because it fails on a full volume.
    LaterFiles.note(instance, info, clock.instant());
  }

  /**
   * While the AOF is active, a newer snapshot is only from a backup or a full sync, so the AOF is
   * marked as the latest data.
   */
  private void keepLatest(Instance instance, Info info) throws IOException {
    RedisDataLayout layout = RedisDataLayout.of(instance);
    if (isAppending(info)
        && Files.exists(layout.manifest())
        && Saved.latest(layout) == Saved.SNAPSHOT) {
      Saved.used(layout, clock.instant());
    }
  }

  /**
   * Maintains a server that has a role or is standalone. Until then it keeps the persistence that
   * it was started with, because that shows which server has the latest data.
   */
  private void keepPlaced(Instance instance, Info info) throws RedisFailure, IOException {
    RedisDataLayout layout = RedisDataLayout.of(instance);
    Files.deleteIfExists(layout.newVolume());
    Files.deleteIfExists(layout.readUntil());
    if (info.is("master_link_status", "up")) {
      LaterFiles.forget(instance, accounts, info);
    }
    if (info.is("aof_enabled", "0")) {
      layout.outdate();
    } else if (isAppending(info)) {
      Files.deleteIfExists(layout.outdated());
    }
    if (Files.exists(layout.switching())) {
      String wanted = wanted(instance);
      if (!wanted.equals("yes")) {
        layout.outdate();
      }
      try (RedisSession session =
          RedisSession.open(RedisLogin.administrator(instance, accounts), LIMIT)) {
        session.call("CONFIG", "SET", SETTING, wanted);
      }
      Files.delete(layout.switching());
    } else {
      keepLatest(instance, info);
    }
  }

  /** A value that a user has set since the start overrides the configuration. */
  static String wanted(Instance instance) throws IOException {
    String set = Files.readString(RedisDataLayout.of(instance).switching()).strip();
    return set.isEmpty() ? word(appends(instance)) : set;
  }

  private static boolean isAppending(Info info) {
    return info.is("aof_enabled", "1")
        && info.is("aof_rewrite_in_progress", "0")
        && info.is("aof_rewrite_scheduled", "0")
        && info.is("aof_last_bgrewrite_status", "ok");
  }

  /**
   * Whether it loaded an AOF and has not replicated since. A snapshot at shutdown would have no
   * replication offset, and would hide that the AOF is complete.
   */
  static boolean hasOnlyRead(Info info) {
    return info.is("aof_enabled", "1")
        && !info.isPlaced()
        && info.number("slave_repl_offset") <= NO_PLACE;
  }

  /**
   * Makes the server write a snapshot at shutdown if its next start would otherwise lack data.
   * During its first AOF rewrite it would even refuse to stop, and with its AOF temporarily
   * disabled it would lose the writes since then.
   */
  void beforeStop(Instance instance) {
    try (RedisSession session =
        RedisSession.open(RedisLogin.administrator(instance, accounts), LIMIT)) {
      Info info = session.info();
      if (info.is("loading", "0")) {
        databases.note(instance, info);
        LaterFiles.note(instance, info, clock.instant());
      }
      Path incomplete =
          RedisDataLayout.of(instance)
              .server()
              .resolve(RedisDataLayout.APPEND_ONLY)
              .resolve(INCOMPLETE);
      boolean first = !isAppending(info) && Files.exists(incomplete);
      boolean off = info.is("aof_enabled", "0") && appends(instance);
      if (first || off) {
        session.call("CONFIG", "SET", SETTING, "no", "save", "3600 1");
        Saved.unused(RedisDataLayout.of(instance), clock.instant());
      } else if (hasOnlyRead(info)) {
        session.call("CONFIG", "SET", "save", "");
      }
    } catch (RedisFailure | IOException e) {
      // It is stopped anyway, and keeps what is in its files.
    }
  }
}
