package io.upm.plugin.mysql.dump;

import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.Feed;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Corrects mysqldump's output while it is loaded, so that dumps of any age benefit.
 *
 * <p>mysqldump wraps a trigger or an event in a version comment, where a body that ends in a
 * semicolon is a syntax error. The filter removes that wrapper. It also allows dates such as
 * February 31, which would silently become zero, and foreign keys that only 8.0 allows by default.
 * A routine's delimiter moves to a line of its own, because the body may end in a comment.
 *
 * <p>The client and the server disagree about some quotes and comments. So the client could find
 * the delimiter within a user's stored program, and run the rest as the administrator. Each load
 * therefore gets a delimiter that no user can guess. For its events, mysqldump itself chooses one
 * that they don't contain.
 */
public final class DumpRepair {
  /** The script for sed, with a placeholder for the end of the delimiter. */
  private static final String SCRIPT =
      """
      1i /*!80400 SET restrict_fk_on_non_standard_key = OFF */;
      /^DELIMITER ;;$/{
        N
        \\#\\n\\(CREATE\\|/\\*!50003 CREATE\\*/\\) #!b
        :program
        /;;\\nDELIMITER ;$/!{
          N
          b program
        }
        /^DELIMITER ;;\\nCREATE DEFINER=[^ ]*[`"] \\(PROCEDURE\\|FUNCTION\\) /{
          N
          /@saved_sql_mode \\*\\/ ;$/!b program
        }
        \\#^DELIMITER ;;\\n/#{
          s#/\\*!50003 TRIGGER #TRIGGER #
          s# \\*/ *\\(;;\\nDELIMITER ;\\)$#\\n\\1#
        }
        s/\\(^\\|SET sql_mode[^\\n]*;\\n\\)DELIMITER ;;/&%1$s/g
        s/[ \\n];;\\(\\nDELIMITER ;\\(\\n[^\\n]*\\)\\?\\)$/\\n;;%1$s\\1/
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
      s#/\\*!50[0-9]* EVENT #EVENT #
      s| \\*/ *;;$|\\n;;|
      """;

  private DumpRepair() {}

  /** The client's delimiter has at most 15 characters. */
  private static String script() {
    return SCRIPT.formatted(UUID.randomUUID().toString().substring(24));
  }

  /** An import creates no general tablespaces, so each table gets a file of its own. */
  static String importScript() {
    return "s|^) /\\*!50100 TABLESPACE `[^`]*` \\*/|)|\n" + script();
  }

  /** Returns a consumer that passes the corrected dump to a client. */
  public static Feed into(ProcessSpec client) {
    return Feed.through(
        new ProcessSpec(List.of("sed", script()), Map.of("LC_ALL", "C"), client.directory()),
        client);
  }
}
