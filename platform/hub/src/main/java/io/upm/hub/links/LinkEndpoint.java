package io.upm.hub.links;

import io.upm.hub.api.ApiSocket;
import io.upm.hub.api.TokenBuckets;
import io.upm.hub.store.HubReplicas;
import io.upm.hub.store.StoreKeys;
import io.upm.link.protocol.Frame;
import io.upm.link.protocol.FrameChannel;
import io.upm.link.protocol.LinkKey;
import io.upm.link.protocol.LinkMessages;
import io.upm.link.protocol.RequestSender;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The WebSocket that links connect to. Anybody may open it, so until a link is authenticated, its
 * socket may send one small message within a few seconds, and the number of such sockets is
 * limited.
 */
final class LinkEndpoint implements ApiSocket.Endpoint {
  private static final Logger LOG = LoggerFactory.getLogger(LinkEndpoint.class);
  private static final int MAX_UNAUTHENTICATED = 128;
  private static final int MAX_HELLO_BYTES = 4 << 10;
  private static final Duration AUTHENTICATION_TIMEOUT = Duration.ofSeconds(10);
  private static final int HELLO_BURST = 500;
  private static final Duration HELLO_INTERVAL = Duration.ofMillis(20);
  private static final long MIN_HEARTBEAT_MILLIS = 50;
  private static final long MAX_HEARTBEAT_MILLIS = 20_000;

  /** These texts are stored and shown. */
  private static final Pattern IDENTIFIER = Pattern.compile("[-+.\\w]{0,64}");

  private final LinkAdmission admission;
  private final HubReplicas replicas;
  private final TokenBuckets hellos =
      new TokenBuckets(HELLO_BURST, HELLO_INTERVAL, InstantSource.system());
  private final TokenBuckets logLines =
      new TokenBuckets(/* burst= */ 20, Duration.ofSeconds(30), InstantSource.system());
  private final SequencedSet<FrameChannel> unauthenticated = new LinkedHashSet<>();

  LinkEndpoint(LinkAdmission admission, HubReplicas replicas) {
    this.admission = admission;
    this.replicas = replicas;
  }

  @Override
  public ApiSocket.Listener open(ApiSocket socket) {
    var session = new LinkSession(socket);
    FrameChannel channel = session.channel;
    FrameChannel oldest = addUnauthenticated(channel);
    if (oldest != null) {
      oldest.close("too many sockets are not authenticated");
    }
    channel.onClose(_ -> removeUnauthenticated(channel));
    var _ =
        session
            .settled
            .completeOnTimeout(false, AUTHENTICATION_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .thenAccept(inTime -> {
              if (!inTime) {
                channel.close("the link has not authenticated in time");
              }
            });
    channel.post(
        Frame.of(Frame.Type.CHALLENGE, new LinkMessages.Challenge(session.nonce, replicas.self())));
    return session;
  }

  /** Returns the socket that must make space. It is the oldest, so idle ones lock no link out. */
  private synchronized @Nullable FrameChannel addUnauthenticated(FrameChannel channel) {
    unauthenticated.add(channel);
    return unauthenticated.size() > MAX_UNAUTHENTICATED ? unauthenticated.removeFirst() : null;
  }

  private synchronized void removeUnauthenticated(FrameChannel channel) {
    unauthenticated.remove(channel);
  }

  private record SocketTransport(ApiSocket socket) implements FrameChannel.Transport {
    @Override
    public void send(byte[] message) throws IOException, InterruptedException {
      socket.send(message);
    }

    @Override
    public void close() {
      socket.close();
    }
  }

  /** One socket. */
  private final class LinkSession implements ApiSocket.Listener {
    private final String address;
    private final FrameChannel channel;
    private final String nonce = StoreKeys.newSecret();

    /** Completes once the socket is authenticated or closed. */
    private final CompletableFuture<Boolean> settled = new CompletableFuture<>();

    private boolean helloReceived;
    private volatile @Nullable RequestSender sender;

    LinkSession(ApiSocket socket) {
      address = socket.address();
      channel = FrameChannel.open(new SocketTransport(socket));
      channel.onClose(_ -> settled.complete(true));
    }

    @Override
    public void onMessage(byte[] message) {
      try {
        Frame frame = channel.receive(message);
        RequestSender authenticated = sender;
        if (authenticated != null) {
          authenticated.onFrame(frame);
        } else if (helloReceived
            || frame.type() != Frame.Type.HELLO
            || message.length > MAX_HELLO_BYTES) {
          throw new ProtocolException("the link has not authenticated");
        } else {
          helloReceived = true;
          LinkMessages.Hello hello = frame.read(LinkMessages.Hello.class);
          Thread.startVirtualThread(() -> answer(hello));
        }
      } catch (IOException e) {
        channel.close(String.valueOf(e.getMessage()));
      }
    }

    @Override
    public void onClose() {
      channel.close("the link or a proxy has closed the connection");
    }

    /** A refused link closes the socket itself, so that the refusal isn't lost in a reset. */
    private void answer(LinkMessages.Hello hello) {
      try {
        verify(hello);
        LinkedCluster linked = admission.admit(hello, address);
        admission.recordVersion(linked, hello.version());
        linked.requireSupported(hello.version());
        var requests = new RequestSender(channel);
        linked.attach(
            new LinkedCluster.Connection(
                channel, requests, hello.process(), LinkAdmission.keyDigest(hello)),
            () -> welcome(linked.row().name(), requests, hello));
      } catch (LinkRefusal refusal) {
        if (logLines.tryTake("")) {
          LOG.warn("A link from {} was refused: {}", address, refusal.getMessage());
        }
        channel.post(Frame.of(Frame.Type.REFUSAL, refusal.toMessage()));
      } catch (RuntimeException e) {
        LOG.error("A link from {} could not be checked.", address, e);
        channel.close("the hub had an internal error");
      }
    }

    private void verify(LinkMessages.Hello hello) throws LinkRefusal {
      if (!hellos.tryTake(address)) {
        throw LinkRefusal.temporary("Too many links connect from the address " + address + ".");
      }
      if (!Stream.of(hello.clusterUid(), hello.version(), hello.process())
              .allMatch(IDENTIFIER.asMatchPredicate())
          || !LinkKey.verifies(hello.publicKey(), nonce, hello.signature())) {
        throw LinkRefusal.permanent(
            "The link's signature or identity is invalid. Get a new join token, and run"
                + " \"upm cluster join\".");
      }
    }

    private void welcome(String cluster, RequestSender requests, LinkMessages.Hello hello) {
      sender = requests;
      settled.complete(true);
      removeUnauthenticated(channel);
      channel.post(
          Frame.of(Frame.Type.WELCOME, new LinkMessages.Welcome(cluster, replicas.running())));
      channel.startHeartbeats(
          Duration.ofMillis(
              Math.clamp(hello.heartbeatMillis(), MIN_HEARTBEAT_MILLIS, MAX_HEARTBEAT_MILLIS)),
          replicas::running);
    }
  }
}
