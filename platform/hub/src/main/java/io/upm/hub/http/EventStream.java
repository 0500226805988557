package io.upm.hub.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubJson;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Sends the notices of the {@link ChangeFeed} to one client, as server-sent events. */
final class EventStream implements ApiReply.Streamed {
  private static final String ALL = "all";
  private static final int CAPACITY = 1_000;
  private static final Duration COALESCING = Duration.ofMillis(100);
  private static final Duration HEARTBEAT = Duration.ofSeconds(15);

  private final ChangeFeed feed;
  private final Caller caller;
  private final Duration heartbeat;
  private final BlockingQueue<ChangeFeed.Notice> pending = new LinkedBlockingQueue<>(CAPACITY);

  /** The latest revision that didn't fit into the queue, or 0. */
  private final AtomicLong dropped = new AtomicLong();

  EventStream(ChangeFeed feed, Caller caller, Duration heartbeat) {
    this.feed = feed;
    this.caller = caller;
    this.heartbeat = heartbeat;
  }

  static ApiReply reply(ChangeFeed feed, Caller caller) {
    return ApiReply.streamed("text/event-stream", new EventStream(feed, caller, HEARTBEAT));
  }

  /** Ends when its thread is interrupted. */
  @Override
  public void writeTo(OutputStream output) throws IOException {
    Consumer<ChangeFeed.Notice> subscriber =
        notice -> {
          if (!pending.offer(notice)) {
            dropped.set(notice.revision());
          }
        };
    feed.subscribe(subscriber);
    try {
      String text = "retry: 2000\n" + event(ALL, 0);
      while (true) {
        output.write(text.getBytes(UTF_8));
        output.flush();
        text = awaitText();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      feed.unsubscribe(subscriber);
    }
  }

  /** Returns events, or a comment if there were none for this caller until the heartbeat. */
  private String awaitText() throws InterruptedException {
    long deadline = System.nanoTime() + heartbeat.toNanos();
    for (long left = heartbeat.toNanos(); left > 0; left = deadline - System.nanoTime()) {
      ChangeFeed.Notice first = pending.poll(left, TimeUnit.NANOSECONDS);
      var batch = new ArrayList<ChangeFeed.Notice>();
      if (first != null) {
        Thread.sleep(COALESCING);
        batch.add(first);
        pending.drainTo(batch);
      }
      long gap = dropped.getAndSet(0);
      String events = gap == 0 ? eventsOf(batch) : event(ALL, gap);
      if (!events.isEmpty()) {
        return events;
      }
    }
    return ": keep-alive\n\n";
  }

  /** Notices with the same key may have different audiences. */
  private String eventsOf(List<ChangeFeed.Notice> batch) {
    var visible = new LinkedHashMap<String, Long>();
    for (ChangeFeed.Notice notice : batch.reversed()) {
      if (!visible.containsKey(notice.key()) && maySee(notice)) {
        visible.putFirst(notice.key(), notice.revision());
      }
    }
    return visible.entrySet().stream()
        .map(entry -> event(entry.getKey(), entry.getValue()))
        .collect(Collectors.joining());
  }

  private boolean maySee(ChangeFeed.Notice notice) {
    try {
      return notice.audience().test(caller);
    } catch (ApiProblem clusterDown) {
      return false;
    }
  }

  private static String event(String key, long revision) {
    return "event: change\ndata: "
        + HubJson.object().put("key", key).put("revision", revision)
        + "\n\n";
  }
}
