package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.MysqlActions;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.PluginException;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects the binary log files that are not archived yet. It uses only GTID sets, which mean the
 * same on every unit, so it doesn't matter which unit archived before.
 *
 * @param complete the closed files, in order
 * @param purged the server's transactions that are in none of its files
 * @param reached all transactions up to the end of the closed files
 */
record BinlogSelection(List<BinlogFile> complete, GtidSet purged, GtidSet reached) {
  BinlogSelection {
    complete = List.copyOf(complete);
  }

  /**
   * Creates a selection from all files in order. The last one is still being written.
   *
   * @param purged the server's {@code gtid_purged}
   */
  static BinlogSelection of(List<BinlogFile> all, GtidSet purged) {
    return new BinlogSelection(
        all.subList(0, all.size() - 1),
        // A file may have been purged after gtid_purged was read.
        purged.plus(all.getFirst().previous()),
        all.getLast().previous().plus(purged));
  }

  /** Whether the files contain every transaction that is not archived. */
  boolean continuesFrom(GtidSet archived) {
    return archived.contains(purged);
  }

  /**
   * Returns the files to archive, in order.
   *
   * @param archived the archived transactions
   * @throws PluginException of kind USER if unarchived transactions were already purged
   */
  List<BinlogFile> filesAfter(GtidSet archived) {
    GtidSet gap = purged.minus(archived);
    if (!gap.isEmpty()) {
      throw PluginException.user(
          ("this unit's binary logs lack %s, which is not archived: use a unit that"
                      + " still has them,")
                  .formatted(gap)
              + " or take a %s or %s"
                  .formatted(MysqlActions.LOGICAL_BACKUP, MysqlActions.PHYSICAL_BACKUP));
    }
    var needed = new ArrayList<BinlogFile>();
    for (int index = 0; index < complete.size(); index++) {
      BinlogFile file = complete.get(index);
      GtidSet end = index + 1 < complete.size() ? complete.get(index + 1).previous() : reached;
      if (!archived.contains(end.minus(file.previous()))) {
        needed.add(file);
      }
    }
    return needed;
  }
}
