package io.upm.plugin.mysql.recovery;

import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.util.List;

/**
 * Reports the work that is done for each table or key. It takes minutes for thousands of them, and
 * the runtime gives up on a step that reports no progress.
 */
record RecoveryProgress(ActionContext context) {
  /** The work for one item. */
  @FunctionalInterface
  interface Work<T> {
    void doFor(T item) throws SQLException;
  }

  <T> void forEach(String activity, List<T> items, Work<T> work) throws SQLException {
    int done = 0;
    for (T item : items) {
      context.progress(new ActionContext.Progress(done++, items.size(), activity));
      work.doFor(item);
    }
  }
}
