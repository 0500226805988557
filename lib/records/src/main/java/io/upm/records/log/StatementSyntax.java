package io.upm.records.log;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * SQL, which is visible up to its first string or number. A logged statement may be invalid, as
 * with an unescaped quote, so no later word is known to be outside a string.
 */
enum StatementSyntax implements TextSyntax {
  /** Double quotes enclose names. */
  STANDARD("\""),
  /** Backticks enclose names, and double quotes enclose strings. */
  BACKTICKS("`");

  @SuppressWarnings("ImmutableEnumChecker") // A pattern has no state.
  private final Pattern token;

  StatementSyntax(String nameQuote) {
    token =
        Pattern.compile(
            """
            # A mistyped password may lack its quotes, and follow any word.
              \\b(?:(?:CREATE|ALTER)\\s++(?:ROLE|USER)(?:\\s++[\\w"]++\\s*+|\\s*+)
                 | IDENTIFIED\\b\\s*+ | PASSWORD\\s++(?=") )
            # A setting's value needs no quotes either.
            | (?<![\\w"`)]\\s)\\bSET\\s++(?:(?:LOCAL|SESSION|GLOBAL|PERSIST)\\s++)?[\\w.@]++\\s*+(?:=|TO\\b)\\s*+(?![$?])
            | (?<comment>--[^'"]*+$|/\\*[^*]*+(?<!/)\\*/)
            | (?<name>%1$s[\\p{L}_][\\p{L}\\w$]*+%1$s | \\$\\d++ | (?![ebnx]')[\\p{L}_][\\p{L}\\w$]*+)
            | (?=[ebnx]'|['"`$\\#\\d]|/\\*|--)
            """
                .formatted(nameQuote),
            Pattern.COMMENTS | Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
  }

  @Override
  public MaskedText mask(String line, int start) {
    var visible = new StringBuilder(line.length());
    int copied = 0;
    Matcher next = token.matcher(line).region(start, line.length());
    while (next.find()) {
      if (next.start("comment") >= 0) {
        visible.append(line, copied, next.start()).append("/* " + LogLiterals.MASK + " */");
        copied = next.end();
      } else if (next.start("name") < 0) {
        visible.append(line, copied, next.end());
        return MaskedText.cutAt(visible.toString(), visible.length());
      }
    }
    return new MaskedText(visible.append(line, copied, line.length()).toString(), this);
  }
}
