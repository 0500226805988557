package io.upm.cli.connect;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;

/**
 * Answers a client's password prompt, and hides that dialogue, in which the client may echo the
 * password. All later output is passed on.
 */
final class PasswordPrompt extends OutputStream {
  private final String prompt;
  private final Runnable typePassword;
  private final OutputStream output;
  private final ByteArrayOutputStream beforePrompt = new ByteArrayOutputStream();
  private final CountDownLatch finished = new CountDownLatch(1);
  private boolean typed;

  /**
   * @param prompt empty if the client doesn't ask
   */
  PasswordPrompt(String prompt, Runnable typePassword, OutputStream output) {
    this.prompt = prompt;
    this.typePassword = typePassword;
    this.output = output;
    if (prompt.isEmpty()) {
      finished.countDown();
    }
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
    int next = offset;
    int end = offset + length;
    while (next < end && finished.getCount() > 0) {
      consume(bytes[next++]);
    }
    output.write(bytes, next, end - next);
  }

  private void consume(byte value) {
    if (typed) {
      if (value == '\n') {
        finished.countDown();
      }
      return;
    }
    beforePrompt.write(value);
    if (beforePrompt.toString(StandardCharsets.UTF_8).endsWith(prompt)) {
      typed = true;
      beforePrompt.reset();
      typePassword.run();
    }
  }

  /** Blocks until the user's keys can't become part of the password any more. */
  void awaitAnswered() throws InterruptedException {
    finished.await();
  }

  /** Shows the output of a client that has ended without asking. */
  @Override
  public synchronized void close() throws IOException {
    beforePrompt.writeTo(output);
    beforePrompt.reset();
  }
}
