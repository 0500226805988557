package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.client.GtidSet;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects the earliest and the latest commit time of transactions. Not thread-safe. */
final class CommitTimeRange implements Predicate<CommittedTransaction> {
  private final GtidSet before;
  private @Nullable Instant first;
  private @Nullable Instant last;

  /**
   * @param before the transactions to ignore
   */
  CommitTimeRange(GtidSet before) {
    this.before = before;
  }

  @Override
  public boolean test(CommittedTransaction next) {
    if (!before.contains(GtidSet.parse(next.gtid()))) {
      if (first == null || next.time().isBefore(first)) {
        first = next.time();
      }
      if (last == null || next.time().isAfter(last)) {
        last = next.time();
      }
    }
    return true;
  }

  Optional<Instant> first() {
    return Optional.ofNullable(first);
  }

  Optional<Instant> last() {
    return Optional.ofNullable(last);
  }
}
