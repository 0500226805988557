package io.upm.plugin.mysql.dump;

import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.Feed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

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
 * that they don't contain. All of this concerns only the programs in dumps of 0.3.0 and earlier.
 *
 * <p>A view is dumped in its author's character set, so the client is switched to that. The hold
 * space has the dump's first line if that is {@link #CHECKED_PROGRAMS}, and a plus once the client
 * was switched.
 */
public final class DumpRepair {
  /**
   * The first line of a dump whose programs {@link StoredProgram} has written. They need no repair.
   */
  static final String CHECKED_PROGRAMS = "-- UPM has checked the stored programs of this dump.";

  /** In these, the second byte of a character may look like a backslash or a backtick. */
  static final List<String> ASCII_UNSAFE_CHARSETS =
      List.of("big5", "cp932", "gb18030", "gbk", "sjis");

  /** The script for sed, with a placeholder for the end of the delimiter. */
  private static final String SCRIPT =
      """
      1i /*!80400 SET restrict_fk_on_non_standard_key = OFF */;
      1{/^%2$s$/h}
      /^\\/\\*!50001 SET character_set_client  *= \\(%3$s\\) \\*.;$/{
        s|.*= \\(.*\\) .*|/*!\\\\C \\1 */;\\n&|
        x;s/$/+/;x
      }
      /^\\/\\*!50001 SET character_set_client  *= @saved_cs_client \\*.;$/{
        x;/+$/{x;s|^|/*!\\\\C utf8mb4 */;\\n|;x};x
      }
      x;/^-/{x;b dates};x
      %4$s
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
      \\|^/\\*!50[0-9]* CREATE\\*/ |!b dates
      :body
      \\|\\*/ *;;$|!{
      N
      b body
      }
      s#/\\*!50[0-9]* EVENT #EVENT #
      s| \\*/ *;;$|\\n;;|
      :dates
      s|^\\(/\\*!40101 SET @OLD_SQL_MODE=.*_ON_ZERO\\)'|\\1,ALLOW_INVALID_DATES'|
      """;

  private DumpRepair() {}

  /** The client's delimiter has at most 15 characters. */
  private static String script(String onUncheckedLine) {
    return SCRIPT.formatted(
        UUID.randomUUID().toString().substring(24),
        CHECKED_PROGRAMS,
        String.join("\\|", ASCII_UNSAFE_CHARSETS),
        onUncheckedLine);
  }

  /**
   * Whether the filter could take a line of a program for one of mysqldump's, and move a quote or
   * the end of a comment.
   */
  static boolean wouldChange(String program) {
    return program.contains("\n/*!50001 SET character_set_client")
        || program.contains("\n) /*!50100 TABLESPACE `");
  }

  /** An import creates no general tablespaces, so each table gets a file of its own. */
  static String importScript(List<String> refusedDefiners) {
    return refusedDefiners.stream().map(DumpRepair::refusal).collect(Collectors.joining())
        + "s|^) /\\*!50100 TABLESPACE `[^`',]*` \\*/|)|\n"
        + script(/* onUncheckedLine= */ "");
  }

  /** A definer can change between an import's check and the moment when its object is dumped. */
  private static String refusal(String account) {
    String quote = "[`\"]\\?";
    String pattern =
        quote + account.replaceAll("[^\\w%@.-]+", ".*").replace("@", quote + "@" + quote) + quote;
    return """
    /^\\(CREATE DEFINER=%1$s \\|.\\*!50013 DEFINER=%1$s SQL SECURITY DEFINER\\)/{
      s/.*/dump: An object now has a privileged definer. Give it another one, or add --trust-owners./w /dev/stderr
      Q1
    }
    """
        .formatted(pattern);
  }

  /**
   * Returns a consumer that passes the corrected dump to a client.
   *
   * @param unchecked a file that stays empty unless the dump has programs that UPM hasn't checked
   */
  public static Feed into(ProcessSpec client, Path unchecked) {
    return Feed.through(
        new ProcessSpec(
            List.of("sed", script("/^DELIMITER ;;/w " + unchecked)),
            Map.of("LC_ALL", "C"),
            client.directory()),
        client);
  }

  /** Returns a process that passes the corrected dump in a file to a client. */
  public static ProcessSpec fromFile(Path dump, ProcessSpec client) {
    var command =
        new ArrayList<>(
            List.of(
                "bash",
                "-o",
                "pipefail",
                "-c",
                "LC_ALL=C sed \"$1\" <\"$2\" | \"${@:3}\"",
                "load",
                script(/* onUncheckedLine= */ ""),
                dump.toString()));
    command.addAll(client.command());
    return new ProcessSpec(command, client.environment(), client.directory());
  }
}
