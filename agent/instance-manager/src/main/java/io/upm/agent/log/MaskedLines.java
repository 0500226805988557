package io.upm.agent.log;

import io.upm.records.log.LogLiterals;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Hides the passwords and values in the consecutive lines of one log. Not thread-safe. */
final class MaskedLines {
  private final LogLiterals literals = new LogLiterals();
  private boolean isInsideLine;

  /** Hides the lines before the next entry, because they may continue a value. */
  void markGap() {
    literals.hideUntilNextEntry();
  }

  /**
   * Notes that the file has been read to its end. Otherwise a log whose entries can't be recognized
   * would stay hidden after a gap.
   */
  void markEnd() {
    literals.showUnknownFormat();
  }

  /** Returns a consumer that passes the visible part of each line on. */
  LineSplitter.LineConsumer into(LineSplitter.LineConsumer out) {
    return (line, cut) -> mask(line, cut, out);
  }

  private void mask(byte[] line, boolean cut, LineSplitter.LineConsumer out) throws IOException {
    boolean continuesLine = isInsideLine;
    isInsideLine = cut;
    // A line may have been split inside a token, so only its first part can be judged.
    if (continuesLine && literals.hasKnownFormat()) {
      literals.hideUntilNextEntry();
      return;
    }
    String text = new String(line, StandardCharsets.UTF_8);
    Optional<String> visible = literals.mask(text);
    if (visible.isPresent()) {
      boolean isWhole = visible.get().equals(text);
      out.accept(isWhole ? line : visible.get().getBytes(StandardCharsets.UTF_8), cut && isWhole);
    }
  }
}
