package io.upm.records.log;

/** Knows where a value can begin in one kind of text. */
interface TextSyntax {
  /** The rest of an entry in which a value has begun. */
  TextSyntax HIDDEN = MaskedText::cutAt;

  /**
   * @param start the line is visible up to this index
   */
  MaskedText mask(String line, int start);
}
