package io.upm.spi;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A failure whose message is meant for the user. Its kind determines retries and the log level. */
public final class PluginException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The cause of a failure, which determines who can fix it. */
  public enum Kind {
    /**
     * A user error, such as a wrong value, Secret or spec. It is not retried until something
     * changes.
     */
    USER,
    /**
     * A temporary failure, such as an unavailable peer, a lock or a timeout. It is retried with
     * backoff.
     */
    TRANSIENT,
    /** A bug in the plugin. It is retried with backoff, and counted against the plugin. */
    INTERNAL
  }

  private final Kind kind;

  private PluginException(Kind kind, String message, @Nullable Throwable cause) {
    super(Objects.requireNonNull(message, "message"), cause);
    this.kind = kind;
  }

  public static PluginException user(String message) {
    return new PluginException(Kind.USER, message, null);
  }

  /**
   * Creates a user error that a library has detected, with the library's exception as the cause.
   */
  public static PluginException user(String message, Throwable cause) {
    return new PluginException(Kind.USER, message, cause);
  }

  public static PluginException retryable(String message, @Nullable Throwable cause) {
    return new PluginException(Kind.TRANSIENT, message, cause);
  }

  public static PluginException internal(String message, @Nullable Throwable cause) {
    return new PluginException(Kind.INTERNAL, message, cause);
  }

  public Kind kind() {
    return kind;
  }
}
