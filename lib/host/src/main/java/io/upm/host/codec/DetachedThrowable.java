package io.upm.host.codec;

import io.upm.spi.PluginException;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a throwable that contains only text. The original refers to the plugin's classes
 * through its type and its backtrace, so a log or a status that kept it would leak the class
 * loader.
 */
@SuppressWarnings("OverrideThrowableToString")
public // The text starts with the original's class name.
final class DetachedThrowable extends Exception {
  private static final long serialVersionUID = 1L;

  /** Longer chains of causes are truncated. They add little and may be circular. */
  private static final int MAX_DEPTH = 12;

  private final String text;

  private DetachedThrowable(String text, @Nullable Throwable cause) {
    super(text, cause);
    this.text = text;
  }

  public static Throwable copyOf(Throwable original) {
    return copy(original, MAX_DEPTH);
  }

  /**
   * Copies the kind, message and stack trace, without references to the original's backtrace and
   * causes.
   */
  public static PluginException copyOf(PluginException original) {
    Throwable cause = original.getCause() == null ? null : copy(original.getCause(), MAX_DEPTH);
    String message = String.valueOf(original.getMessage());
    PluginException copy =
        switch (original.kind()) {
          case USER ->
              cause == null ? PluginException.user(message) : PluginException.user(message, cause);
          case TRANSIENT -> PluginException.retryable(message, cause);
          case INTERNAL -> PluginException.internal(message, cause);
        };
    copy.setStackTrace(original.getStackTrace());
    return copy;
  }

  /** Returns the class name and the message, or only the name if getting the message fails. */
  public static String summary(Throwable throwable) {
    String name = throwable.getClass().getName();
    try {
      String message = throwable.getLocalizedMessage();
      return message == null ? name : name + ": " + message;
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      return name;
    }
  }

  private static DetachedThrowable copy(Throwable original, int depth) {
    Throwable cause = original.getCause();
    var copy =
        new DetachedThrowable(
            summary(original), cause == null || depth == 0 ? null : copy(cause, depth - 1));
    copy.setStackTrace(original.getStackTrace());
    return copy;
  }

  /** Records no stack trace, which would only show the host's frames. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }

  @Override
  public String toString() {
    return text;
  }
}
