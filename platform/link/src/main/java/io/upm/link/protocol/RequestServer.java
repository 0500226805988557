package io.upm.link.protocol;

import io.upm.link.ClusterGateway;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The link's end of one connection: it passes each request to the gateway, on its own thread. */
public final class RequestServer {
  private static final Logger LOG = LoggerFactory.getLogger(RequestServer.class);
  private static final int PART_BYTES = 16 << 10;
  private static final int MAX_WARNINGS = 16;
  private static final int MAX_TEXT_LENGTH = 600;

  private final FrameChannel channel;
  private final ClusterGateway gateway;
  private final Map<Integer, Exchange> exchanges = new ConcurrentHashMap<>();

  public RequestServer(FrameChannel channel, ClusterGateway gateway) {
    this.channel = channel;
    this.gateway = gateway;
    channel.onClose(_ -> exchanges.values().forEach(Exchange::cancel));
  }

  /** Takes a frame from the hub. It never blocks. */
  public void onFrame(Frame frame) throws ProtocolException {
    Exchange known = exchanges.get(frame.stream());
    switch (frame.type()) {
      case REQUEST_PART, REQUEST_END ->
          exchanges.computeIfAbsent(frame.stream(), Exchange::new).append(frame);
      case CREDIT -> {
        if (known != null) {
          known.credit.release(Math.max(0, frame.read(LinkMessages.Credit.class).bytes()));
        }
      }
      case CANCEL -> Optional.ofNullable(known).ifPresent(Exchange::cancel);
      default -> {}
    }
  }

  /** Keeps a head or a failure within one frame. */
  private static String shorten(String text) {
    return text.length() > MAX_TEXT_LENGTH ? text.substring(0, MAX_TEXT_LENGTH) + "…" : text;
  }

  /** One request with its response. */
  private final class Exchange {
    private final int stream;
    private final ByteArrayOutputStream request = new ByteArrayOutputStream();
    private final Semaphore credit = new Semaphore(LinkMessages.WINDOW_BYTES);
    private volatile @Nullable Thread thread;
    private volatile @Nullable GatewayResponse response;
    private volatile boolean cancelled;

    Exchange(int stream) {
      this.stream = stream;
    }

    void append(Frame part) throws ProtocolException {
      if (thread != null
          || request.size() + part.payload().length > LinkMessages.MAX_REQUEST_BYTES) {
        throw new ProtocolException("the hub has sent a request that is too long");
      }
      request.writeBytes(part.payload());
      if (part.type() == Frame.Type.REQUEST_END) {
        Thread created = Thread.ofVirtual().name("link-request").unstarted(this::serve);
        thread = created;
        created.start();
      }
    }

    void cancel() {
      cancelled = true;
      exchanges.remove(stream);
      Optional.ofNullable(thread).ifPresent(Thread::interrupt);
      Optional.ofNullable(response).ifPresent(GatewayResponse::close);
    }

    private void serve() {
      try (GatewayResponse answer = ask()) {
        response = answer;
        List<String> warnings =
            answer.warnings().stream().limit(MAX_WARNINGS).map(RequestServer::shorten).toList();
        channel.send(
            Frame.of(
                Frame.Type.RESPONSE_HEAD,
                stream,
                new LinkMessages.ResponseHead(answer.status(), warnings)));
        copyBody(answer);
      } catch (IOException e) {
        reportFailure(String.valueOf(e.getMessage()));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (RuntimeException e) {
        LOG.error("A request of the hub has failed.", e);
        reportFailure("its link had an internal error, which is in the link's log");
      } finally {
        exchanges.remove(stream);
      }
    }

    private GatewayResponse ask() throws IOException {
      channel.requireOpen();
      Optional<GatewayRequest> decoded = RequestCodec.decode(request.toByteArray());
      return decoded.isPresent()
          ? gateway.send(decoded.get())
          : GatewayResponse.of(
              HttpURLConnection.HTTP_NOT_IMPLEMENTED,
              "The cluster's link doesn't understand this request, so nothing was done."
                  + " Upgrade UPM in that cluster to the hub's version.");
    }

    private void copyBody(GatewayResponse answer) throws IOException, InterruptedException {
      var buffer = new byte[PART_BYTES];
      while (!cancelled) {
        int count = answer.body().read(buffer);
        if (count < 0) {
          channel.post(Frame.empty(Frame.Type.RESPONSE_END, stream));
          return;
        }
        credit.acquire(count);
        channel.send(new Frame(Frame.Type.RESPONSE_PART, stream, Arrays.copyOf(buffer, count)));
      }
    }

    private void reportFailure(String reason) {
      if (!cancelled) {
        channel.post(
            Frame.of(
                Frame.Type.RESPONSE_FAILURE, stream, new LinkMessages.Failure(shorten(reason))));
      }
    }
  }
}
