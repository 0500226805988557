package io.upm.operations.plan;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks the strings that an SQL script stores or passes on, because any of them can be a password.
 * Names, privileges and the code of functions stay, so that the script can still be reviewed.
 *
 * <p>The dialect is unknown. Where dialects disagree on the end of a string, the rest is hidden.
 */
final class ScriptValues {
  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?:^[ \\t\\f]*+|(?:;|\\*/)\\s*+)(?:INSERT|REPLACE|UPDATE|MERGE|COPY|CALL|SELECT|WITH|DO|SET|CREATE|ALTER)\\s",
          Pattern.CASE_INSENSITIVE | Pattern.MULTILINE);

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<comment>--[^\\n]*+|(?m:^[ \\t]*+#)[^\\n]*+|/\\*(?!!).*?\\*/|`[^`]*+`)"
              + "|(?<openComment>/\\*(?!!))|(?<string>(?:'[^']*+(?:'|\\z))++|(?:\"[^\"]*+(?:\"|\\z))++)"
              + "|(?<dollar>\\$(?:[A-Za-z_]\\w*+)?\\$)|(?<word>\\w++)|;",
          Pattern.DOTALL);

  /** The strings after one of these words are values, up to the end of the statement. */
  private static final Set<String> BEFORE_VALUES =
      Set.of(
          "values",
          "value",
          "set",
          "select",
          "call",
          "perform",
          "execute",
          "default",
          "do",
          "as",
          "return",
          "declare",
          "options",
          "connection",
          "stdin");

  private static final Pattern SECRET_REFERENCE = Pattern.compile(".\\$\\{secret:[^}]*+}.");

  private final String script;
  private final StringBuilder visible = new StringBuilder();
  private final Deque<String> openBodies = new ArrayDeque<>();
  private int copied;
  private String firstWord = "";
  private String lastWord = "";
  private boolean inValues;

  private ScriptValues(String script) {
    this.script = script;
  }

  /** Returns other text than SQL unchanged. */
  static String mask(String text) {
    return STATEMENT.matcher(text).find() ? new ScriptValues(text).maskAll() : text;
  }

  private String maskAll() {
    Matcher token = TOKEN.matcher(script);
    int next = 0;
    while (token.find(next)) {
      next = Math.max(token.end(), read(token));
    }
    return visible.append(script, copied, script.length()).toString();
  }

  /** Returns the end of the text that it has hidden, or 0. */
  private int read(Matcher token) {
    if (token.group("string") != null) {
      return readString(token);
    } else if (token.group("openComment") != null) {
      return hide(token.start(), script.length());
    } else if (token.group("dollar") != null) {
      return readDollarQuote(token);
    } else if (token.group("word") != null) {
      lastWord = token.group().toLowerCase(Locale.ROOT);
      firstWord = firstWord.isEmpty() ? lastWord : firstWord;
      inValues |= BEFORE_VALUES.contains(lastWord) && !firstWord.matches("grant|revoke");
    } else if (token.group().equals(";")) {
      boolean rowsFollow = firstWord.equals("copy") && inValues;
      firstWord = "";
      inValues = !openBodies.isEmpty();
      return rowsFollow ? hide(token.end(), endOf("\n\\.", token.end())) : 0;
    }
    return 0;
  }

  private int readString(Matcher token) {
    String string = token.group();
    if (string.contains("\\" + string.charAt(0))) {
      return hide(token.start(), script.length());
    }
    return inValues && !SECRET_REFERENCE.matcher(string).matches()
        ? hide(token.start(), token.end())
        : 0;
  }

  private int readDollarQuote(Matcher token) {
    String tag = token.group();
    if (tag.equals(openBodies.peek())) {
      openBodies.pop();
      return 0;
    }
    if (lastWord.equals("do") || lastWord.equals("as")) {
      openBodies.push(tag);
      lastWord = "";
      return 0;
    }
    return hide(token.start(), endOf(tag, token.end()));
  }

  private int endOf(String closing, int from) {
    int start = script.indexOf(closing, from);
    return start < 0 ? script.length() : start + closing.length();
  }

  private int hide(int start, int end) {
    visible.append(script, copied, start).append(Redaction.MASK);
    copied = end;
    return end;
  }
}
