package io.upm.agent.document;

import io.upm.host.document.InstanceDocument;
import io.upm.host.document.InstanceDocuments;

/**
 * An instance document with its original text. The text is stored unchanged, because a newer
 * runtime may have written fields that only a newer agent understands.
 */
public record ParsedDocument(InstanceDocument document, String text) {
  /**
   * Parses a document.
   *
   * @throws IllegalArgumentException if the text is not an instance document
   */
  public static ParsedDocument read(String text) {
    return new ParsedDocument(InstanceDocuments.read(text), text);
  }
}
