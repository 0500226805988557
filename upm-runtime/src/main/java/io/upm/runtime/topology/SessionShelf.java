package io.upm.runtime.topology;

import io.upm.spi.topology.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sessions of one version of a plugin with the nodes of one topology object, while looks and steps
 * follow each other. Logging in takes longer than most of them, and clients wait meanwhile.
 */
final class SessionShelf implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SessionShelf.class);

  private final Map<Endpoint, AutoCloseable> sessions = new HashMap<>();
  private boolean closed;

  synchronized <S> Optional<S> take(Endpoint node, Class<S> type) {
    return type.isInstance(sessions.get(node))
        ? Optional.of(type.cast(sessions.remove(node)))
        : Optional.empty();
  }

  /** False when there is one already, and for a call that outlived its look. */
  synchronized boolean put(Endpoint node, AutoCloseable session) {
    return !closed && sessions.putIfAbsent(node, session) == null;
  }

  /** Returns at once: a node that hangs may hang its session's end. */
  synchronized void drop(Endpoint node) {
    AutoCloseable session = sessions.remove(node);
    if (session != null) {
      Thread.ofVirtual().name("close-" + node.name()).start(() -> end(node, session));
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    List.copyOf(sessions.keySet()).forEach(this::drop);
  }

  private static void end(Endpoint node, AutoCloseable session) {
    try {
      session.close();
    } catch (Exception | LinkageError e) {
      // Its text only: the failure is an object of the plugin.
      LOG.debug("the session with {} did not end in order: {}", node.name(), e.toString());
    }
  }
}
