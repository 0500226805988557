package io.upm.hub.http;

import io.javalin.websocket.WsConfig;
import io.javalin.websocket.WsContext;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.ApiSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;

/** Connects Javalin's WebSockets of one path to their endpoint. */
final class SocketRoutes {
  /** Ends a connection whose client sends but doesn't read. */
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(60);

  /** Only a last resort, because endpoints have their own heartbeats. */
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

  private final ApiRoutes.SocketEntry route;
  private final int trustedProxies;
  private final Map<String, ApiSocket.Listener> listeners = new ConcurrentHashMap<>();

  SocketRoutes(ApiRoutes.SocketEntry route, int trustedProxies) {
    this.route = route;
    this.trustedProxies = trustedProxies;
  }

  void configure(WsConfig handlers) {
    handlers.onConnect(this::open);
    handlers.onBinaryMessage(context -> {
      var message = new byte[context.data().remaining()];
      context.data().get(message);
      Optional.ofNullable(listeners.get(context.sessionId()))
          .ifPresent(listener -> listener.onMessage(message));
    });
    handlers.onMessage(context -> context.session.disconnect());
    handlers.onClose(this::end);
    handlers.onError(this::end);
  }

  private void open(WsContext context) {
    Session session = context.session;
    session.setMaxBinaryMessageSize(route.maxMessageBytes());
    session.setMaxTextMessageSize(route.maxMessageBytes());
    session.setIdleTimeout(IDLE_TIMEOUT);
    String address =
        CallReader.clientAddress(
            session.getRemoteSocketAddress() instanceof InetSocketAddress peer
                ? peer.getAddress().getHostAddress()
                : "",
            Objects.requireNonNullElse(context.header("X-Forwarded-For"), ""),
            trustedProxies);
    listeners.put(context.sessionId(), route.endpoint().open(new JettySocket(session, address)));
    if (!session.isOpen()) {
      end(context);
    }
  }

  private void end(WsContext context) {
    Optional.ofNullable(listeners.remove(context.sessionId()))
        .ifPresent(ApiSocket.Listener::onClose);
  }

  private record JettySocket(Session session, String address) implements ApiSocket {
    @Override
    public void send(byte[] message) throws IOException, InterruptedException {
      var written = new CompletableFuture<Boolean>();
      session.sendBinary(
          ByteBuffer.wrap(message),
          Callback.from(() -> written.complete(true), written::completeExceptionally));
      try {
        written.get(WRITE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      } catch (ExecutionException | TimeoutException e) {
        throw new IOException(e);
      }
    }

    @Override
    public void close() {
      session.disconnect();
    }
  }
}
