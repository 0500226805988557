package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.log.TopicMetadata.Partition;
import java.util.ArrayList;
import java.util.List;

/**
 * The watermarks of a partition that no round has published yet. While the bucket is down they are
 * thinned out, which costs only precision. Not thread-safe.
 */
final class PendingWatermarks {
  private static final int MAX_WATERMARKS = 40;

  private final List<Watermark> marks = new ArrayList<>();
  private int leaderEpoch;

  PendingWatermarks(int leaderEpoch) {
    this.leaderEpoch = leaderEpoch;
  }

  /** Adds a high watermark that was read between two times. */
  void add(long offset, long askedAt, long answeredAt) {
    if (!marks.isEmpty() && marks.getLast().offset() == offset) {
      marks.add(new Watermark(offset, marks.removeLast().since(), askedAt));
      return;
    }
    // An unclean election, or a new topic with this name, has replaced those records.
    marks.removeIf(mark -> mark.offset() > offset);
    if (marks.size() == MAX_WATERMARKS) {
      for (int index = MAX_WATERMARKS - 2; index > 0; index -= 2) {
        marks.remove(index);
      }
    }
    marks.add(new Watermark(offset, answeredAt, askedAt));
  }

  /** A deposed leader goes on answering, but doesn't know what its successor has committed. */
  void follow(Partition partition) {
    if (partition.leaderEpoch() != leaderEpoch) {
      endAt(partition.leaderEpoch() == leaderEpoch + 1 ? partition.epochSince() : 0);
      leaderEpoch = partition.leaderEpoch();
    }
  }

  void endAt(long time) {
    marks.replaceAll(
        mark -> new Watermark(mark.offset(), mark.since(), Math.min(mark.until(), time)));
  }

  /** A watermark that was extended since it was published stays. */
  void removePublished(List<Watermark> published) {
    marks.removeAll(published);
  }

  List<Watermark> all() {
    return List.copyOf(marks);
  }
}
