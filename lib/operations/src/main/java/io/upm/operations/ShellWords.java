package io.upm.operations;

import java.util.regex.Pattern;

/** Quotes words for a POSIX shell, in scripts and in commands that a user can paste. */
public final class ShellWords {
  private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

  private ShellWords() {}

  /** Returns the text as one word, which is quoted only if the shell would change it otherwise. */
  public static String quoteIfNeeded(String text) {
    return PLAIN.matcher(text).matches() ? text : quote(text);
  }

  /** Returns the text as one word in single quotes, also where it is the name of a command. */
  public static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
