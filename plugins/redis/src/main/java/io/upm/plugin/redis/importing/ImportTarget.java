package io.upm.plugin.redis.importing;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.importing.ImportActions;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.client.RedisSockets;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The steps of an import on the local server, which is the UnitSet's source unit. */
final class ImportTarget implements AutoCloseable {
  /** Counts the commands of its master that a replica could not apply. */
  static final String REPLICATION_ERRORS = "unexpected_error_replies";

  static final String SENTINEL_CHANNEL = "__sentinel__:hello";

  private static final String SANITIZE = "sanitize-dump-payload";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(10);

  /** Sentinels replace a master 20 s after it has become a replica. */
  private static final Duration SENTINEL_TIMEOUT = Duration.ofSeconds(18);

  private static final Pattern ONLINE_REPLICA = Pattern.compile(",state=online,offset=(\\d+)");

  /** A step on the target, and possibly on the source. */
  interface Step<T> {
    T run(ImportTarget target) throws IOException, RedisFailure, InterruptedException;
  }

  private final ActionContext context;
  private final Instance instance;
  private final ImportRelay relay;
  private final RedisSession session;

  private ImportTarget(ActionContext context, ImportRelay relay) throws RedisFailure {
    this.context = context;
    this.instance = context.instance();
    this.relay = relay;
    this.session = RedisSession.open(login(), TIMEOUT);
  }

  /** Runs a step, and turns its failures into messages. */
  static <T> T with(ActionContext context, ImportRelay relay, Step<T> step) {
    try (var target = new ImportTarget(context, relay)) {
      return step.run(target);
    } catch (RedisFailure e) {
      throw PluginException.retryable(
          "The UnitSet's server can't be queried: %s.".formatted(e.message()), e);
    } catch (IOException e) {
      throw PluginException.retryable(
          "A step of the import failed: %s.".formatted(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable("The import's step was cancelled.", e);
    }
  }

  private RedisLogin login() {
    return RedisLogin.administrator(instance, context.accounts());
  }

  RedisSession session() {
    return session;
  }

  /** Opens a connection for reading values of any size. */
  RespConnection openReader() throws IOException {
    RedisLogin login = login();
    var reader = new RespConnection(new RedisSockets(login, TIMEOUT).open());
    try {
      reader.call(
          "AUTH",
          RespConnection.utf8(session.user()),
          RespConnection.utf8(session.password().reveal()));
      return reader;
    } catch (IOException e) {
      reader.close();
      throw e;
    }
  }

  TargetFacts facts() throws RedisFailure {
    return new TargetFacts(
        session.info(),
        Integer.parseInt(
            session.pairs("CONFIG", "GET", "databases").getOrDefault("databases", "1")),
        session.records("MODULE", "LIST").stream()
            .map(module -> module.getOrDefault("name", ""))
            .collect(Collectors.toSet()),
        RedisImportMarker.read(session));
  }

  /** Makes an empty server read-only, and marks it on all units. */
  void begin(String id) throws IOException, RedisFailure, InterruptedException {
    relay.stopFollowing();
    TargetLink link = hold();
    // A client may have written since the check.
    Optional<String> obstacle = RedisImportCheck.ownData(facts());
    if (obstacle.isPresent()) {
      open();
      throw PluginException.user(obstacle.get());
    }
    awaitEverywhere(link, link.send(RedisImportMarker.running(id).loadCommand()));
    long deadline = System.nanoTime() + SENTINEL_TIMEOUT.toNanos();
    while (!session.pairs("PUBSUB", "NUMSUB", SENTINEL_CHANNEL).containsValue("0")) {
      if (System.nanoTime() > deadline) {
        throw PluginException.user(
            "Sentinels still monitor the UnitSet, and would make it writable during the import. Check that UPM's runtime is running and reaches all of them.");
      }
      Thread.sleep(100);
    }
    // Without an AOF, a restart during the copy would lose the marker, and accept writes.
    saveUnlessAppending();
  }

  private TargetLink hold() throws IOException, RedisFailure, InterruptedException {
    RedisInfo info = session.info();
    if (!info.isImporting()) {
      if (!info.is("role", "master")) {
        throw PluginException.retryable(RedisImportCheck.NOT_THE_SOURCE, null);
      }
      ImportHold.apply(session);
    }
    TargetLink link = link();
    Directories.write(ImportHold.file(instance), "");
    return link;
  }

  TargetLink link() throws IOException, InterruptedException {
    return relay.awaitLink(instance, context.accounts());
  }

  /** Makes the server validate a snapshot's encodings, which it otherwise trusts. */
  void distrustSnapshots() throws RedisFailure {
    session.call("CONFIG", "SET", SANITIZE, "yes");
  }

  /** Waits until each replica has made its full sync, and the data would survive a restart. */
  void awaitDurable(TargetLink link) throws IOException, RedisFailure, InterruptedException {
    long offset = link.flush();
    require(info -> isEverywhere(info, offset), "all other units have the imported data");
    require(
        info ->
            info.is("aof_rewrite_in_progress", "0")
                && info.is("aof_rewrite_scheduled", "0")
                && (info.is("aof_enabled", "0") || info.is("aof_last_bgrewrite_status", "ok")),
        "the append-only file has the imported data");
  }

  private void awaitEverywhere(TargetLink link, long offset)
      throws IOException, RedisFailure, InterruptedException {
    if (!isEverywhereWithin(link, offset, TIMEOUT)) {
      throw timedOut("all other units have caught up", TIMEOUT);
    }
  }

  /** Waits until the server and all other units have applied the link up to the offset. */
  boolean isEverywhereWithin(TargetLink link, long offset, Duration timeout)
      throws IOException, RedisFailure, InterruptedException {
    // Replicas otherwise acknowledge only once a second.
    link.send(List.of("REPLCONF", "GETACK", "*"));
    return await(info -> isEverywhere(info, offset), timeout);
  }

  private boolean isEverywhere(RedisInfo info, long offset) {
    long replicas =
        info.values().entrySet().stream()
            .filter(field -> field.getKey().matches("slave\\d+"))
            .map(field -> ONLINE_REPLICA.matcher(field.getValue()))
            .filter(Matcher::find)
            .filter(replica -> Long.parseLong(replica.group(1)) >= offset)
            .count();
    return info.number("master_repl_offset") >= offset && replicas >= otherUnits();
  }

  private int otherUnits() {
    return RedisEngine.replicates(instance.mode()) ? instance.peers().size() - 1 : 0;
  }

  /** Ends the import. From the moment that the marker is replaced, it can't be aborted. */
  void commit(TargetLink link, String id) throws IOException, RedisFailure, InterruptedException {
    awaitEverywhere(link, link.send(RedisImportMarker.complete(id).loadCommand()));
    open();
  }

  /** Makes a held server writable. */
  void open() throws IOException, RedisFailure, InterruptedException {
    if (!session.info().isImporting()) {
      return;
    }
    ConfFile configuration = ConfFile.readFrom(instance.layout().config());
    session.call("CONFIG", "SET", SANITIZE, configuration.find(SANITIZE).orElse("no"));
    Files.deleteIfExists(ImportHold.file(instance));
    session.call("REPLICAOF", "NO", "ONE");
    if (configuration.find(ImportHold.REPLICATION_TLS).filter("yes"::equals).isPresent()) {
      session.call("CONFIG", "SET", ImportHold.REPLICATION_TLS, "yes");
    }
    // The replicas reconnect to learn the new replication ID, and writes need them.
    await(info -> isEverywhere(info, 0), TIMEOUT);
  }

  /** Removes the marker of a complete import. */
  void removeMarker() throws RedisFailure, InterruptedException {
    if (RedisImportMarker.read(session).isPresent()) {
      // Without an AOF, a restart would load the import's snapshot, and refuse writes again.
      saveUnlessAppending();
      session.call("FUNCTION", "DELETE", RedisImportMarker.LIBRARY);
    }
  }

  private void saveUnlessAppending() throws RedisFailure, InterruptedException {
    if (session.info().is("aof_enabled", "0")) {
      Predicate<RedisInfo> idle = info -> info.is("rdb_bgsave_in_progress", "0");
      require(idle, "the current snapshot is written");
      session.call("BGSAVE");
      require(idle, "a snapshot of the imported data is written");
    }
  }

  /** Returns the marker, once the server has loaded what it was sent. */
  Optional<RedisImportMarker> awaitMarker() throws RedisFailure, InterruptedException {
    require(info -> info.is("loading", "0"), "the server has loaded the snapshot");
    return RedisImportMarker.read(session);
  }

  /**
   * Returns whether the server has this import's data. A server that was held before it was marked
   * has none, and is opened.
   *
   * @throws PluginException of kind USER if the import is complete
   */
  boolean hasUnfinished(String id) throws IOException, RedisFailure, InterruptedException {
    if (awaitMarker().isEmpty() && session.info().isImporting()) {
      // A new link restores the marker that a failed load has dropped.
      awaitApplied(link().flush());
    }
    Optional<RedisImportMarker> marker = awaitMarker();
    if (marker.isEmpty()) {
      open();
    } else if (marker.get().equals(RedisImportMarker.complete(id))) {
      throw ImportActions.alreadyCutOver();
    }
    return marker.filter(RedisImportMarker.running(id)::equals).isPresent();
  }

  private void awaitApplied(long offset) throws RedisFailure, InterruptedException {
    require(info -> info.number("master_repl_offset") >= offset, "the server has caught up");
  }

  /** Drops the imported data on all units, and makes the server writable. */
  void discard() throws IOException, RedisFailure, InterruptedException {
    TargetLink link = hold();
    link.send(List.of("FLUSHALL", "ASYNC"));
    awaitApplied(link.send(List.of("FUNCTION", "FLUSH")));
    open();
    saveUnlessAppending();
  }

  private void require(Predicate<RedisInfo> condition, String awaited)
      throws RedisFailure, InterruptedException {
    if (!condition.test(session.info())) {
      context.progress(new Progress(0, 0, "waiting until " + awaited));
      if (!await(condition, SYNC_TIMEOUT)) {
        throw timedOut(awaited, SYNC_TIMEOUT);
      }
    }
  }

  private boolean await(Predicate<RedisInfo> condition, Duration timeout)
      throws RedisFailure, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (int attempt = 1; !condition.test(session.info()); attempt++) {
      if (System.nanoTime() > deadline) {
        return false;
      }
      Thread.sleep(Math.min(attempt, 100));
    }
    return true;
  }

  private PluginException timedOut(String awaited, Duration timeout) {
    return PluginException.retryable(
        "UPM gave up after %d s of waiting until %s. To see why, run: upm status %s -n %s"
            .formatted(
                timeout.toSeconds(),
                awaited,
                instance.identity().set(),
                instance.identity().namespace()),
        null);
  }

  @Override
  public void close() {
    session.close();
  }
}
