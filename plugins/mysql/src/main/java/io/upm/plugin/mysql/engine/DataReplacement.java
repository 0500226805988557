package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.spi.action.ActionResult;
import java.time.InstantSource;

/** Replaces a unit's data with a restored backup or a clone. */
public final class DataReplacement {
  /** The name prefix for an old source's disposable data after it was moved aside. */
  public static final String DIVERGED = "diverged-";

  /** The staging prefix that older versions of the plugin used for clones. */
  private static final String LEGACY_STAGING = ".clone-";

  private DataReplacement() {}

  /** Like {@link DataExchange#replace}, and gives the new data its own {@link DirectoryId}. */
  public static ActionResult run(
      MysqlDataLayout layout,
      String aside,
      long bytes,
      InstantSource clock,
      DataExchange.Filler filler) {
    DataExchange exchange = layout.exchange();
    exchange.finish();
    FileWork.run(
        "an earlier clone can't be deleted",
        () -> Directories.deleteAll(layout.server().resolveSibling(""), LEGACY_STAGING));
    return exchange.replace(
        aside,
        bytes,
        clock,
        (newData, staging) -> {
          ActionResult result = filler.fill(newData, staging);
          DirectoryId.generate(newData);
          return result;
        });
  }
}
