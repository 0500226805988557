package io.upm.hub.engines.set;

import io.upm.hub.api.ApiCall;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One page of a list that is in memory. Its cursor is an offset. */
public record ListPage<T>(List<T> items, int total, @Nullable String nextCursor) {
  private static final int MAX_OFFSET = 10_000_000;

  public static <T> ListPage<T> of(List<T> all, ApiCall call) {
    int from = Math.min(all.size(), offsetOf(call));
    int to = Math.min(all.size(), from + call.limit());
    return endingAt(to, all.subList(from, to), all.size());
  }

  /** It keeps and sorts only the items up to the page's end, which are usually few of all. */
  public static <T> ListPage<T> of(Stream<T> all, Comparator<T> order, ApiCall call) {
    int from = offsetOf(call);
    int to = from + call.limit();
    var first = new PriorityQueue<T>(order.reversed());
    var total = new AtomicInteger();
    all.forEachOrdered(item -> {
      if (total.incrementAndGet() <= to) {
        first.add(item);
      } else if (order.compare(item, first.element()) < 0) {
        first.remove();
        first.add(item);
      }
    });
    return endingAt(to, first.stream().sorted(order).skip(from).toList(), total.get());
  }

  private static int offsetOf(ApiCall call) {
    return call.integer("cursor", 0, MAX_OFFSET).orElse(0);
  }

  private static <T> ListPage<T> endingAt(int end, List<T> items, int total) {
    return new ListPage<>(items, total, end < total ? String.valueOf(end) : null);
  }
}
