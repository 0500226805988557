package io.upm.link.client;

import io.upm.link.ClusterGateway;
import io.upm.link.protocol.Frame;
import io.upm.link.protocol.FrameChannel;
import io.upm.link.protocol.LinkMessages;
import io.upm.link.protocol.RequestServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One WebSocket to one replica of the hub. It serves requests once the hub has welcomed it. */
final class HubConnection implements WebSocket.Listener {
  /** The hub has refused the link's hello. */
  static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    final boolean temporary;

    RefusedException(LinkMessages.Refusal refusal) {
      super(refusal.message());
      this.temporary = refusal.temporary();
    }
  }

  private final CompletableFuture<WebSocket> socket = new CompletableFuture<>();
  private final CompletableFuture<LinkMessages.Challenge> challenge = new CompletableFuture<>();
  private final CompletableFuture<Frame> verdict = new CompletableFuture<>();
  private final ByteArrayOutputStream message = new ByteArrayOutputStream();
  private final FrameChannel channel = FrameChannel.open(new SocketTransport(socket));
  private final RequestServer requests;
  private final Consumer<Set<String>> onReplicas;
  private volatile boolean welcomed;

  /**
   * @param onReplicas receives the hub's running replicas with each heartbeat
   */
  HubConnection(ClusterGateway gateway, Consumer<Set<String>> onReplicas) {
    this.requests = new RequestServer(channel, gateway);
    this.onReplicas = onReplicas;
    channel.onClose(reason -> {
      challenge.completeExceptionally(new IOException(reason));
      verdict.completeExceptionally(new IOException(reason));
    });
  }

  FrameChannel channel() {
    return channel;
  }

  LinkMessages.Challenge open(HubEndpoint hub, Duration timeout)
      throws ExecutionException, TimeoutException, InterruptedException {
    var _ =
        hub.open(this)
            .whenComplete((_, failure) -> {
              if (failure != null) {
                challenge.completeExceptionally(failure);
              }
            });
    return challenge.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  LinkMessages.Welcome authenticate(LinkMessages.Hello hello, Duration timeout)
      throws IOException,
          ExecutionException,
          TimeoutException,
          InterruptedException,
          RefusedException {
    channel.post(Frame.of(Frame.Type.HELLO, hello));
    Frame answer = verdict.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    if (answer.type() == Frame.Type.REFUSAL) {
      throw new RefusedException(answer.read(LinkMessages.Refusal.class));
    }
    return answer.read(LinkMessages.Welcome.class);
  }

  @Override
  public void onOpen(WebSocket opened) {
    socket.complete(opened);
    opened.request(Long.MAX_VALUE);
  }

  @Override
  public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
    var part = new byte[data.remaining()];
    data.get(part);
    message.writeBytes(part);
    if (last || message.size() > Frame.MAX_BYTES) {
      try {
        dispatch(channel.receive(message.toByteArray()));
      } catch (IOException e) {
        channel.close(String.valueOf(e.getMessage()));
      }
      message.reset();
    }
    return null;
  }

  private void dispatch(Frame frame) throws IOException {
    switch (frame.type()) {
      case CHALLENGE -> challenge.complete(frame.read(LinkMessages.Challenge.class));
      case WELCOME, REFUSAL -> {
        welcomed = frame.type() == Frame.Type.WELCOME;
        verdict.complete(frame);
      }
      case HEARTBEAT -> onReplicas.accept(frame.read(LinkMessages.Heartbeat.class).replicas());
      default -> {
        if (welcomed) {
          requests.onFrame(frame);
        }
      }
    }
  }

  @Override
  public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
    channel.close("the hub or a proxy has closed the connection");
    return null;
  }

  @Override
  public void onError(WebSocket from, Throwable error) {
    channel.close("the connection was lost");
  }

  private record SocketTransport(CompletableFuture<WebSocket> socket)
      implements FrameChannel.Transport {
    @Override
    public void send(byte[] bytes) throws IOException, InterruptedException {
      try {
        socket.get().sendBinary(ByteBuffer.wrap(bytes), /* last= */ true).get();
      } catch (ExecutionException e) {
        throw new IOException(e);
      }
    }

    /** It also drops a socket that opens after its attempt has timed out. */
    @Override
    public void close() {
      var _ = socket.thenAccept(WebSocket::abort);
    }
  }
}
