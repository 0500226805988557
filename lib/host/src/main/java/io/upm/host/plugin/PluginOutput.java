package io.upm.host.plugin;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Wraps standard output or error, and drops what plugin code writes beyond its rate limit, whether
 * through a logger or directly.
 */
public final class PluginOutput extends OutputStream {
  private final OutputStream target;

  private PluginOutput(OutputStream target) {
    this.target = target;
  }

  /** Replaces standard output and error with rate-limited streams. */
  public static void install() {
    System.setOut(limited(System.out));
    System.setErr(limited(System.err));
  }

  static PrintStream limited(OutputStream target) {
    return new PrintStream(new PluginOutput(target), true, StandardCharsets.UTF_8);
  }

  @Override
  public void write(int one) throws IOException {
    if (mayWrite(1)) {
      target.write(one);
    }
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (mayWrite(length)) {
      target.write(bytes, offset, length);
    }
  }

  @Override
  public void flush() throws IOException {
    target.flush();
  }

  private static boolean mayWrite(int bytes) {
    return PluginExecutor.current().map(executor -> executor.mayLog(bytes)).orElse(true);
  }
}
