package io.upm.cli.support;

import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/**
 * Prints the errors that libraries log, and nothing else, because the tool has its own messages.
 * Configuring Logback for that would delay every command.
 */
public final class ErrorLogProvider extends NOP_FallbackServiceProvider {
  /** Must be called before the first logger is created. */
  public static void install() {
    System.setProperty("slf4j.provider", ErrorLogProvider.class.getName());
    System.setProperty("slf4j.internal.verbosity", "WARN");
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    return ErrorLogger::new;
  }

  private static final class ErrorLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;

    ErrorLogger(String name) {
      this.name = name;
    }

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return false;
    }

    @Override
    public boolean isInfoEnabled() {
      return false;
    }

    @Override
    public boolean isWarnEnabled() {
      return false;
    }

    @Override
    public boolean isErrorEnabled() {
      // Azure's SDK logs each exception that it throws, and the tool reports those itself.
      return !name.startsWith("com.azure.") && !name.startsWith("com.microsoft.aad.");
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
      return null;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level, Marker marker, String pattern, Object[] arguments, @Nullable Throwable cause) {
      System.err.printf(
          "%s %s: %s%n",
          level,
          name.substring(name.lastIndexOf('.') + 1),
          MessageFormatter.basicArrayFormat(pattern, arguments));
      if (cause != null) {
        cause.printStackTrace(System.err);
      }
    }
  }
}
