package io.upm.plugin.mysql.dump;

import io.upm.plugin.mysql.client.MessageText;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds statements that a stored program's text has added to a dump of 0.3.0 or earlier.
 *
 * <p>It reads the output of {@link DumpRepair} as the client will. Each program must pass the
 * checks of {@link StoredProgram}, and all that follows the first one must have a form that a dump
 * has. A text that imitates the end of its program, and adds only such forms, gives the same bytes
 * as an honest dump of another database. No check can find that.
 */
public final class OldDumpCheck {
  /** Drops the lines with rows, so that the rest is small. The name of a file follows. */
  private static final String WITHOUT_ROWS =
      """
      /^DELIMITER ;;/,/^DELIMITER ;$/!{
      /^(;?INSERT INTO `[^`]*` (\\((`[^`]*`|[, ])*\\) )?VALUES|,)[ \\t]\\(([^'"`;\\\\]|'([^'\\\\]|\\\\.)*')*\\);?$/d
      }
      w \
      """;

  private static final Pattern COMMENT = Pattern.compile("(?sd)\\s*+(?:--(?: .*+)?)?");
  private static final Pattern DELIMITER = Pattern.compile("DELIMITER (\\S++)");
  private static final Pattern PROGRAM = Pattern.compile("(?:/\\*!50\\d+ )?CREATE\\b");

  /** What remains of mysqldump's version comments around a trigger or an event. */
  private static final Pattern WRAPPER =
      Pattern.compile(
          "(?s)^/\\*!50\\d+ CREATE\\*/ (?:/\\*!50\\d+ (DEFINER=.*?)\\*/ )?(?:/\\*!50\\d+ (.*)\\*/\\s*$)?");

  private static final Pattern SQL_MODE = Pattern.compile("SET sql_mode *= '([\\w,]*)'");
  private static final Pattern CHARSET = Pattern.compile(" character_set_client *= '?(@?\\w+)");

  /** The forms of {@link #outline}. Percona's mysqldump ends with a prepared statement. */
  private static final Pattern EXPECTED =
      Pattern.compile(
          """
          (?s)|DO 0.*|UNLOCK TABLES|LOCK TABLES N WRITE|COMMIT|\\\\C \\w+\
          |SET (?!.*(?i:GLOBAL|PERSIST|PASSWORD|ROLE))[^(]*|SET (@@)?GLOBAL[ .](GTID_PURGED|INNODB_STATS_AUTO_RECALC)=[^(,]*\
          |DROP (TABLE|VIEW|PROCEDURE|FUNCTION|TRIGGER|EVENT|LIBRARY) IF EXISTS N\
          |CREATE (TABLE (IF NOT EXISTS )?N \\(|VIEW N AS |ALGORITHM=|LIBRARY ).*\
          |ALTER TABLE N (DIS|EN)ABLE KEYS|ALTER DATABASE (N CHARACTER SET \\w+ )?COLLATE \\w+\
          |(INSERT( IGNORE)?|REPLACE) INTO N (\\([N, ]*\\) )?VALUES.*|ANALYZE TABLE N UPDATE HISTOGRAM .*\
          |SET @disable_bulk_load = .*|PREPARE s FROM @disable_bulk_load|(EXECUTE|DEALLOCATE PREPARE) s\
          """);

  private static final Pattern SELECTS_DATABASE =
      Pattern.compile("USE N|CREATE DATABASE IF NOT EXISTS N.*");

  private final StoredProgram.StatementSink server;
  private final boolean isPartial;
  private final StringBuilder statement = new StringBuilder();

  /** The statement with N for each name and S for each string. */
  private final StringBuilder outline = new StringBuilder();

  private char openQuote;
  private String delimiter = ";";
  private String sqlMode = "";
  private String charset = "utf8mb4";
  private String lastProgram = "";

  /**
   * @param server parses the programs, and runs none
   * @param isPartial whether the dump is of one database
   */
  public OldDumpCheck(StoredProgram.StatementSink server, boolean isPartial) {
    this.server = server;
    this.isPartial = isPartial;
  }

  /** Returns a program that saves its input without the rows. */
  public static ProcessSpec saveDefinitions(Path file) {
    return new ProcessSpec(
        List.of("sed", "-En", WITHOUT_ROWS + file), Map.of("LC_ALL", "C"), Path.of("/"));
  }

  /** Returns the start of the program in or after which the dump has an added statement. */
  public Optional<String> findTampering(Path definitions) throws IOException, SQLException {
    try (Scanner lines = new Scanner(definitions, StandardCharsets.ISO_8859_1).useDelimiter("\n")) {
      while (lines.hasNext()) {
        if (!acceptLine(lines.next())) {
          return Optional.of(lastProgram);
        }
      }
      if (lines.ioException() != null) {
        throw lines.ioException();
      }
    }
    return acceptStatement() ? Optional.empty() : Optional.of(lastProgram);
  }

  private boolean acceptLine(String line) throws SQLException {
    if (statement.isEmpty()) {
      Matcher change = DELIMITER.matcher(line);
      if (change.matches()) {
        delimiter = change.group(1);
        return true;
      }
      if (COMMENT.matcher(line).matches()) {
        return true;
      }
    }
    for (int at = 0; at < line.length(); ) {
      // No program contains its delimiter, so its quotes don't matter here.
      if (line.startsWith(delimiter, at) && (openQuote == 0 || isProgram())) {
        if (!acceptStatement()) {
          return false;
        }
        at += delimiter.length();
      } else {
        at = append(line, at);
      }
    }
    append("\n", 0);
    return true;
  }

  /** Adds one character or escape sequence, and returns the index after it. */
  private int append(String line, int at) {
    char next = line.charAt(at);
    if (statement.isEmpty() && Character.isWhitespace(next)) {
      return at + 1;
    }
    boolean isPair = (next == '\\' && openQuote == '\'') || isLeadByte(next);
    int end = Math.min(line.length(), at + (isPair ? 2 : 1));
    statement.append(line, at, end);
    if (openQuote != 0) {
      openQuote = next == openQuote ? 0 : openQuote;
    } else if ("'\"`".indexOf(next) >= 0) {
      openQuote = next;
      outline.append(next == '\'' ? 'S' : 'N');
    } else {
      outline.append(next);
    }
    return end;
  }

  /** In Shift JIS, the half-width kana have one byte. */
  private boolean isLeadByte(char next) {
    return next > 0x80
        && DumpRepair.ASCII_UNSAFE_CHARSETS.contains(charset)
        && !(next >= 0xa0 && next < 0xe0 && charset.matches("sjis|cp932"));
  }

  private boolean isProgram() {
    return !delimiter.equals(";") && PROGRAM.matcher(statement).lookingAt();
  }

  private boolean acceptStatement() throws SQLException {
    boolean isAccepted = isProgram() ? acceptProgram() : acceptOther();
    statement.setLength(0);
    outline.setLength(0);
    openQuote = 0;
    return isAccepted;
  }

  private boolean acceptProgram() throws SQLException {
    String text = WRAPPER.matcher(statement).replaceFirst("CREATE $1 $2");
    // The body may have values that the message must not show.
    lastProgram =
        MessageText.truncate(
            text.split("[(\n]|(?i: (ON|BEFORE|AFTER) )", 2)[0].replaceAll("[^ -~]", "?"));
    server.run(
        "SET character_set_client = '%s', character_set_connection = '%1$s', sql_mode = '%s'"
            .formatted(charset, sqlMode));
    return ClientReading.isFaithful(text, sqlMode, charset)
        && StoredProgram.isOneStatement(server, StoredProgram.toHex(text), charset);
  }

  private boolean acceptOther() {
    String form =
        outline
            .toString()
            .replaceAll("/\\*!\\d*|\\*/", " ")
            .replaceAll("\\bN+\\b", "N")
            .replaceAll("\\s+", " ")
            .strip();
    if (form.startsWith("SET ")) {
      SQL_MODE.matcher(statement).results().forEach(match -> sqlMode = match.group(1));
      CHARSET.matcher(statement).results().forEach(match -> charset = match.group(1));
      if (charset.startsWith("@") || form.startsWith("SET NAMES")) {
        charset = "utf8mb4";
      }
    }
    return lastProgram.isEmpty()
        || (!form.contains(";")
            && (EXPECTED.matcher(form).matches()
                || (!isPartial && SELECTS_DATABASE.matcher(form).matches())));
  }
}
