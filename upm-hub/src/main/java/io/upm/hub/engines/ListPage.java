package io.upm.hub.engines;

import io.upm.hub.api.ApiCall;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One page of a list that is in memory. Its cursor is an offset. */
record ListPage<T>(List<T> items, int total, @Nullable String nextCursor) {
  private static final int MAX_OFFSET = 10_000_000;

  static <T> ListPage<T> of(List<T> all, ApiCall call) {
    int from = Math.min(all.size(), call.integer("cursor", 0, MAX_OFFSET).orElse(0));
    int to = Math.min(all.size(), from + call.limit());
    return new ListPage<>(
        all.subList(from, to), all.size(), to < all.size() ? String.valueOf(to) : null);
  }
}
