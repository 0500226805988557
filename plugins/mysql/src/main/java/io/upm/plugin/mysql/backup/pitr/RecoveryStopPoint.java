package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.binlog.GtidSetBuilder;
import io.upm.plugin.mysql.client.GtidSet;
import java.util.function.Predicate;

/**
 * Finds where a point-in-time recovery stops, given the transactions in order. It stops before the
 * first commit after the target time, or at the target transaction. Not thread-safe.
 */
final class RecoveryStopPoint implements Predicate<CommittedTransaction> {
  private final BinlogRecoveryTarget until;
  private final GtidSet before;
  private final GtidSetBuilder included = new GtidSetBuilder();
  private boolean ended;

  /**
   * @param before the transactions that are already restored
   */
  RecoveryStopPoint(BinlogRecoveryTarget until, GtidSet before) {
    this.until = until;
    this.before = before;
  }

  /** Whether the next transaction belongs to the restored data. */
  @Override
  public boolean test(CommittedTransaction next) {
    if (ended) {
      return false;
    }
    GtidSet gtid = GtidSet.parse(next.gtid());
    if (before.contains(gtid)) {
      return true;
    }
    switch (until) {
      case BinlogRecoveryTarget.Time(var time) -> ended = next.time().isAfter(time);
      case BinlogRecoveryTarget.Transaction(var last, _) -> ended = last.equals(gtid);
    }
    if (ended && !(until instanceof BinlogRecoveryTarget.Transaction last && last.isIncluded())) {
      return false;
    }
    included.add(next.gtid());
    return true;
  }

  /** Returns the transactions that must be replayed. */
  GtidSet included() {
    return included.toSet();
  }

  /** Whether the target was reached. */
  boolean ended() {
    return ended;
  }
}
