package io.upm.plugin.mysql.standby;

import io.upm.plugin.mysql.client.GtidSet;
import java.time.Instant;

/**
 * Finds out whether a standby has transactions that its source lacks. A streaming standby is often
 * ahead of the source's last report, so a transaction counts only once two further reports lack it.
 */
final class ExtraTransactions {
  private static final int CONFIRMING_REPORTS = 2;

  private GtidSet suspected = GtidSet.EMPTY;
  private Instant lastReport = Instant.EPOCH;
  private int confirmations;

  void observe(GtidSet executed, GtidSet reported, Instant reportTime) {
    suspected = suspected.minus(reported);
    if (suspected.isEmpty()) {
      suspected = executed.minus(reported);
      confirmations = 0;
    } else if (!reportTime.equals(lastReport)) {
      confirmations++;
    }
    lastReport = reportTime;
  }

  boolean areConfirmed() {
    return confirmations >= CONFIRMING_REPORTS;
  }
}
