package io.upm.hub.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ChangeFeed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventStreamTest {
  private final ChangeFeed feed = new ChangeFeed();

  @Test
  void coalescesEqualKeysAndKeepsTheLatestVisibleRevision() throws IOException {
    String text =
        secondWrite(() -> {
          feed.publish("users", _ -> true);
          feed.publish("audit", _ -> true);
          feed.publish("users", _ -> true);
          feed.publish("users", _ -> false);
          feed.publish(
              "clusters",
              _ -> {
                throw new ApiProblem(Reason.CLUSTER_UNAVAILABLE, "It is down.");
              });
        });

    assertThat(text)
        .isEqualTo(
            """
            event: change
            data: {"key":"audit","revision":2}

            event: change
            data: {"key":"users","revision":3}

            """);
  }

  @Test
  void sendsAllAfterAnOverflow() throws IOException {
    String text =
        secondWrite(() ->
            IntStream.range(0, 1_500).forEach(number -> feed.publish("key-" + number, _ -> true)));

    assertThat(text).isEqualTo("event: change\ndata: {\"key\":\"all\",\"revision\":1500}\n\n");
  }

  @Test
  void sendsACommentWhileNothingVisibleHappens() throws IOException {
    assertThat(secondWrite(() -> feed.publish("users", _ -> false))).isEqualTo(": keep-alive\n\n");
  }

  /** Publishes while the stream writes its first event, and returns what it writes next. */
  private String secondWrite(Runnable publish) throws IOException {
    var writes = new ArrayList<String>();
    new EventStream(feed, new Caller("ada", List.of(), "session", ""), Duration.ofSeconds(1))
        .writeTo(
            new ByteArrayOutputStream() {
              @Override
              public void flush() {
                writes.add(toString(UTF_8));
                reset();
                if (writes.size() == 1) {
                  publish.run();
                } else {
                  Thread.currentThread().interrupt();
                }
              }
            });
    assertThat(Thread.interrupted()).isTrue();
    return writes.get(1);
  }
}
