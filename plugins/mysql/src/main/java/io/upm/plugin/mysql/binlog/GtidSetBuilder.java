package io.upm.plugin.mysql.binlog;

import io.upm.plugin.mysql.client.GtidSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Collects GTIDs one by one. A server's GTIDs are mostly consecutive, so memory use grows with the
 * number of gaps, not of transactions. Not thread-safe.
 */
public final class GtidSetBuilder {
  private final Map<String, long[]> runs = new HashMap<>();
  private GtidSet closed = GtidSet.EMPTY;

  public void add(String gtid) {
    int colon = gtid.lastIndexOf(':');
    String server = gtid.substring(0, colon);
    long number = Long.parseLong(gtid, colon + 1, gtid.length(), 10);
    long[] run = runs.get(server);
    if (run != null && run[1] + 1 == number) {
      run[1] = number;
      return;
    }
    if (run != null) {
      closed = closed.plus(toSet(server, run));
    }
    runs.put(server, new long[] {number, number});
  }

  public GtidSet toSet() {
    GtidSet all = closed;
    for (Map.Entry<String, long[]> run : runs.entrySet()) {
      all = all.plus(toSet(run.getKey(), run.getValue()));
    }
    return all;
  }

  private static GtidSet toSet(String server, long[] run) {
    return GtidSet.parse("%s:%d-%d".formatted(server, run[0], run[1]));
  }
}
