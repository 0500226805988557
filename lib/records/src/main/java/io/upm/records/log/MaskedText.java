package io.upm.records.log;

/**
 * The visible part of a line.
 *
 * @param next the syntax in which the entry's next line continues
 */
record MaskedText(String text, TextSyntax next) {
  /** Hides a line from an index on, and the entry's further lines. */
  static MaskedText cutAt(String line, int index) {
    return new MaskedText(line.substring(0, index) + LogLiterals.MASK, TextSyntax.HIDDEN);
  }

  boolean isCut() {
    return next.equals(TextSyntax.HIDDEN);
  }
}
