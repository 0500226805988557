package io.upm.runtime.topology;

import io.upm.spi.topology.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches one plugin version's sessions with a topology's nodes between consecutive reconciliations.
 * Logging in takes longer than most reads and steps, and clients wait during a failover.
 */
final class SessionCache implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SessionCache.class);

  private final Map<Endpoint, AutoCloseable> sessions = new HashMap<>();
  private boolean closed;

  synchronized <S> Optional<S> take(Endpoint node, Class<S> type) {
    return type.isInstance(sessions.get(node))
        ? Optional.of(type.cast(sessions.remove(node)))
        : Optional.empty();
  }

  /** Returns false if the node already has a session, or the call outlived the cache. */
  synchronized boolean put(Endpoint node, AutoCloseable session) {
    return !closed && sessions.putIfAbsent(node, session) == null;
  }

  /** Closes the session in the background, because that may block if the node hangs. */
  synchronized void evict(Endpoint node) {
    AutoCloseable session = sessions.remove(node);
    if (session != null) {
      Thread.ofVirtual().name("close-" + node.name()).start(() -> closeQuietly(node, session));
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    List.copyOf(sessions.keySet()).forEach(this::evict);
  }

  private static void closeQuietly(Endpoint node, AutoCloseable session) {
    try {
      session.close();
    } catch (Exception | LinkageError e) {
      // Log only the text, because the exception would keep the plugin's class loader alive.
      LOG.debug("the session with {} did not close cleanly: {}", node.name(), e.toString());
    }
  }
}
