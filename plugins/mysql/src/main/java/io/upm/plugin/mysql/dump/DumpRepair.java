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
 * February 31, which would silently become zero, and foreign keys that only 8.0 allows by default.
 * A routine's delimiter moves to a line of its own, because the body may end in a comment.
 */
public final class DumpRepair {
  /** The script for sed. */
  public static final String SCRIPT =
      """
      1i /*!80400 SET restrict_fk_on_non_standard_key = OFF */;
      /^CREATE DEFINER=.* \\(PROCEDURE\\|FUNCTION\\) /{
      :routine
      /;;\\nDELIMITER ;$/!{
      N
      b routine
      }
      s/ \\(;;\\nDELIMITER ;\\)$/\\n\\1/
      b
      }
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

  /** An import creates no general tablespaces, so each table gets a file of its own. */
  static final String IMPORT_SCRIPT = "s|^) /\\*!50100 TABLESPACE `[^`]*` \\*/|)|\n" + SCRIPT;

  private DumpRepair() {}

  /** Returns a consumer that passes the corrected dump to a client. */
  public static Feed into(ProcessSpec client) {
    return Feed.through(
        new ProcessSpec(List.of("sed", SCRIPT), Map.of("LC_ALL", "C"), client.directory()), client);
  }
}
