package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.proxy.WriteRouting;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a unit's running poolers at the stored {@link PoolerState}. Each probe repeats this, so a
 * restarted pooler, agent or plugin continues from the file.
 *
 * <p>A pooler is paused before it gets a new target, and resumed only after its connections to the
 * old primary are closed.
 */
final class PoolerControl implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PoolerControl.class);
  private static final String HELD_UNTIL = "heldUntil";

  /** Prefix in the stored state: this pooler may still have connections to an old primary. */
  private static final String STALE = "stale.";

  /** Prefix in the stored state: this pooler's pools remember a parameter that the server lacks. */
  private static final String DOWNGRADED = "downgraded.";

  private static final Duration DRAIN_POLL = Duration.ofMillis(2);

  private final AgentContext context;
  private final Map<Path, PoolerConsole> consoles = new ConcurrentHashMap<>();
  private @Nullable PrimaryWatch watch;
  private boolean closed;

  /** The target that the drained read-write pooler has loaded for after this hold. */
  private @Nullable String preloaded;

  PoolerControl(AgentContext context) {
    this.context = context;
  }

  PoolerFiles files(Instance instance) {
    return new PoolerFiles(instance, context.accounts());
  }

  PoolerConsole console(Instance instance, Pooler pooler) {
    return consoles.computeIfAbsent(pooler.socket(instance), PoolerConsole::new);
  }

  /** Stores the values of a request, applies them, and returns the stored state. */
  Map<String, String> handle(Instance instance, Map<String, String> request)
      throws IOException, InterruptedException {
    var changes = new HashMap<>(request);
    String drainSeconds = changes.remove(PoolerState.DRAIN_SECONDS);
    String successor = changes.remove(PoolerState.SUCCESSOR);
    if (!changes.isEmpty()) {
      store(instance, changes);
      // Writers are held last, and released first.
      if (drainSeconds != null) {
        reconcileQuietly(instance, Pooler.READ_ONLY);
      }
      reconcile(instance, Pooler.READ_WRITE);
      if (drainSeconds == null) {
        reconcileQuietly(instance, Pooler.READ_ONLY);
      }
    }
    boolean keepsSessions = drainSeconds != null && files(instance).isSessionMode();
    if (drainSeconds != null && !keepsSessions) {
      awaitDrained(instance, Duration.ofSeconds(Long.parseLong(drainSeconds)));
    }
    Map<String, String> stored = files(instance).readState();
    if (keepsSessions) {
      // PgBouncer doesn't show which sessions are in a transaction, so the runtime asks the
      // primary.
      stored.put(PoolerState.SESSIONS, String.join(",", sessionsOnPrimary(instance)));
    }
    if (successor != null) {
      Thread.ofVirtual().name("pgbouncer-preload").start(() -> preload(instance, successor));
    }
    return stored;
  }

  /**
   * Reloads while the database switches over. A connection that is still in use would be closed,
   * even if the switchover is then abandoned.
   */
  private synchronized void preload(Instance instance, String target) {
    try {
      if (!closed
          && files(instance).effectiveState().routing().writes() == WriteRouting.HELD
          && console(instance, Pooler.READ_WRITE).isDrained()) {
        preloaded = target;
        reconcile(instance, Pooler.READ_WRITE);
      }
    } catch (IOException | PluginException e) {
      LOG.debug("The successor is loaded after the hold instead: {}", e.getMessage());
    }
  }

  private synchronized void store(Instance instance, Map<String, String> changes) {
    Map<String, String> state = files(instance).readState();
    PoolerRouting before = PoolerRouting.from(state);
    if (hasScramIterations(state)
        && changes.containsKey(PoolerState.MAJOR_VERSION)
        && !hasScramIterations(changes)) {
      Stream.of(Pooler.values()).forEach(pooler -> state.put(DOWNGRADED + pooler.label(), "true"));
    }
    state.putAll(changes);
    PoolerRouting after = PoolerRouting.from(state);
    if (after.writes() == WriteRouting.HELD) {
      state.putIfAbsent(
          HELD_UNTIL, context.clock().instant().plus(WriteRouting.HOLD_TIMEOUT).toString());
    } else {
      state.remove(HELD_UNTIL);
      preloaded = null;
    }
    boolean disconnects = after.isDisconnected() && !before.isDisconnected();
    if (disconnects
        || (after.writes() == WriteRouting.PRIMARY && !after.primary().equals(before.primary()))) {
      Stream.of(Pooler.values())
          .filter(pooler -> disconnects || before.usesPrimary(pooler))
          .forEach(pooler -> state.put(STALE + pooler.label(), "true"));
    }
    if (before.writes() == WriteRouting.HELD && after.writes() == WriteRouting.PRIMARY) {
      releaseWriters(instance, state);
    }
    files(instance).writeState(state);
  }

  private static boolean hasScramIterations(Map<String, String> state) {
    return Integer.parseInt(state.getOrDefault(PoolerState.MAJOR_VERSION, "0")) >= 16;
  }

  /**
   * Held clients don't wait for the disk. An agent that dies before it has stored the state only
   * holds them again.
   */
  private void releaseWriters(Instance instance, Map<String, String> state) {
    try {
      apply(instance, Pooler.READ_WRITE, state);
    } catch (IOException e) {
      LOG.debug("The release is repeated after the state is stored: {}", e.getMessage());
    }
  }

  private void awaitDrained(Instance instance, Duration timeout)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    PoolerRouting routing = files(instance).effectiveState().routing();
    for (Pooler pooler : Pooler.values()) {
      while (routing.usesPrimary(pooler)
          && System.nanoTime() < deadline
          && !console(instance, pooler).isDrained()) {
        Thread.sleep(DRAIN_POLL);
      }
    }
  }

  private List<String> sessionsOnPrimary(Instance instance) throws IOException {
    PoolerRouting routing = files(instance).effectiveState().routing();
    var processIds = new ArrayList<String>();
    for (Pooler pooler : Pooler.values()) {
      if (routing.usesPrimary(pooler)) {
        processIds.addAll(console(instance, pooler).serverProcessIds());
      }
    }
    return processIds;
  }

  synchronized void endExpiredHold(Instance instance) {
    Map<String, String> state = files(instance).readState();
    String until = state.get(HELD_UNTIL);
    if (until != null && context.clock().instant().isAfter(Instant.parse(until))) {
      LOG.warn("The hold has timed out. Writes go to the database's read-write Service.");
      store(instance, PoolerRouting.from(state).afterHoldTimeout().toMap());
    }
  }

  synchronized Path writeConfiguration(Instance instance, Pooler pooler) {
    PoolerFiles files = files(instance);
    files.writeConfiguration(pooler, files.effectiveState());
    return files.ini(pooler);
  }

  synchronized void reconcile(Instance instance, Pooler pooler) throws IOException {
    Map<String, String> stored = files(instance).readState();
    int entries = stored.size();
    apply(instance, pooler, stored);
    if (stored.size() != entries) {
      files(instance).writeState(stored);
    }
  }

  /** Brings a pooler to a state, and removes the pooler's marks from that. */
  private void apply(Instance instance, Pooler pooler, Map<String, String> stored)
      throws IOException {
    if (closed) {
      return;
    }
    PoolerFiles files = files(instance);
    PoolerState state = files.effectiveState(stored);
    PoolerConsole console = console(instance, pooler);
    Optional<InetSocketAddress> primary = state.routing().routedPrimary();
    stopWatchingUnless(primary);
    boolean held =
        state.routing().usesPrimary(pooler)
            && (state.routing().writes() == WriteRouting.HELD || (watch != null && watch.isDown()));
    if (held) {
      console.pause();
    }
    int configuration =
        files.writeConfiguration(
            pooler,
            pooler == Pooler.READ_WRITE && preloaded != null
                ? state.withPrimary(preloaded)
                : state);

    console.reloadIfChanged(configuration);
    if (stored.containsKey(STALE + pooler.label())) {
      console.disconnectFromOldTarget();
      stored.remove(STALE + pooler.label());
    }
    if (!held && stored.containsKey(DOWNGRADED + pooler.label())) {
      console.forgetScramIterations();
      stored.remove(DOWNGRADED + pooler.label());
    }
    if (!held) {
      console.resume();
    }
    startWatching(instance, primary);
  }

  private void stopWatchingUnless(Optional<InetSocketAddress> primary) {
    if (watch != null && !primary.equals(Optional.of(watch.primary()))) {
      watch.close();
      watch = null;
    }
  }

  private void startWatching(Instance instance, Optional<InetSocketAddress> primary) {
    if (watch == null && primary.isPresent()) {
      watch =
          new PrimaryWatch(
              primary.get(),
              () ->
                  Stream.of(Pooler.values()).forEach(pooler -> reconcileQuietly(instance, pooler)));
    }
  }

  /** The next probe repeats it, and reports a failure. */
  private void reconcileQuietly(Instance instance, Pooler pooler) {
    try {
      reconcile(instance, pooler);
    } catch (IOException | PluginException e) {
      LOG.debug("The {} pooler was not updated: {}", pooler.label(), e.getMessage());
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (watch != null) {
      watch.close();
    }
    consoles.values().forEach(PoolerConsole::close);
  }
}
