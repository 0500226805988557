package io.upm.plugin.mysql.dump;

import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.Feed;
import java.util.List;
import java.util.Map;

/**
 * Corrects mysqldump's output while it is loaded, so that dumps of any age benefit.
 *
 * <p>mysqldump wraps a trigger or an event in a version comment, where a body that ends in a
 * semicolon is a syntax error. The filter removes that wrapper. It also allows dates such as
 * February 31, which would silently become zero.
 */
public final class DumpRepair {
  /** The script for sed. */
  public static final String SCRIPT =
      """
      \\|^/\\*!|!b
      s|^\\(/\\*!40101 SET @OLD_SQL_MODE=.*_ON_ZERO\\)'|\\1,ALLOW_INVALID_DATES'|
      \\|^/\\*!50[0-9]* CREATE\\*/ |!b
      :body
      \\|\\*/ *;;$|!{
      N
      b body
      }
      s#/\\*!50[0-9]* \\(TRIGGER\\|EVENT\\) #\\1 #
      s| \\*/ *;;$|\\n;;|
      """;

  private DumpRepair() {}

  /** Returns a consumer that passes the corrected dump to a client. */
  public static Feed into(ProcessSpec client) {
    return Feed.through(
        new ProcessSpec(List.of("sed", SCRIPT), Map.of("LC_ALL", "C"), client.directory()), client);
  }
}
