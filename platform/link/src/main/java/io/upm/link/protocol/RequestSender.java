package io.upm.link.protocol;

import io.upm.link.ClusterGateway;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The hub's end of one connection: it sends requests to the link, each at most once. */
public final class RequestSender implements ClusterGateway {
  /** Longer than the gateway's own timeouts, whose messages say more. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final Duration PLAN_TIMEOUT = Duration.ofSeconds(65);

  /**
   * Limits the open streams of one sort, and so the link's memory. Each sort has its own limit, so
   * that followed logs and slow agents leave space for commands.
   */
  private record Quota(String what, int limit, Duration maxWait, Semaphore free) {
    Quota(String what, int limit, Duration maxWait) {
      this(what, limit, maxWait, new Semaphore(limit, /* fair= */ true));
    }

    void acquire() throws IOException {
      try {
        if (!free.tryAcquire(maxWait.toMillis(), TimeUnit.MILLISECONDS)) {
          throw new IOException("its link is busy with %d %s".formatted(limit, what));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the request was interrupted");
      }
    }
  }

  private record OpenStream(IncomingResponse response, Quota quota) {}

  private final FrameChannel channel;
  private final Quota commands = new Quota("requests", 32, TIMEOUT);
  private final Quota metrics = new Quota("requests for metrics", 8, Duration.ofSeconds(5));
  private final Quota logs = new Quota("followed logs", 48, Duration.ZERO);
  private final Quota feeds = new Quota("feeds", 2, TIMEOUT);
  private final Map<Integer, OpenStream> streams = new ConcurrentHashMap<>();
  private final AtomicInteger lastStream = new AtomicInteger();

  public RequestSender(FrameChannel channel) {
    this.channel = channel;
    channel.onClose(reason -> streams.keySet().forEach(stream -> fail(stream, reason)));
  }

  @Override
  public GatewayResponse send(GatewayRequest request) throws IOException {
    byte[] bytes = RequestCodec.encode(request);
    if (bytes.length > LinkMessages.MAX_REQUEST_BYTES) {
      throw new IOException(
          "the request is larger than %d MiB".formatted(LinkMessages.MAX_REQUEST_BYTES >> 20));
    }
    Quota quota = quotaOf(request);
    quota.acquire();
    int stream = lastStream.incrementAndGet();
    var response =
        new IncomingResponse(
            count ->
                channel.post(Frame.of(Frame.Type.CREDIT, stream, new LinkMessages.Credit(count))),
            () -> cancel(stream));
    streams.put(stream, new OpenStream(response, quota));
    try {
      sendInParts(stream, bytes);
      return response.awaitHead(
          request.kind() == GatewayRequest.Kind.PLAN ? PLAN_TIMEOUT : TIMEOUT);
    } catch (IOException e) {
      response.close();
      throw e;
    }
  }

  /** Takes a frame from the link. It never blocks. */
  public void onFrame(Frame frame) throws ProtocolException {
    OpenStream open = streams.get(frame.stream());
    if (open == null) {
      // The stream was cancelled while the frame was on its way.
      return;
    }
    switch (frame.type()) {
      case RESPONSE_HEAD -> open.response().onHead(frame.read(LinkMessages.ResponseHead.class));
      case RESPONSE_PART -> open.response().onPart(frame.payload());
      case RESPONSE_END -> {
        var _ = release(frame.stream());
        open.response().onEnd();
      }
      case RESPONSE_FAILURE ->
          fail(frame.stream(), String.valueOf(frame.read(LinkMessages.Failure.class).message()));
      default -> {}
    }
  }

  private Quota quotaOf(GatewayRequest request) {
    return switch (request.kind()) {
      case FEED -> feeds;
      case METRICS -> metrics;
      default -> request.path().contains("follow=true") ? logs : commands;
    };
  }

  private void sendInParts(int stream, byte[] bytes) throws IOException {
    for (int from = 0; from < bytes.length; from += Frame.MAX_PAYLOAD_BYTES) {
      int to = Math.min(bytes.length, from + Frame.MAX_PAYLOAD_BYTES);
      channel.send(
          new Frame(
              to == bytes.length ? Frame.Type.REQUEST_END : Frame.Type.REQUEST_PART,
              stream,
              Arrays.copyOfRange(bytes, from, to)));
    }
  }

  private void cancel(int stream) {
    if (release(stream)) {
      channel.post(Frame.empty(Frame.Type.CANCEL, stream));
    }
  }

  private void fail(int stream, String reason) {
    OpenStream open = streams.get(stream);
    if (open != null && release(stream)) {
      open.response().onFailure(reason);
    }
  }

  /** Returns whether the stream was still open. */
  private boolean release(int stream) {
    OpenStream open = streams.remove(stream);
    if (open != null) {
      open.quota().free().release();
    }
    return open != null;
  }
}
