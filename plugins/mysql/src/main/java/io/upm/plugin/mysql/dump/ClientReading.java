package io.upm.plugin.mysql.dump;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides whether the {@code mysql} client passes a stored program to the server unchanged. The
 * client knows neither ANSI_QUOTES nor the program's character set, and obeys {@code \C} even in
 * binary mode. Texts have one character for each byte.
 */
final class ClientReading {
  /** The server stores no version comment, and the client cuts a comment at a zero byte. */
  private static final String UNQUOTED =
      "|`[^`]*+`|(?:#|--(?=\\s))[^\\n\\x00]*+(?=\\n)|/\\*(?!!).*?\\*/|\\\\N|(?!/\\*|--\\s)[^'\"`\\\\#]";

  private static final Pattern TOKEN =
      Pattern.compile(
          "'(?:[^'\\\\]|\\\\.)*+'|\"(?:[^\"\\\\]|\\\\.)*+\"" + UNQUOTED, Pattern.DOTALL);
  private static final Pattern TOKEN_WITHOUT_ESCAPES =
      Pattern.compile("'[^']*+'|\"[^\"]*+\"" + UNQUOTED, Pattern.DOTALL);

  /**
   * The client drops the line break after "delimiter…", which can join words or extend a comment.
   */
  private static final Pattern JOINED_LINE =
      Pattern.compile("(?id)delimiter(?:.*(?:#|--)|.*[^\\s,;()]\\n[^\\s,;()])");

  /** Outside of quotes, the client or another version of the server acts on these. */
  private static final Pattern ACTIVE_TEXT = Pattern.compile("(?i:\\ndelimiter)|\\\\C|/\\*!|\\x00");

  /** After a hint with quotes or an unusual comment, it is uncertain what is quoted. */
  private static final Pattern UNCERTAIN =
      Pattern.compile("/\\*\\+(?![\\w (),@=.]*\\*/)|--[^\\s!-~]");

  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$[\\w\\x80-\\xff]*\\$");

  private ClientReading() {}

  static boolean isFaithful(String text, String sqlMode, String charset) {
    int certain = certainLength(text, sqlMode);
    boolean hasDollarQuotes = DOLLAR_QUOTE.matcher(text).find(certain);
    boolean hasUncertainQuotes =
        (sqlMode.contains("ANSI_QUOTES") && text.contains("\\\""))
            || (DumpRepair.ASCII_UNSAFE_CHARSETS.contains(charset)
                && text.matches("(?s).*[\\x80-\\xff][\\\\`].*"));
    boolean isUncertain = hasUncertainQuotes || certain < text.length();
    if (DumpRepair.wouldChange(text) || (isUncertain && ACTIVE_TEXT.matcher(text).find())) {
      return false;
    }
    // Only newer clients know these. One that misses the end of the text makes the load fail.
    return hasDollarQuotes || readsToTheEnd(text, sqlMode);
  }

  /** Returns where the first unusual token starts. Within quotes and comments, there is none. */
  private static int certainLength(String text, String sqlMode) {
    String lines = text + "\n\n";
    Matcher token = tokens(lines, sqlMode);
    Matcher uncertain = UNCERTAIN.matcher(lines);
    Matcher dollarQuote = DOLLAR_QUOTE.matcher(lines);
    int at = 0;
    while (at < text.length()
        && !uncertain.region(at, lines.length()).lookingAt()
        && !dollarQuote.region(at, lines.length()).lookingAt()
        && token.region(at, lines.length()).lookingAt()
        // The client may see a hint or a version comment even within a comment.
        && !(token.group().startsWith("/*") && token.group().indexOf("/*", 1) > 0)) {
      at = token.end();
    }
    return at;
  }

  private static Matcher tokens(String lines, String sqlMode) {
    return (sqlMode.contains("NO_BACKSLASH_ESCAPES") ? TOKEN_WITHOUT_ESCAPES : TOKEN)
        .matcher(lines);
  }

  private static boolean readsToTheEnd(String text, String sqlMode) {
    String lines = text + "\n\n";
    Matcher token = tokens(lines, sqlMode);
    for (int at = 0; at < text.length(); at = token.end()) {
      if (!token.region(at, lines.length()).lookingAt()
          || (lines.charAt(at) == '\n'
              && JOINED_LINE
                  .matcher(lines)
                  .region(lines.lastIndexOf('\n', at - 1) + 1, at + 2)
                  .lookingAt())) {
        return false;
      }
    }
    return true;
  }
}
