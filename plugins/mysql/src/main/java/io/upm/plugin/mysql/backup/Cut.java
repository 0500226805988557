package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.client.GtidSet;
import java.util.function.Predicate;

/**
 * Finds where a point-in-time recovery stops, given a file's transactions in order. It stops before
 * the first commit after the target time, or after the target transaction. Not thread-safe.
 */
final class Cut implements Predicate<Committed> {
  private final Until until;
  private final GtidSet before;
  private final MysqlGtids wanted = new MysqlGtids();
  private boolean ended;

  /**
   * @param before the transactions that are already restored
   */
  Cut(Until until, GtidSet before) {
    this.until = until;
    this.before = before;
  }

  @Override
  public boolean test(Committed next) {
    GtidSet gtid = GtidSet.parse(next.gtid());
    if (before.contains(gtid)) {
      return true;
    }
    switch (until) {
      case Until.Time(var time) -> ended = next.time().isAfter(time);
      case Until.Transaction(var last) -> ended = last.equals(gtid);
    }
    if (!ended || until instanceof Until.Transaction) {
      wanted.add(next.gtid());
    }
    return !ended;
  }

  /** Returns the file's transactions that must be replayed. */
  GtidSet wanted() {
    return wanted.set();
  }

  /** Whether the target was reached. */
  boolean ended() {
    return ended;
  }
}
