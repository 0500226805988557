package io.upm.link.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.upm.link.ClusterGateway;
import io.upm.link.FeedItem;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import io.upm.link.ImpersonatedUser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connects the two ends of the protocol directly. */
@Timeout(60)
class LinkProtocolTest {
  private static final ImpersonatedUser VERA = new ImpersonatedUser("vera", List.of("dba"));
  private static final GatewayRequest COMMAND = GatewayRequest.get(VERA, "/command");
  private static final GatewayRequest LOG = GatewayRequest.get(VERA, "/log?follow=true");

  private final List<GatewayRequest> served = new CopyOnWriteArrayList<>();
  private final BlockingQueue<Frame> fromLink = new LinkedBlockingQueue<>();
  private final List<EndlessLog> logs = new CopyOnWriteArrayList<>();
  private final FrameChannel hubEnd = FrameChannel.open(transport(this::deliverToLink));
  private final FrameChannel linkEnd = FrameChannel.open(transport(this::deliverToHub));
  private final RequestSender hub = new RequestSender(hubEnd);
  private volatile ClusterGateway cluster = this::answerNormally;
  private final RequestServer link =
      new RequestServer(
          linkEnd,
          request -> {
            served.add(request);
            return cluster.send(request);
          });

  @AfterEach
  void close() {
    hubEnd.close("the test has ended");
    linkEnd.close("the test has ended");
  }

  @Test
  void carriesALargeRequestWithItsApprovalAndALargeResponse() throws IOException {
    String body = "数据 \"quoted\" ".repeat(100_000);
    var user =
        new ImpersonatedUser(
            "vera", List.of("dba"), new ImpersonatedUser.Approval(7, List.of("shop")));
    var request = new GatewayRequest(GatewayRequest.Kind.API, user, "POST", "/x", "a/b", body);
    cluster =
        asked ->
            new GatewayResponse(
                201, new ByteArrayInputStream(asked.body().getBytes(UTF_8)), List.of("careful"));

    try (GatewayResponse response = hub.send(request)) {
      assertThat(response.status()).isEqualTo(201);
      assertThat(response.warnings()).containsExactly("careful");
      assertThat(response.text().equals(body)).isTrue();
    }
    assertThat(served).containsExactly(request);
  }

  @Test
  void logsThatNobodyReadsBlockNoCommandAndFillOnlyTheirWindows() throws IOException {
    var open = new ArrayList<GatewayResponse>();
    assertThatIOException()
        .isThrownBy(() -> {
          while (true) {
            open.add(hub.send(LOG));
          }
        })
        .withMessage("its link is busy with 48 followed logs");

    for (int command = 0; command < 100; command++) {
      assertThat(hub.send(COMMAND).text()).isEqualTo("done");
    }
    assertThat(logs).allMatch(log -> log.read.get() < 2 * LinkMessages.WINDOW_BYTES);
    assertThat(open.getFirst().body().readNBytes(1 << 20)).hasSize(1 << 20);
    open.getFirst().close();
    assertThat(hub.send(LOG).succeeded()).isTrue();
  }

  @Test
  void closingAResponseOrTheConnectionEndsTheRequestInTheCluster() throws Exception {
    hub.send(LOG).close();
    logs.getFirst().closed.await();

    GatewayResponse second = hub.send(LOG);
    linkEnd.close("cut");
    hubEnd.close("cut");

    logs.getLast().closed.await();
    assertThatIOException().isThrownBy(second::bytes).withMessage("cut");
    assertThatIOException().isThrownBy(() -> hub.send(COMMAND)).withMessage("cut");
    assertThat(served).containsExactly(LOG, LOG);
  }

  @Test
  void reportsWhyTheClusterFailed() {
    cluster =
        _ -> {
          throw new IOException("the API server doesn't answer");
        };

    assertThatIOException()
        .isThrownBy(() -> hub.send(COMMAND))
        .withMessage("the API server doesn't answer");
    assertThat(served).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'kind':'EXEC','user':{'name':'a','groups':[]}",
        "{'kind':'API','user':{'name':'a','groups':[]},'readOnly':true",
        "{'kind':'API','user':{'name':'a','groups':[],'scopes':['read']}",
        "{'kind':'API','user':{'name':'a','groups':[],'approval':{'ticket':1,'projects':[],'until':1}}",
        "{'kind':'API','user':{'name':'a','groups':[],'approval':{'projects':['shop']}}",
        "{'kind':'API','user':{'name':'system:admin','groups':[]}",
        "{'kind':'API','user':{'name':'a','groups':['approved:shop']}",
        "{'kind':'API'"
      })
  void refusesARequestThatItDoesNotFullyUnderstand(String start) throws Exception {
    assertThat(statusOfRaw(1, start)).isEqualTo(501);
    assertThat(served).isEmpty();
    assertThat(statusOfRaw(2, "{'kind':'API','user':{'name':'a','groups':[]}")).isEqualTo(200);
  }

  @Test
  void skipsFramesAndFieldsOfALaterVersion() throws IOException {
    deliverToLink(new byte[] {99, 0, 0, 0, 0, 1, 2});
    deliverToHub(new byte[] {99, 0, 0, 0, 1});
    var welcome = "{\"cluster\":\"b\",\"replicas\":[],\"motto\":1}".getBytes(UTF_8);

    assertThat(hub.send(COMMAND).text()).isEqualTo("done");
    assertThat(new Frame(Frame.Type.WELCOME, 0, welcome).read(LinkMessages.Welcome.class))
        .isEqualTo(new LinkMessages.Welcome("b", Set.of()));
    assertThat(
            FeedItem.JSON.readValue("{\"engine\":\"x\",\"colour\":1}", FeedItem.SetSummary.class))
        .extracting(FeedItem.SetSummary::state, FeedItem.SetSummary::related)
        .containsExactly("", FeedItem.Related.NONE);
  }

  @Test
  void runsNoRequestThatArrivesAfterThreeMissedHeartbeats() {
    var reason = new CompletableFuture<String>();
    linkEnd.onClose(reason::complete);
    linkEnd.startHeartbeats(Duration.ofMillis(20), Set::of);

    assertThat(reason.join()).contains("missed three heartbeats");
    assertThatIOException().isThrownBy(() -> hub.send(COMMAND));
    assertThat(served).isEmpty();
  }

  @Test
  void aSignatureIsValidOnlyForItsKeyAndNonce() {
    LinkKey key = LinkKey.parse(LinkKey.generate());
    String other = LinkKey.parse(LinkKey.generate()).publicKey();
    String signature = key.sign("one");

    assertThat(LinkKey.verifies(key.publicKey(), "one", signature)).isTrue();
    assertThat(LinkKey.verifies(key.publicKey(), "two", signature)).isFalse();
    assertThat(LinkKey.verifies(other, "one", signature)).isFalse();
    assertThat(LinkKey.verifies("?", "one", "")).isFalse();
  }

  private int statusOfRaw(int stream, String start) throws IOException, InterruptedException {
    String json = start + ",'method':'GET','path':'/command','contentType':'','body':''}";
    link.onFrame(
        new Frame(Frame.Type.REQUEST_END, stream, json.replace('\'', '"').getBytes(UTF_8)));
    while (true) {
      Frame frame = fromLink.take();
      if (frame.type() == Frame.Type.RESPONSE_HEAD) {
        return frame.read(LinkMessages.ResponseHead.class).status();
      }
    }
  }

  private GatewayResponse answerNormally(GatewayRequest request) {
    if (!request.equals(LOG)) {
      return GatewayResponse.of(200, "done");
    }
    logs.add(new EndlessLog());
    return new GatewayResponse(200, logs.getLast());
  }

  private void deliverToLink(byte[] message) throws IOException {
    link.onFrame(linkEnd.receive(message));
  }

  private void deliverToHub(byte[] message) throws IOException {
    Frame frame = hubEnd.receive(message);
    fromLink.add(frame);
    hub.onFrame(frame);
  }

  private interface Receiver {
    void receive(byte[] message) throws IOException;
  }

  private static FrameChannel.Transport transport(Receiver other) {
    return new FrameChannel.Transport() {
      @Override
      public void send(byte[] message) throws IOException {
        other.receive(message);
      }

      @Override
      public void close() {}
    };
  }

  private static final class EndlessLog extends InputStream {
    final AtomicLong read = new AtomicLong();
    final CountDownLatch closed = new CountDownLatch(1);

    @Override
    public int read() {
      return 'x';
    }

    @Override
    public int read(byte[] buffer, int offset, int length) {
      read.addAndGet(length);
      return length;
    }

    @Override
    public void close() {
      closed.countDown();
    }
  }
}
